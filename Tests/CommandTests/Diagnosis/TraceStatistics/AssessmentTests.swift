import RaftTraceTestSupport
import Testing

@Suite("Green means that the cluster was safe and available", .long, .serialized)
struct AssessmentTests {
  private static let green = "\u{1B}[32m"
  private static let yellow = "\u{1B}[33m"
  private static let red = "\u{1B}[1;7;31m"

  private func screen(_ options: String, _ run: String) throws -> String {
    let outcome = try Sandbox().run(
      "raft-trace check --color always \(options) Tests/Clusters/Recordings/\(run)")
    try #require(outcome.status == 0, "\(outcome.errors)")
    return outcome.output
  }

  private func firstLine(_ options: String, _ run: String) throws -> String {
    String(try screen(options, run).split(separator: "\n").first { $0.contains("CONFORMS") } ?? "")
  }

  @Test(arguments: ["", "--details", "--each"])
  func onlyAHealthyClusterIsGreen(options: String) throws {
    for run in ["etcd-101-healthy", "vault-126-healthy", "etcd-120-rolling-restart"] {
      #expect(try firstLine(options, run).contains(Self.green + "CONFORMS"), "\(run)")
    }
    for run in ["etcd-105-partition+quota", "ovn-5442-kill", "consul-5306-partition", "nomad-1-kill"] {
      #expect(try firstLine(options, run).contains(Self.yellow + "CONFORMS"), "\(run)")
    }
  }

  @Test func onlyAnOutageAtTheEndIsRed() throws {
    #expect(try screen("", "etcd-105-partition+quota").contains(Self.red + "OUTAGE"))
    #expect(try !screen("", "ovn-5442-kill").contains(Self.red))
  }
}
