import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("Each requirement of the replay rejects a step that fails it, and accepts a similar valid step")
struct RequirementTests {
  /// The requirements whose pair shows the harmless one of their forms.
  private static let harmlessForms: [Rule] = [.termIsExplained, .candidateRaisesTerm]

  @Test("Every rule up to `messageWasSent` has its pair of traces; the others have suites of their own")
  func complete() {
    let rules = Rule.allCases.prefix { $0 != .messageWasSent } + [.messageWasSent]
    #expect(RequirementPair.all.map(\.requirement) == Array(rules))
  }

  @Test("The last line fails the requirement", arguments: RequirementPair.all)
  func refuted(_ pair: RequirementPair) throws {
    var story = ServerStory()
    pair.refuted(&story)
    let result = try #require(conformance(story.trace))
    let refutation = try #require(result.departures.first)
    let isHarmless =
      pair.requirement.harm == nil || Self.harmlessForms.contains(pair.requirement)
    #expect(result.refutationCount == (isHarmless ? 0 : 1) && result.deviationCount == (isHarmless ? 1 : 0))
    #expect(refutation.rules.contains(pair.requirement), "\(refutation.values)")
    #expect(refutation.position == story.trace.events.last?.position)
  }

  @Test("The nearest trace conforms", arguments: RequirementPair.all)
  func conforming(_ pair: RequirementPair) throws {
    var story = ServerStory()
    pair.conforming(&story)
    let result = try #require(conformance(story.trace))
    #expect(result.departures.map(\.rules) == [])
    #expect(result.status == .conforms && result.facts > 0)
  }

  private func conformance(_ trace: TraceBuilder) -> ConformanceResult? {
    var checker = TraceChecker(symbols: trace.symbols, layers: [.conformance])
    for event in trace.events { checker.consider(event, dialect: trace.dialect) }
    return checker.finish().conformance
  }
}
