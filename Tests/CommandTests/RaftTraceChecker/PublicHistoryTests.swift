import RaftTraceTestSupport
import Testing

@Suite(
  "Public histories get their known verdicts", .long, .serialized,
  .enabled(if: ExternalFolder.histories.isGiven, "\(ExternalFolder.histories.skipReason)"))
struct PublicHistoryTests {
  @Test("Each is decided, and each violating one is minimized")
  func verdicts() throws {
    let folder = try ExternalFolder.histories.path()
    let sandbox = try Sandbox()
    let rows = try sandbox.run("tail -n +2 '\(folder)/verdicts.tsv'").output.split(separator: "\n")
    try #require(rows.contains { $0.hasSuffix("\ttrue") } && rows.contains { $0.hasSuffix("\tfalse") })
    for row in rows.map({ $0.split(separator: "\t") }) {
      let path = "'\(folder)/\(row[0])'"
      #expect(try sandbox.run("raft-trace check \(path)").status == (row[1] == "true" ? 0 : 1), "\(row[0])")
      guard row[1] == "false" else { continue }
      let outcome = try sandbox.run(
        "raft-trace minimize \(path) -o small.ndjson || exit; raft-trace check small.ndjson")
      #expect(outcome.status == 1, "\(row[0]): \(outcome.errors)")
    }
  }
}
