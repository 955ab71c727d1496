package import TraceCore

/// The end of a leadership, and how long the group then had no leader.
package struct Failover: ServerFact {
  package var end: ClusterHistory.LeadershipEnd
  package var outage: ClusterHistory.Outage?

  package var server: ServerID { end.server }
  package var mainLine: SourcePosition? { end.datingLines.first }

  package var lines: [SourcePosition] {
    get { end.lines }
    set { end.lines = newValue }
  }

  package func sentence(_ words: any Wording) -> String {
    guard let successor = end.successor else { return end.sentence(words) }
    let term = successor.term.map { " in term \($0)" } ?? ""
    let probably = outage?.isGuess == true ? "probably " : ""
    let lead =
      outage?.endsWithCommit == true
      ? "Commits \(probably)resumed after" : "There was \(probably)no leader for"
    let length = outage?.briefLength(words, marksGuess: false).map { " \(lead) \($0)." } ?? ""
    let (old, new) = (words.name(server), words.name(successor.leader))
    let isLeaderFailure = [.silent, .stalled, .quorumLost].contains(end.reason)
    let change =
      old == new
      ? "\(new) was elected again"
      : isLeaderFailure ? "\(new) replaced it" : "\(new) replaced \(old) as leader"
    return (isLeaderFailure ? "Leader \(old) \(end.phrase(words)), and " : "") + "\(change)\(term).\(length)"
  }
}
