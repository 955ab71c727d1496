import Foundation
import RaftTraceTestSupport
import Testing

@Suite("One print finds the bug or the stall in public programs", .long)
struct PublicProgramTests {
  /// A model-labelled run.
  struct Run: Decodable, CustomTestStringConvertible {
    let file: String
    let kind: String
    let lines: [Int]?
    /// Patterns that a report must have, and must not have.
    let says: String?
    let never: String?

    var testDescription: String { file }
  }

  private static let folder = "Tests/Fixtures/Verdict/Programs"

  private static func runs() throws -> [Run] {
    let index = URL(filePath: "\(PackageFile.root)/\(folder)/index.json")
    return try JSONDecoder().decode([Run].self, from: Data(contentsOf: index))
  }

  @Test(arguments: try TestScale.sample(runs(), quick: 2))
  func theReportIsRight(run: Run) throws {
    let sandbox = try Sandbox()
    let first = try sandbox.run("gzip -dc \(Self.folder)/\(run.file) > run.log && raft-trace check run.log")
    let command = first.status == 2 ? first.output.firstMatch(of: /raft-trace check --.* run\.log/) : nil
    let last = try command.map { try sandbox.run(String($0.0)) } ?? first
    let text = (first.output + last.output).replacing(/\s+/, with: " ")
    if let never = run.never { #expect(try !text.contains(Regex(never)), "\(text)") }
    if let says = run.says { #expect(try text.contains(Regex(says).wordBoundaryKind(.simple)), "\(text)") }
    guard run.kind == "safety" else {
      #expect(last.status == 0, "\(text)")
      return
    }
    let marked = last.output.matches(of: /\n> run\.log:(\d+)/).compactMap { Int($0.1) }
    #expect(last.status == 1 && marked.contains { run.lines?.contains($0) == true }, "\(text)")
  }
}
