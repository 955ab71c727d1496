import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The first screen tells what happened to each system", .serialized)
struct SystemTests {
  /// The `expected.json` beside the logs of a situation.
  private struct Expectation: Decodable {
    var said: [String]
    var unsaid: [String]
  }

  private static let folder = "Tests/Fixtures/Systems"

  @Test(
    arguments: try FileManager.default.contentsOfDirectory(atPath: "\(PackageFile.root)/\(folder)").sorted())
  func situation(_ name: String) throws {
    let sandbox = try Sandbox()
    let expected = try JSONDecoder().decode(
      Expectation.self, from: Data(sandbox.bytes(of: "\(Self.folder)/\(name)/expected.json")))
    let outcome = try sandbox.run(
      "cd \(Self.folder)/\(name) && raft-trace check $(ls | grep -vx expected.json)")
    let screen = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for text in expected.said { #expect(screen.contains(text), "\(outcome)") }
    for text in expected.unsaid { #expect(!screen.contains(text), "\(outcome)") }
  }
}
