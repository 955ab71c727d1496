import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The first screen shows what happened to each system and lab", .long, .serialized)
struct SystemSituationTests {
  /// The `expected.json` beside the logs of a situation.
  private struct Expectation: Decodable {
    var said: [String]
    var unsaid: [String]
    /// What `--details` must add.
    var detailed: [String]?
  }

  private static func situations() throws -> [String] {
    try ["Tests/Fixtures/Diagnosis/SituationsBySystem", "Tests/Fixtures/Verdict/LabRuns"].flatMap { folder in
      try FileManager.default.contentsOfDirectory(atPath: "\(PackageFile.root)/\(folder)").sorted()
        .filter { !$0.hasSuffix(".md") }.map { "\(folder)/\($0)" }
    }
  }

  @Test(arguments: try situations())
  func situation(_ name: String) throws {
    let sandbox = try Sandbox()
    let expected = try JSONDecoder().decode(
      Expectation.self, from: Data(sandbox.bytes(of: "\(name)/expected.json")))
    let outcome = try sandbox.run(
      "cd \(name) && raft-trace check $(ls | grep -vx expected.json)")
    let screen = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for text in expected.said { #expect(screen.contains(text), "\(outcome)") }
    for text in expected.unsaid { #expect(!screen.contains(text), "\(outcome)") }
    for text in expected.detailed ?? [] {
      let details = try sandbox.run("cd \(name) && raft-trace check --details $(ls | grep -vx expected.json)")
      #expect(details.output.contains(text), "\(details)")
    }
  }
}
