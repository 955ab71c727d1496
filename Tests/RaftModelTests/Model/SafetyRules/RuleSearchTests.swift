import RaftTraceTestSupport
import Testing

@Suite("On three servers, the six rules are enough for Figure 3, and each is needed")
struct RuleSearchTests {
  /// Figure 8 takes four terms; on three servers it takes only one entry in each log.
  private static let figure8 = SearchBounds(terms: 4, entries: 1, .termByTerm)
  private static let twoTerms = SearchBounds(terms: 2, entries: 1, .free)

  /// Bounds with their numbers of states, which fall if a rule becomes safe by refusing too much.
  private static let searches = TestScale.value(
    quick: [
      (SearchBounds(terms: 2, entries: 2, .free), 11_034),
      (SearchBounds(terms: 4, entries: 2, .termByTerm), 22_408),
    ],
    full: [
      (SearchBounds(terms: 4, entries: 1, .free), 141_862),
      (SearchBounds(terms: 3, entries: 2, .free), 142_074),
      (SearchBounds(terms: 5, entries: 2, .termByTerm), 55_227),
    ])

  @Test("No run of supported steps does damage", .long, arguments: searches)
  func allRules(bounds: SearchBounds, stateCount: Int) {
    let search = RuleSearch(within: bounds)
    #expect(search.damage == nil, "\(search.counterexample)")
    #expect(search.stateCount == stateCount)
  }

  @Test("Without any one clause there is damage", arguments: Clause.allCases)
  func without(clause: Clause) {
    let (bounds, damage) = Self.firstDamage(without: clause)
    let search = RuleSearch(within: bounds, judge: SearchJudge(waived: clause))
    #expect(search.damage == damage, "\(search.counterexample)")
  }

  @Test("Committing an entry of an earlier term does no damage before the fourth term of Figure 8")
  func figure8NeedsFourTerms() {
    let bounds = SearchBounds(terms: 3, entries: 1, .termByTerm)
    let search = RuleSearch(within: bounds, judge: SearchJudge(waived: .ownTermCommit))
    #expect(search.damage == nil, "\(search.counterexample)")
  }

  @Test(
    "Assuming a candidate's own vote elects two leaders, even if its other vote comes later",
    arguments: [SearchJudge.OwnVote.assumed, .assumedWithoutEarlierVote])
  func assuming(ownVote: SearchJudge.OwnVote) {
    let search = RuleSearch(within: Self.twoTerms, judge: SearchJudge(ownVote: ownVote))
    #expect(search.damage == .electionSafety, "\(search.counterexample)")
  }

  /// The searches above stop at a leader that lacks a committed entry, before it commits another.
  @Test("Committing a second entry at one index is damage")
  func conflictingCommits() {
    var state = SearchState(termMaximum: 2)
    state.take(.append(term: 1), at: 0)
    state.take(.append(term: 2), at: 1)
    #expect(SearchDamage.done(by: .commit(through: 1), at: 1, in: state) == nil)
    state.take(.commit(through: 1), at: 0)
    #expect(SearchDamage.done(by: .commit(through: 1), at: 1, in: state) == .stateMachineSafety)
  }

  private static func firstDamage(without clause: Clause) -> (SearchBounds, SearchDamage) {
    switch clause {
    case .risingTerm, .singleVote, .electionQuorum: (twoTerms, .electionSafety)
    case .upToDateVote, .followerRemoval, .learnedCommit, .commitQuorum: (twoTerms, .leaderCompleteness)
    case .leaderAddition, .ownTermCommit: (figure8, .leaderCompleteness)
    case .leaderRemoval: (twoTerms, .leaderAppendOnly)
    case .followerAddition: (SearchBounds(terms: 2, entries: 2, .termByTerm), .logMatching)
    }
  }
}
