// The words for roles, messages, votes and entries that reports, diagrams, the viewer and `diff` all use.

package import TraceFormat

extension Role {
  /// The role's display name.
  package var word: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    case .learner: "learner"
    }
  }
}

extension MessageType {
  /// The RPC as the paper calls it; a reply is distinguished from its request.
  package var title: String {
    switch self {
    case .requestVoteRequest: "RequestVote"
    case .requestVoteResponse: "reply to RequestVote"
    case .preVoteRequest: "PreVote"
    case .preVoteResponse: "reply to PreVote"
    case .appendEntriesRequest: "AppendEntries"
    case .appendEntriesResponse: "reply to AppendEntries"
    case .installSnapshotRequest: "InstallSnapshot"
    case .installSnapshotResponse: "reply to InstallSnapshot"
    case .timeoutNow: "TimeoutNow"
    case .readIndexRequest: "ReadIndex"
    case .readIndexResponse: "reply to ReadIndex"
    }
  }

  /// The answer in a response to RequestVote or PreVote: "vote granted".
  package func answer(_ isGranted: Observed<Bool>) -> String {
    (self == .preVoteResponse ? "pre-vote " : "vote ") + (isGranted.word("granted", "refused") ?? "reply")
  }
}

extension VoteDecision {
  /// The words between the voter and the candidate: "votes for".
  package var verb: String {
    let noun = isPreVote ? "pre-vote" : "vote"
    return isGranted ? "\(noun)s for" : "refuses its \(noun) to"
  }
}

extension Observed {
  /// A field of a message, as in "leaderCommit 4"; nil if the value is unknown.
  package func named(_ name: String) -> String? { value.map { "\(name) \($0)" } }
}

extension Observed<Bool> {
  /// One of two words; nil if the value is unknown.
  package func word(_ yes: String, _ no: String) -> String? { value.map { $0 ? yes : no } }
}

extension EntryBatch {
  /// The number of entries, as in "2 entries" or "no entries"; nil if it is unknown.
  package var countWords: String? {
    count.value.map { $0 == 0 ? "no entries" : Numerals.count($0, "entry", "entries") }
  }
}

extension Numerals {
  /// A range of indices: "entry 3" or "entries 3–5".
  package static func entries<Index: Equatable>(from first: Index, to last: Index) -> String {
    first == last ? "entry \(first)" : "entries \(first)–\(last)"
  }
}
