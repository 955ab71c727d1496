/// The latest terms since the last one that had a leader.
///
/// Servers that are cut off from each other also keep entering new terms, so a term counts only if a quorum took part in it.
struct VainElections {
  /// What the servers did in one term.
  private struct Round {
    var candidates: Set<ServerID> = []
    /// The servers that learned of the term from another, with their votes.
    var followers: [ServerID: ServerID?] = [:]
    /// The servers whose replies reached each candidate, even after it had begun another election.
    var replies: [ServerID: Set<ServerID>] = [:]

    func hasReached(_ quorum: Int, showsReplies: Bool) -> Bool {
      let needed = max(quorum - 1, 1)
      if showsReplies { return replies.values.contains { $0.count >= needed } }
      let votes = followers.filter { !candidates.contains($0.key) }.map(\.value)
      // Even if the candidates share the followers evenly, one of them has reached enough.
      if votes.count > max(candidates.count, 1) * (needed - 1) { return true }
      return candidates.contains { candidate in votes.count { $0 == candidate } >= needed }
    }
  }

  private static let roundMaximum = 128

  /// The latest term that had a leader.
  private(set) var ledTerm = Term.zero
  /// The first and the latest line in a later term.
  @OutOfLine private(set) var lines: Streak?
  private var rounds: [Term: Round] = [:]
  /// Whether the trace shows the replies that a candidate receives.
  private(set) var showsReplies = false

  var candidates: Set<ServerID> { Set(rounds.values.flatMap(\.candidates)) }

  mutating func noteLeader(in term: Term) {
    guard term > ledTerm else { return }
    ledTerm = term
    rounds = rounds.filter { $0.key > term }
    lines = nil
  }

  /// Takes in a server's new term, role or vote.
  mutating func note(_ progress: ServerProgress, _ line: SeenLine) {
    guard progress.term > ledTerm else { return }
    lines.addOrBegin(line)
    if progress.role == .candidate {
      // A candidate that has followed in this term only asks for pre-votes for the next one.
      let hasFollowed = rounds[progress.term]?.followers.keys.contains(progress.server) == true
      if hasFollowed, progress.vote != progress.server { return }
      rounds[progress.term, default: Round()].candidates.insert(progress.server)
    } else if progress.role == .follower {
      rounds[progress.term, default: Round()].followers.updateValue(progress.vote, forKey: progress.server)
    }
    if rounds.count > Self.roundMaximum, let oldest = rounds.keys.min() { rounds[oldest] = nil }
  }

  /// Takes in a reply to a vote request that a server receives.
  mutating func note(reply: Message, to progress: ServerProgress) {
    showsReplies = true
    guard let term = reply.term.value, rounds[term]?.candidates.contains(progress.server) == true else {
      return
    }
    rounds[term]?.replies[progress.server, default: []].insert(reply.source)
  }

  /// The number of terms in which a candidate reached a quorum.
  func count(reaching quorum: Int) -> Int {
    rounds.values.count { $0.hasReached(quorum, showsReplies: showsReplies) }
  }

  /// The number of terms in which a quorum of some servers campaigned.
  func count(contestedBy quorum: Int, among servers: [ServerID]) -> Int {
    rounds.values.count { $0.candidates.count(where: servers.contains) >= max(quorum, 2) }
  }
}
