import RaftTraceTestSupport
import Testing

@Suite("Runs of public libraries, and what their maintainers accept", .long, .serialized)
struct LibraryRunTests {
  private static let folder = "Tests/Fixtures/Verdict/LibraryRuns"

  @Test("Each run gets its label", arguments: PackageFile.names(in: folder) { $0.hasSuffix(".xz") })
  func label(name: String) throws {
    let truth = try JSONValue(PackageFile.text("\(Self.folder)/truth.json"))[name]
    func list(_ key: String) -> [JSONValue] { if case .array(let all)? = truth?[key] { all } else { [] } }
    let options = list("allow").map { if case .string(let rule) = $0 { "--allow \(rule) " } else { "" } }
    let outcome = try Sandbox().run("raft-trace check \(options.joined())\(Self.folder)/\(name)")
    #expect(outcome.status == (truth?["truth"] == .string("correct") ? 0 : 1), "\(outcome.output)")
    let wrong = list("wrong_steps_near_lines")
    let marked = outcome.output.firstMatch(of: /\n>.*?:(\d+)/).flatMap { Int128($0.1) } ?? 0
    #expect(wrong.isEmpty || (marked - 12...marked + 12).contains { wrong.contains(.integer($0)) })
  }

  @Test("Every command says what is allowed and what was not checked")
  func transcript() throws { try expectTranscript("Tests/Fixtures/Verdict/LibraryRuns/commands.txt") }
}
