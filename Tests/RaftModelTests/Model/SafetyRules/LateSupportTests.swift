import SafetyRules
import Testing
import TraceEvents

/// These conditions need tests of their own: the search on three servers finds no damage without them.
@Suite("A later term does not support a commit")
struct LateSupportTests {
  @Test("A copy counts only if it was stored by the leader's term")
  func lateCopy() {
    let voters = Voters.count(1, among: [ServerID(0)])
    #expect(LeaderCommit.judge(among: voters, in: Term(2)) { _ in .stored(in: Term(2)) } == .supported)
    #expect(LeaderCommit.judge(among: voters, in: Term(2)) { _ in .stored(in: Term(3)) } == .contradicted)
  }

  @Test("A commit is not learned from the leader of a later term")
  func lateLeader() {
    let entry = LogEntry(index: LogIndex(1), term: .known(Term(1)))
    let log = KnownLog(terms: [Term(1), Term(2)])
    let leader = TermLeader(term: Term(2), log: log, commitIndex: LogIndex(2), isFinal: true)
    let answers = [Term(1), Term(2), Term(3)].map { LearnedCommit.judge(entry, in: $0, leaders: [leader]) }
    #expect(answers == [.contradicted, .supported, .supported])
  }
}
