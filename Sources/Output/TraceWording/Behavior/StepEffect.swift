import TraceFormat

/// Says what one step of a behavior did, by comparing its two states.
struct StepEffect {
  /// Something that a server does; the verb is in the plural, and takes an "s" in the singular.
  private struct Deed: Hashable {
    let verb: String
    let rest: String

    init(_ verb: String, _ rest: String = "") {
      self.verb = verb
      self.rest = rest
    }

    func text(isSingular: Bool) -> String {
      verb + (isSingular ? "s" : "") + (rest.isEmpty ? "" : " \(rest)")
    }
  }

  /// Nil in an excerpt that lacks this state; the step's events then stand in for the comparison.
  let before: BehaviorState?
  let after: BehaviorState
  let sentences: Sentences
  private let configurationEntries: [LogPosition: ConfigurationID]
  private var all: [(server: ServerID, deeds: [Deed])] = []

  init(
    before: BehaviorState?, after: BehaviorState, _ configurationEntries: [LogPosition: ConfigurationID],
    sentences: Sentences
  ) {
    self.configurationEntries = configurationEntries
    self.before = before
    self.after = after
    self.sentences = sentences
    let ids = (after.servers.map(\.id) + after.events.map(\.server)).uniqued
    // An atomic election is told from its winner.
    let leaders = ids.filter { after[$0]?.observation.role == .known(.leader) }
    // A call is sent and received in one step, and its sender comes first.
    let inCalls = after.events.filter { $0.rpc != nil }.map(\.server)
    let ordered = (inCalls + leaders + ids).uniqued
    all = ordered.map { (server: $0, deeds: deeds(of: $0)) }.filter { !$0.deeds.isEmpty }
  }

  /// Nil if nothing in the step is understood.
  var text: String? {
    let clauses = all.map(\.deeds).uniqued.map { deeds in
      let servers = all.filter { $0.deeds == deeds }.map(\.server)
      let words = deeds.map { $0.text(isSingular: servers.count == 1) }
      return "\(sentences.names(servers)) \(Numerals.list(words, "and"))"
    }
    return clauses.isEmpty ? withoutServer : clauses.joined(separator: "; ")
  }

  /// The first two things that one server does; nil if nothing in the step is understood.
  func caption(preferring actor: ServerID) -> String? {
    guard let (server, deeds) = all.first(where: { $0.server == actor }) ?? all.first else {
      return withoutServer
    }
    let effects =
      deeds.count > 1 ? deeds.filter { !["receive", "accept", "answer"].contains($0.verb) } : deeds
    let words = (effects.isEmpty ? deeds : effects).prefix(2).map { $0.text(isSingular: true) }
    return "\(sentences.name(server)) \(Numerals.list(words, "and"))"
  }

  /// Whether the text says only that a message arrives or leaves, and not what it does.
  var onlyReceives: Bool { verbs.isSubset(of: ["receive", "answer"]) }

  /// Whether the text leaves a difference unsaid; the bookkeeping of a new role or term goes without saying.
  func omits(_ difference: StateDifference) -> Bool {
    switch difference.part.flatMap(SpecConcept.init) {
    case nil: true
    case .matchIndex?: verbs.isDisjoint(with: ["record", "become", "restart", "campaign", "move"])
    case .lastApplied?: !verbs.contains("restart")
    case .messages?, .action?: false
    default: onlyReceives
    }
  }

  private var verbs: Set<String> { Set(all.flatMap { $0.deeds.map(\.verb) }) }

  private var withoutServer: String? {
    for event in after.events {
      switch event.kind {
      case .messageDropped(let message): return "\(owned(message)) is dropped"
      case .messageDuplicated(let message): return "\(owned(message)) is duplicated"
      default: continue
      }
    }
    return nil
  }

  private func deeds(of id: ServerID) -> [Deed] {
    let kinds = after.events.filter { $0.server == id }.map(\.kind)
    let received = kinds.filter { $0.name == .messageReceived }.compactMap(\.message)
    let sent = kinds.filter { $0.name == .messageSent }.compactMap(\.message)
    var deeds: [Deed]
    if let old = before?[id], let new = after[id] {
      deeds =
        kinds.contains(.start)
        ? restart(old, new) : election(old, new, received.first) + log(old, new) + progress(old, new)
    } else {
      deeds = kinds.compactMap { deed($0, of: id) }.uniqued
    }
    if !kinds.contains(.start), kinds.contains(.crash) || kinds.contains(.stop) { return [Deed("stop")] }
    let votes = deeds.contains { $0.verb == "vote" }
    let answers = sent.compactMap(answer).filter { !votes || !["answer", "grant"].contains($0.verb) }
    if answers.contains(where: { $0.verb == "vote" }) {
      deeds.removeAll { ["move", "keep"].contains($0.verb) }
    }
    deeds +=
      deeds.isEmpty
      ? answers : answers.filter { ["vote", "grant", "answer"].contains($0.verb) && !deeds.contains($0) }
    // Without roles, the request is all that shows a campaign.
    if deeds.map(\.verb) == ["move"], let message = sent.first, message.body.type == .requestVoteRequest {
      deeds.append(request(message, among: sent))
    }
    // The message explains why the server undoes something.
    if let message = received.first, deeds.contains(where: { ["lower", "remove"].contains($0.verb) }) {
      deeds.insert(Deed("receive", owned(message)), at: 0)
    }
    guard deeds.isEmpty else { return deeds }
    if let message = sent.first { return [request(message, among: sent)] }
    return received.prefix(1).map { Deed("receive", owned($0)) }
  }

  private func term(of id: ServerID) -> Observed<Term> {
    Observed(after[id]?.observation.currentTerm.value ?? after.globalTerm)
  }

  private func vote(of voter: ServerID, for candidate: ServerID, in term: Observed<Term>) -> Deed {
    Deed("vote", "for \(sentences.name(candidate, from: voter))" + sentences.phrase(term, after: "in"))
  }

  private func deed(becoming role: Role, _ id: ServerID) -> Deed {
    switch role {
    case .leader: Deed("become", "leader" + sentences.phrase(term(of: id), after: "of"))
    case .candidate: Deed("campaign", term(of: id).value.map { "in term \($0)" } ?? "")
    case .follower, .preCandidate, .learner:
      Deed("become", role.word + sentences.phrase(term(of: id), after: "in"))
    }
  }

  private func restart(_ old: BehaviorState.Server, _ new: BehaviorState.Server) -> [Deed] {
    let was = old.observation
    let now = new.observation
    var lost: [String] = []
    if let term = was.currentTerm.value, now.currentTerm.value.isKnownBelow(term) {
      lost.append("term \(term)")
    }
    if case .known(let candidate?) = was.votedFor, now.votedFor == .known(nil) {
      lost.append("the vote for \(sentences.name(candidate, from: new.id))")
    }
    if let last = was.lastLogIndex.value, let kept = now.lastLogIndex.value, kept < last {
      lost.append(Numerals.entries(from: kept.next, to: last))
    }
    return [Deed("restart")] + (lost.isEmpty ? [] : [Deed("lose", Numerals.list(lost, "and"))])
  }

  private func election(_ old: BehaviorState.Server, _ new: BehaviorState.Server, _ received: Message?)
    -> [Deed]
  {
    let was = old.observation
    let now = new.observation
    let id = new.id
    let isNewTerm = was.currentTerm != now.currentTerm
    var deeds: [Deed] = []
    let staysLeader = isNewTerm && was.role == .known(.leader) && now.role == was.role && !isElectedAgain(new)
    if let role = now.role.value, !staysLeader,
      was.role != now.role || isNewTerm && [.candidate, .leader].contains(role)
    {
      deeds.append(deed(becoming: role, id))
    }
    if case .known(let candidate?) = now.votedFor, was.votedFor != now.votedFor {
      if candidate != id || deeds.isEmpty { deeds = [vote(of: id, for: candidate, in: term(of: id))] }
    } else if case .known(let candidate?) = was.votedFor, now.votedFor == .known(nil), !isNewTerm {
      deeds.append(Deed("forget", "the vote for \(sentences.name(candidate, from: id))"))
    }
    if deeds.isEmpty, isNewTerm, let term = now.currentTerm.value {
      deeds.append(Deed(was.currentTerm.value.isKnownAbove(term) ? "return" : "move", "to term \(term)"))
    }
    if staysLeader { deeds.append(Deed("stay", "leader")) }
    let carried = (new.volatile?.votesGranted.value ?? []).filter {
      $0 != id && old.volatile?.votesGranted.value?.contains($0) == true
    }
    if isNewTerm, now.role == .known(.candidate), !carried.isEmpty {
      deeds.append(
        Deed("keep", "the \(carried.count == 1 ? "vote" : "votes") of \(sentences.names(carried))"))
    }
    // The states do not tell whether this is a new vote, or one that was not cleared.
    if case .known(let candidate?) = now.votedFor, isNewTerm, was.votedFor == now.votedFor, candidate != id {
      deeds.append(Deed("keep", "\(sentences.name(candidate)) as the vote"))
    }
    guard !isNewTerm, let counted = old.volatile?.votesGranted.value,
      let voters = new.volatile?.votesGranted.value?.filter({ !counted.contains($0) }),
      let voter = voters.first
    else { return deeds }
    if case .requestVoteResponse(let response)? = received?.body, response.voteGranted == .known(false),
      voter == received?.source
    {
      return [Deed("count", "\(sentences.name(voter))'s refusal as a vote")] + deeds
    }
    let whose = voter == id ? "its own vote" : "\(sentences.name(voter))'s vote"
    let votes = voters.count == 1 ? whose : "the votes of \(sentences.names(voters))"
    let origin =
      received.map { $0.term == now.currentTerm ? "" : sentences.phrase($0.term, after: "of") } ?? ""
    let current = deeds.isEmpty ? sentences.phrase(now.currentTerm, after: "in") : ""
    return [Deed("count", votes + origin + current)] + deeds
  }

  /// Whether a leader has won its new term in one step, rather than taken it from another server.
  private func isElectedAgain(_ leader: BehaviorState.Server) -> Bool {
    let now = leader.observation
    guard now.votedFor.agrees(with: .known(leader.id)) else { return false }
    let isKnownTerm = before?.servers.contains { $0.observation.currentTerm == now.currentTerm } == true
    return !isKnownTerm || after.servers.contains { $0.id != leader.id && before?[$0.id] != $0 }
  }

  private func log(_ old: BehaviorState.Server, _ new: BehaviorState.Server) -> [Deed] {
    let was = old.observation
    let now = new.observation
    var deeds: [Deed] = []
    if was.snapshotIndex != now.snapshotIndex, let index = now.snapshotIndex.value, index > .zero {
      deeds.append(Deed("store", "a snapshot up to entry \(index)"))
    }
    if let earlier = old.log, let later = new.log, earlier != later {
      let had = Set(earlier)
      let has = Set(later)
      let removed = earlier.filter { !has.contains($0) && $0.index > now.snapshotIndex.value ?? .zero }
      deeds += [deed("remove", removed), deed("append", later.filter { !had.contains($0) })].compactMap { $0 }
    }
    if let from = was.commitIndex.value, let to = now.commitIndex.value, from != to {
      let entries = (new.log ?? []).filter { $0.index > from && $0.index <= to }
      deeds.append(
        (entries.last?.index == to ? deed("commit", entries) : nil)
          ?? Deed(to < from ? "lower" : "raise", "the commit index from \(from) to \(to)"))
    } else if !was.commitIndex.isKnown || !now.commitIndex.isKnown {
      for event in after.events where event.server == new.id {
        if case .committed = event.kind, let deed = deed(event.kind, of: new.id) { deeds.append(deed) }
      }
    }
    let logged = (new.log ?? []).compactMap(configuration).last
    let isSaid =
      old.log != new.log && logged == now.configuration.value
      && logged != (old.log ?? []).compactMap(configuration).last
    // One variable for all servers is changed by the leader, if there is one.
    let isShared = after.differences.contains {
      $0.part == SpecConcept.configuration.rawValue && $0.owner == nil
    }
    let isBystander =
      isShared && now.role != .known(.leader)
      && after.servers.contains { $0.observation.role == .known(.leader) }
    if was.configuration != now.configuration, !isSaid, !isBystander, let members = now.configuration.value {
      let origin = was.configuration.value.map { " from \(sentences.set($0))" } ?? ""
      deeds.append(Deed("change", "the members\(origin) to \(sentences.set(members))"))
    }
    if deeds.isEmpty, was.durableIndex != now.durableIndex, let index = now.durableIndex.value {
      deeds.append(Deed("persist", "the log up to entry \(index)"))
    }
    return deeds
  }

  private func progress(_ old: BehaviorState.Server, _ new: BehaviorState.Server) -> [Deed] {
    (new.volatile?.progress ?? []).compactMap { now in
      guard now.follower != new.id, let match = now.matchIndex.value,
        let was = old.volatile?.progress.first(where: { $0.follower == now.follower })?.matchIndex.value,
        was < match
      else { return nil }
      return Deed("record", "that \(sentences.name(now.follower)) has entry \(match)")
    }
  }

  private func deed(_ verb: String, _ entries: [LogEntry]) -> Deed? {
    guard let first = entries.first, let last = entries.last else { return nil }
    let term = first.term == last.term ? sentences.phrase(last.term, after: "of") : ""
    let sets = verb == "append" ? entries.compactMap(configuration).map(sentences.set) : []
    let content =
      sets.isEmpty ? "" : " with the configuration\(sets.count == 1 ? "" : "s") \(Numerals.list(sets, "and"))"
    return Deed(verb, Numerals.entries(from: first.index, to: last.index) + term + content)
  }

  private func configuration(of entry: LogEntry) -> ConfigurationID? {
    entry.position.value.flatMap { configurationEntries[$0] }
  }

  private func deed(_ kind: EventKind, of id: ServerID) -> Deed? {
    switch kind {
    case .start: Deed("restart")
    case .roleChanged(let role): deed(becoming: role, id)
    case .voteDecided(let decision)
    where decision.isGranted && !decision.isPreVote && decision.candidate != id:
      vote(of: id, for: decision.candidate, in: decision.term.or(term(of: id)))
    case .entriesAppended(let batch): deed("append", batch.entries)
    case .logTruncated(let index): Deed("remove", "the entries from \(index) on")
    case .committed(let advance): deed("commit", [LogEntry(index: advance.index, term: advance.entryTerm)])
    default: nil
    }
  }

  private func answer(_ message: Message) -> Deed? {
    guard let peer = message.destination.value else { return nil }
    switch message.body {
    case .requestVoteResponse(let response):
      if response.voteGranted == .known(true), !message.term.isKnown {
        return Deed("grant", "\(sentences.name(peer))'s RequestVote")
      }
      let vote = vote(of: message.source, for: peer, in: message.term)
      let was = before?[message.source]?.observation
      let isRepeated = was?.votedFor == .known(peer) && was?.currentTerm == message.term
      let grant = isRepeated ? Deed("repeat", "its vote \(vote.rest)") : vote
      return response.voteGranted.value.map { $0 ? grant : Deed("refuse", "to vote \(vote.rest)") }
        ?? Deed("answer", "\(sentences.name(peer))'s RequestVote")
    case .appendEntriesResponse(let response):
      return response.success.value.map {
        Deed($0 ? "accept" : "reject", "\(sentences.name(peer))'s AppendEntries")
      }
    default: return nil
    }
  }

  private func request(_ message: Message, among sent: [Message]) -> Deed {
    let alike = sent.filter { $0.body == message.body }.compactMap(\.destination.value).uniqued
    let names = alike.map { sentences.name($0, from: message.source) }
    let peers = names.isEmpty ? "the others" : Numerals.list(names, "and")
    switch message.body {
    case .requestVoteRequest:
      return Deed("ask", "\(peers) for a vote" + sentences.phrase(message.term, after: "in"))
    case .appendEntriesRequest(let request):
      let entries = deed("send", request.entries.entries)?.rest
      let commit = request.leaderCommit.value.map { $0 == .zero ? "" : " with commit index \($0)" } ?? ""
      return Deed("send", "\(peers) \(entries ?? "AppendEntries")\(commit)")
    default: return Deed("send", "\(peers) \(message.body.isResponse ? "a " : "")\(message.body.type.title)")
    }
  }

  /// A message with its sender: `n1's RequestVote of term 2`.
  private func owned(_ message: Message) -> String {
    let noun: String? =
      switch message.body {
      case .requestVoteResponse(let response): response.voteGranted.word("vote", "refusal")
      case .appendEntriesResponse(let response): response.success.word("acknowledgement", "rejection")
      default: nil
      }
    return "\(sentences.name(message.source))'s \(noun ?? message.body.type.title)"
      + sentences.phrase(message.term, after: "of")
  }
}
