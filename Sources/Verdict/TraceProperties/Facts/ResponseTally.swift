import TraceCore

/// The responses that one server received, by the term that each may belong to.
///
/// A line need not show its server's term, nor a message its own. A response without a term may belong to the term shown before
/// it or to the one shown next.
struct ResponseTally {
  /// For each peer, the latest term in its positive responses, and the highest index in that term.
  private var stamped: [ServerID: (term: Term, index: LogIndex)] = [:]
  /// The last term shown, and the responses without a term that may belong to it.
  private var term: Term?
  private var unstamped = ResponseEvidence()
  /// The responses without a term that arrived after the last line that showed the server's term.
  private var recent = ResponseEvidence()

  /// Records the server's term from a line, before the message of that line.
  mutating func enter(_ shown: Term) {
    if shown == term { unstamped.note(recent) } else { unstamped = recent }
    term = shown
    recent = ResponseEvidence()
  }

  /// Records a positive response that covers all entries up to an index.
  mutating func note(
    _ server: ServerID, in term: Observed<Term>, through index: LogIndex = LogIndex(.max),
    lineShowsTerm: Bool
  ) {
    guard let term = term.value else {
      if lineShowsTerm { unstamped.note(server, through: index) } else { recent.note(server, through: index) }
      return
    }
    if let known = stamped[server], known.term >= term {
      if known.term == term { stamped[server] = (term, max(known.index, index)) }
    } else {
      stamped[server] = (term, index)
    }
  }

  /// Whether a server may have acknowledged all entries up to an index in the last term shown.
  func mayAcknowledge(_ server: ServerID, through index: LogIndex = LogIndex(.max)) -> Bool {
    if unstamped.mayAcknowledge(server, through: index) { return true }
    guard let term, let known = stamped[server] else { return false }
    return known.term > term || known.term == term && known.index >= index
  }
}
