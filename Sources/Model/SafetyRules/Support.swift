// SafetyRules is Raft without messages: the six rules on which its safety proof rests, one in each file of
// the folder Rules. If every step keeps them, the voters are fixed and servers apply what they commit, the
// properties of Figure 3 hold.
//
//   1. `OneVote`          A server never lowers its term, and votes for one candidate in a term.
//   2. `UpToDateVote`     It votes only for a log that is at least as up-to-date as its own.
//   3. `ElectionQuorum`   It leads only with the votes of a quorum.
//   4. `LeadersEntries`   It appends entries of its term as leader, and otherwise copies its leader's log.
//   5. `LearnedCommit`    It commits only what a leader of its own or an earlier term has committed,
//   6. `LeaderCommit`     or, as leader, an entry of its term that a quorum has stored in that term.
//
// A rule is a function of values, any of which may be unknown. `RecordJudge` takes them from the states of a
// trace, and the replay from each line and its messages. Neither decides a rule. Where a rule has several entry points,
// they all end in its `decide`.

/// A rule's answer about one step.
package enum Support: Comparable, Sendable {
  /// What is known rules the step out.
  case contradicted
  /// What is unknown could allow the step.
  case unsupported
  case supported

  /// - Parameter isMet: whether a condition holds; nil if that is unknown.
  package init(_ isMet: Bool?) {
    switch isMet {
    case true?: self = .supported
    case false?: self = .contradicted
    case nil: self = .unsupported
    }
  }
}
