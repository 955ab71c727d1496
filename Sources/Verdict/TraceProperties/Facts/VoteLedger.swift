import TraceCore

/// The votes that each server's own lines show, by term, and whether each is certainly on disk.
///
/// A vote is logged when it is made in memory. A crash may lose it before it is persisted; a second vote is then legal, because
/// the first was never sent (Raft Figure 2: persistent state is updated before responding).
struct VoteLedger {
  /// The vote of a server in a term, with the incarnation that gave it.
  struct Vote {
    var candidate: ServerID
    var term: Term
    var incarnation: UInt32
    var isDurable: Bool
    /// Whether the vote is only inferred from the server becoming a candidate.
    var isImplied: Bool
    var witness: Witness
    /// The line that proves it durable, if that is not the vote's own line.
    var storage: Witness?
  }

  private struct Key: MixedKey {
    var slot: Int
    var identity: UInt64
    var term: Term

    var mixed: UInt64 { (term.rawValue.mixed ^ UInt64(slot) << 32 ^ identity).mixed }
  }

  /// The vote that each server holds now, which is the one that most lines concern.
  private var current = SlotArray<Vote?>(nil)
  /// The votes of other terms.
  private var others = BoundedTable<Key, Vote>(capacity: 1 << 14)
  /// How often each server's name may have been given to a new server.
  private var identities = SlotArray<UInt64>(0)

  /// Forgets the votes of an identity that an operator has given to a new server: it starts with nothing on disk.
  mutating func forgetReusedIdentity(_ event: TraceEvent, _ context: EventContext) {
    guard context.dialect.mayBeNewServer(event) else { return }
    current[context.slot] = nil
    identities[context.slot] += 1
  }

  /// The last vote of a term that the server's lines showed, unless the table has forgotten it.
  func vote(of slot: Int, in term: Term) -> Vote? {
    guard let vote = current[slot] else { return nil }
    return vote.term == term ? vote : others[key(slot, term)]
  }

  /// Whether the server holds this very vote, given in the event's own incarnation, so that recording it would change nothing.
  @inline(__always)
  func holds(_ shown: OwnVote, incarnation: UInt32, slot: Int) -> Bool {
    current[slot]?.term == shown.term && current[slot]?.candidate == shown.candidate
      && current[slot]?.incarnation == incarnation && current[slot]?.isImplied == false
  }

  /// Records a vote that a line shows.
  ///
  /// - Returns: the earlier vote of the same term for another candidate, if there is one.
  mutating func record(_ shown: OwnVote, by event: TraceEvent, _ context: EventContext) -> Vote? {
    let incarnation = context.state.after.incarnation
    let earlier = vote(of: context.slot, in: shown.term)
    // A vote that a crash may have lost counts as a new one when it is shown again after the restart.
    if var vote = earlier, vote.candidate == shown.candidate,
      vote.isDurable || vote.incarnation == incarnation
    {
      guard vote.isImplied, !shown.isImplied else { return nil }
      vote.isImplied = false
      store(vote, context.slot)
      return nil
    }
    let statement: Statement =
      shown.isImplied ? .becameCandidate(shown.term) : .voted(candidate: shown.candidate, shown.term)
    store(
      Vote(
        candidate: shown.candidate, term: shown.term, incarnation: incarnation,
        isDurable: context.dialect.durability == .atOnce || event.isStart, isImplied: shown.isImplied,
        witness: event.witness(statement)), context.slot)
    return earlier?.candidate == shown.candidate ? nil : earlier
  }

  /// Records proof that the current vote is on disk: a completed write, or another server's reply to the candidate.
  mutating func noteDurability(_ event: TraceEvent, _ context: EventContext) {
    guard current[context.slot]?.isDurable == false, let vote = current[context.slot],
      vote.incarnation == context.state.before.incarnation
    else { return }
    if case .persisted(let write) = event.kind, write.coversTermAndVote {
      current[context.slot]?.isDurable = true
      current[context.slot]?.storage = event.witness(.persisted(write))
    } else if vote.candidate == event.server, context.answeredTerm(of: event) == vote.term {
      current[context.slot]?.isDurable = true
      if case .messageReceived(let answer) = event.kind {
        current[context.slot]?.storage = event.witness(.received(answer))
      }
    }
  }

  /// A vote of a lower term becomes the current one only after a restart, which may have lost the higher term.
  private mutating func store(_ vote: Vote, _ slot: Int) {
    guard let held = current[slot], held.term != vote.term else { return current[slot] = vote }
    let replaces = vote.term > held.term || vote.incarnation > held.incarnation
    if replaces { current[slot] = vote }
    let other = replaces ? held : vote
    others.update(key(slot, other.term), initial: other) { $0 = other }
  }

  private func key(_ slot: Int, _ term: Term) -> Key {
    Key(slot: slot, identity: identities[slot], term: term)
  }
}
