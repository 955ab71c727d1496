/// The properties that only repeat a rule of the replay, which finds their violations.
extension PropertyKind {
  public static let oneVotePerTerm = PropertyKind(
    invariant: "OneVotePerTerm", repeating: [.voteIsKept, .grantNeedsVote],
    why: """
      Majorities overlap, so one vote per server makes the leader unique. A server that votes twice can let two \
      candidates win the same term. A candidate's vote for itself counts; a repeated vote for the same candidate does not.
      """,
    needs: ["the candidate and term of a granted vote"])

  public static let voteDurable = PropertyKind(
    invariant: "VoteDurable", repeating: [.restartKeepsVote, .voteIsKept],
    why: """
      A voter that forgets its vote in a term can vote again in it, for another candidate, and then the term can have two \
      leaders. The vote must be on disk before the server responds. Stepping down within a term does not clear it.
      """,
    needs: ["a server's vote in one term at two events"])

  public static let termMonotonic = PropertyKind(
    invariant: "TermMonotonic", repeating: [.termDoesNotFall, .restartKeepsTerm],
    why: """
      Terms are Raft's logical clock. A server that returns to an earlier term can vote in it a second time and accept \
      entries from a deposed leader.
      """,
    needs: ["a server's term at two events"])

  public static let voteUpToDate = PropertyKind(
    invariant: "VoteUpToDate", repeating: [.voteLogUpToDate],
    why: """
      A committed entry is on a majority, and a candidate needs a majority, so some voter of every leader has the entry. \
      That voter rejects a candidate with an older last term, or with the same last term and a shorter log. Every later \
      leader therefore has the entry.
      """,
    needs: ["both logs' last entries at a granted vote"])

  public static let campaignWellFormed = PropertyKind(
    invariant: "CampaignWellFormed", repeating: [.candidateRaisesTerm],
    why: """
      A candidate starts an election by incrementing its term and voting for itself. A server that campaigns in a term in \
      which it has already voted or followed a leader can become a second leader of that term.
      """,
    needs: ["a server becoming candidate, with its term"])

  public static let commitCurrentTerm = PropertyKind(
    invariant: "CommitCurrentTerm", repeating: [.commitNeedsCurrentTerm],
    why: """
      An entry of an older term may be on a majority and still be overwritten by a later leader that never saw it \
      (Figure 8). It is committed only when a later entry from the leader's current term is committed.
      """,
    needs: ["the term of an entry that a leader commits"])

  public static let commitMonotonic = PropertyKind(
    invariant: "CommitMonotonic", repeating: [.commitDoesNotFall],
    why: """
      A committed entry stays committed. If the commit index decreases, a server can apply entries again or apply different \
      entries in their place. A restart may reset the commit index, and the server must then learn it again.
      """,
    needs: ["a server's commit index at two events"])

  public static let commitLeLast = PropertyKind(
    invariant: "CommitLeLast", repeating: [.commitWithinLog],
    why: """
      A server can commit only entries that are in its log. A commit index beyond the log means that the server lost entries \
      that it had acknowledged, or that it adopted a commit index without checking its log.
      """,
    needs: ["commit index and last log index together"])

  public static let appliedLeCommit = PropertyKind(
    invariant: "AppliedLeCommit", repeating: [.appliedWithinCommit],
    why: """
      Only a committed entry is safe to show to clients. An entry applied too early can still be replaced by a later \
      leader's, and the state machine then reflects a command that was never committed.
      """,
    needs: ["applied and commit index of the same process"])

  public static let applyInOrder = PropertyKind(
    invariant: "ApplyInOrder", repeating: [.appliedInOrder],
    why: """
      State machines agree only if they apply the same commands in the same order. An entry that is applied twice or out of \
      order makes a replica diverge even though its log is correct.
      """,
    needs: ["every applied entry, in a trace of every step"])

  public static let prevLogConform = PropertyKind(
    invariant: "PrevLogConform", repeating: [.acceptNeedsPrevious],
    why: """
      An acknowledgement means that the follower's log matches the leader's up to that index. If a follower accepts entries \
      after a gap or after an entry from a different term, the logs do not match. The leader may then commit an entry that \
      no majority stores.
      """,
    needs: ["a request, its response and the follower's log, in a trace of every step"])

  public static let followerCommitBound = PropertyKind(
    invariant: "FollowerCommitBound", repeating: [.followerCommitBound, .commitNeedsCause],
    why: """
      After the last entry that the leader has verified, a follower's log may hold uncommitted entries from an earlier leader. \
      A follower that adopts the leader's commit index without this bound applies those entries.
      """,
    needs: ["a follower's requests and commits, in a trace of every step"])

  public static let leaderHasQuorum = PropertyKind(
    invariant: "LeaderHasQuorum", repeating: [.leaderHasVotes],
    why: """
      Any two majorities share a server, and that server votes only once, so a term has at most one leader. A joint \
      configuration requires majorities of both the old and the new voters.
      """,
    needs: ["votes and members, in a trace of every step"])

  public static let commitQuorum = PropertyKind(
    invariant: "CommitQuorum", repeating: [.commitNeedsQuorum],
    why: """
      An entry is safe when a majority stores it, because every later leader needs a vote from that majority. A leader that \
      commits earlier acknowledges writes that the next leader may not have.
      """,
    needs: ["acknowledgements and members, in a trace of every step"])

  public static let identityStable = PropertyKind(
    invariant: "IdentityStable", repeating: [.restartKeepsTerm],
    why: """
      A server whose disk was wiped or restored from a backup has forgotten votes and acknowledged entries. If it keeps its \
      identity, it can help elect a leader that lacks committed entries. It must rejoin as a new member.
      """,
    needs: ["a restart with the recovered state"])
}
