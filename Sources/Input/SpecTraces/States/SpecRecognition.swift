import TraceEvents

/// Recognizes variables with new names by their first change.
///
/// Until then a variable has its initial value, so the earlier states can be completed without having been kept.
///
/// - `role`: Words such as `Follower` or `Secondary`.
/// - `currentTerm`: A number that first rises in the first campaign.
/// - `votedFor`: A value that first changes to a candidate.
/// - `log`: An empty sequence that first gains a record with its leader's term.
/// - `commitIndex`: A number with `commit` in its name that first rises at a leader.
/// - `votesGranted`: An empty set of a candidate that first gains servers which have voted for it.
/// - `messages`: An empty collection that gains a Raft request before there is a leader.
struct SpecRecognition {
  /// The unused variables that have not changed yet.
  private var unchanged: [SpecPlace]
  /// The variables that may yet turn out to hold messages.
  private var channels: [SpecPlace]
  /// Whether a server has campaigned, which a term would have shown.
  private var hasSeenCampaign = false

  init(_ layout: SpecLayout, _ state: SpecState) {
    channels = state.variables.keys.map { SpecPlace(path: [$0]) }.filter { place in
      layout.messages == nil && !layout.places.values.contains { place.contains($0) }
    }
    unchanged = layout.unusedColumns.filter { !$0.mentions(["durable", "persist", "history", "aux"]) }
  }

  /// The variables without a known name that were empty, and gain their first Raft messages in a step.
  mutating func newNetworks(from old: SpecState, to new: SpecState, _ reading: SpecReading) -> [SpecPlace] {
    let changed = channels.filter { $0.value(in: old) != $0.value(in: new) }
    channels.removeAll { changed.contains($0) }
    return changed.filter { Self.gainsFirstMessages($0, from: old, to: new, reading) }
  }

  private static func gainsFirstMessages(
    _ place: SpecPlace, from old: SpecState, to new: SpecState, _ reading: SpecReading
  ) -> Bool {
    let values = [old, new].compactMap { place.value(in: $0) }
    let networks = values.compactMap { try? SpecNetwork($0, reading) }
    guard networks.count == 2, networks[0].isUnderstood, networks[0].packets.isEmpty else { return false }
    // Only a further network may begin with something other than a request.
    if reading.layout.messages != nil { return !networks[1].packets.isEmpty }
    return networks[1].packets.values.contains { $0.message?.body.isResponse == false }
  }

  /// Adds the variables that a step reveals to the layout, and returns their concepts.
  mutating func recognize(from old: SpecState, to new: SpecState, _ reading: inout SpecReading)
    -> [SpecConcept]
  {
    let concepts: [SpecConcept] = [.currentTerm, .votedFor, .log, .commitIndex, .votesGranted]
    let wanted = concepts.filter { isWanted($0, in: reading.layout) }
    if wanted.contains(.currentTerm) {
      hasSeenCampaign = reading.layout.servers.contains(
        where: Step(old: old, new: new, reading: reading).campaigns)
    }
    guard !wanted.isEmpty else { return [] }
    var changed = unchanged.filter { $0.values(in: old) != $0.values(in: new) }
    unchanged.removeAll { changed.contains($0) }
    for concept in wanted {
      let step = Step(old: old, new: new, reading: reading)
      let fitting = changed.filter { step.shows($0, toBe: concept) }
      let hints = reading.vocabulary.mapping.variables[concept] ?? []
      guard let place = fitting.sole ?? fitting.filter({ $0.mentions(hints) }).sole else { continue }
      reading.adopt(place, as: concept, initially: old)
      changed.removeAll { $0 == place }
    }
    return wanted.filter { reading.layout.places[$0] != nil }
  }

  private func isWanted(_ concept: SpecConcept, in layout: SpecLayout) -> Bool {
    guard layout.places[concept] == nil, layout.unread[concept] == nil else { return false }
    guard concept == .currentTerm else { return true }
    return layout.globalTerm == nil && !hasSeenCampaign
  }

  /// Two consecutive states, which may show what a variable is.
  private struct Step {
    /// The change of a variable at one server.
    private struct Change {
      let place: SpecPlace
      let server: String
      let from: SpecValue
      let to: SpecValue

      var rises: Bool { (to.naturalNumber ?? 0) > (from.naturalNumber ?? .max) }
    }

    let old: SpecState
    let new: SpecState
    let reading: SpecReading

    func shows(_ place: SpecPlace, toBe concept: SpecConcept) -> Bool {
      guard place.holds(in: new, { concept.mayHold($0) }) else { return false }
      return reading.layout.servers.contains { name in
        guard let from = place.value(of: name, in: old), let to = place.value(of: name, in: new), from != to
        else { return false }
        let change = Change(place: place, server: name, from: from, to: to)
        return switch concept {
        case .currentTerm: isOfTerm(change)
        case .votedFor: isOfVote(change)
        case .log: place.holds(in: old) { $0.elements == [] } && isFirstEntry(to, of: name)
        case .votesGranted: isOfGrantedVotes(change)
        default: isOfCommitIndex(change)
        }
      }
    }

    private func isOfTerm(_ change: Change) -> Bool {
      guard campaigns(change.server), role(change.server, in: old) != .candidate else { return false }
      return change.rises && !change.place.mentions(["count", "ctr", "num", "time", "vote"])
    }

    private func isOfVote(_ change: Change) -> Bool {
      guard reading.serverID(change.from) == nil else { return false }
      guard !change.place.mentions(["count", "ctr", "num", "votes"]) else { return false }
      let vote = change.to.variant?.value ?? change.to
      guard let candidate = vote.serverName, role(candidate, in: new) == .candidate else { return false }
      // A number may equal a candidate's name by chance.
      return !change.to.isNumber || change.place.mentions(["vote"])
    }

    private func isOfGrantedVotes(_ change: Change) -> Bool {
      guard change.from.elements == [], role(change.server, in: new) == .candidate else { return false }
      guard let voters = change.to.elements?.compactMap(\.serverName), !voters.isEmpty else { return false }
      let allVotedForIt = voters.allSatisfy {
        reading.layout.value(.votedFor, of: $0, in: new)?.serverName == change.server
      }
      return allVotedForIt
        && !change.place.mentions(["respon", "repl", "answer", "request", "sent", "ask", "pre"])
    }

    /// Other indices move in the same way, so the name has to agree.
    private func isOfCommitIndex(_ change: Change) -> Bool {
      guard change.place.mentions(["commit"]) else { return false }
      guard !change.place.mentions(["term", "epoch", "count", "ctr", "num"]) else { return false }
      return role(change.server, in: new) == .leader && change.from.integer == 0 && change.rises
    }

    private func role(_ name: String, in state: SpecState) -> Role? {
      reading.layout.value(.role, of: name, in: state).flatMap { reading.vocabulary.role(of: $0) }
    }

    func campaigns(_ name: String) -> Bool {
      let after = role(name, in: new)
      return after != role(name, in: old) && (after == .candidate || after == .leader)
    }

    /// Whether a leader's sequence has one record of its own term, which is not a message.
    private func isFirstEntry(_ value: SpecValue, of name: String) -> Bool {
      let own =
        reading.layout.value(.currentTerm, of: name, in: new) ?? reading.layout.globalTerm?.value(in: new)
      guard role(name, in: new) == .leader, case .sequence(let entries) = value, entries.count == 1,
        let term = entries[0].field(reading.vocabulary.entryFields[.term] ?? [])
      else { return false }
      return term == own && SpecMessage(entries[0], [], reading)?.message == nil
    }
  }
}
