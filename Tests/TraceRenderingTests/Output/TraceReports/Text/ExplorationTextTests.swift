import RaftModel
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering
@testable import TraceReports
@testable import TraceWording

@Suite("The report of an exploration")
struct ExplorationTextTests {
  private static func report(violates: Bool) -> ExplorationReport {
    var bounds = Bounds()
    bounds.termMaximum = 1
    bounds.logLengthMaximum = 0
    bounds.messageMaximum = 3
    bounds.restartMaximum = 0
    let model = RaftModel(
      rules: violates ? TwoVotes() : Raft(), bounds: bounds, serverCount: 3)
    let system = RestrictedSystem(model) { ["ElectionSafety", "LogMatching"].contains($0.name) }
    return ExplorationReport(
      Explorer(system).run(), of: system, model: "Raft, 3 servers", bounds: ["terms ≤ 1", "messages ≤ 3"],
      words: ActionWords.words)
  }

  private struct TwoVotes: RaftRules {
    let options = ModelOptions()

    func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool { true }
  }

  @Test("Shows a counterexample step by step")
  func violation() throws {
    let text = ExplorationText(
      Self.report(violates: true), next: [["raft-trace", "check", "a b.ndjson"]]
    ).text
    try expectGolden(text, "exploration-violates.txt")
  }

  @Test("Reports the properties that held, those that were not exercised, and the bounds")
  func held() throws {
    var options = TextOptions()
    options.isDetailed = true
    let text = ExplorationText(Self.report(violates: false), options: options).text
    try expectGolden(text, "exploration-holds.txt")
  }

  @Test("Without details, properties are counted and not listed")
  func counts() {
    let text = ExplorationText(Self.report(violates: false)).text
    #expect(text.contains("Checked 2 invariants: 0 violated") && text.contains("(see --details)"))
    #expect(!text.contains("ElectionSafety") && !text.contains("LogMatching"))
  }
}
