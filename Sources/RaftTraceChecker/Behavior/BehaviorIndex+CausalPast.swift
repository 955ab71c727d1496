extension BehaviorIndex {
  /// These steps, and all that happen before them: at the same server, or as the source of a message or a value.
  func causalPast(of steps: some Sequence<Int>) -> Set<Int> {
    var past = Set(steps)
    var servers: Set<ServerID> = []
    for step in states.indices.reversed()
    where past.contains(step) || changes[step].contains(where: { servers.contains($0.id) }) {
      servers.formUnion(changes[step].map(\.id))
      let sources = senders[step].isEmpty ? changes[step].flatMap(sources).map(\.step) : senders[step]
      past.formUnion([step] + sources.filter { $0 < step })
    }
    return past
  }

  /// The messages on which a server acts in a step, each with the step that sent it.
  func requests(behind change: ServerChange) -> [(message: Message, sending: ServerChange)] {
    var arrival = change
    // A called function may act some steps after the call, until it returns.
    if hasCalls, change.received.isEmpty, !change.restarts, change.step > 0 {
      let latest = lastChange(of: change.id, through: change.step - 1) {
        !$0.received.isEmpty || !$0.sent.isEmpty
      }
      if let latest, latest.sent.isEmpty { arrival = latest }
    }
    return arrival.received.compactMap { message in
      lastChange(of: message.source, through: arrival.step) { $0.sent.contains(message) }.map {
        (message, $0)
      }
    }
  }

  /// The steps of other servers whose results a change uses.
  private func sources(of change: ServerChange) -> [Act] {
    guard let act = act(of: change) else { return [] }
    var sources = change.addedEntries.compactMap { $0.position.value.flatMap { copies[$0]?.first } }
    if !change.keepsTerm, !change.after.has(.candidate) { sources += arrivals[act.term]?.prefix(1) ?? [] }
    if let candidate = change.newVote { sources += campaigns(of: candidate, in: act.term, through: act.step) }
    if !change.newlyCounted.isEmpty || elections[act.term]?.contains(act) == true {
      sources += votes(for: act.server, in: act.term, through: act.step)
    }
    if let entry = change.newCommit.flatMap({ change.after.entry(at: $0.index) })?.position.value,
      let first = firstCommits[entry]
    {
      sources += first == act ? copies[entry] ?? [] : [first]
    }
    if let id = change.after.observation.configuration.value { sources += adoptions[id]?.prefix(1) ?? [] }
    return sources
  }
}
