import TraceFormat

/// Says what one step of a behavior did, by comparing its two states.
///
/// `StateDeeds` compares each server's states. This type adds what the step's messages show, and joins the `Deed`s of all servers into
/// one sentence for `BehaviorSentences`. `BehaviorReportTests` and `BehaviorValueTests` test it.
struct StepEffect {
  /// Nil in an excerpt that lacks this state; the step's events then stand in for the comparison.
  let before: BehaviorState?
  let after: BehaviorState
  let sentences: Sentences
  private let words: DeedWords
  private var all: [(server: ServerID, deeds: [Deed])] = []

  init(
    before: BehaviorState?, after: BehaviorState, _ configurationEntries: [LogPosition: ConfigurationID],
    sentences: Sentences
  ) {
    self.before = before
    self.after = after
    self.sentences = sentences
    words = DeedWords(sentences: sentences, configurationEntries: configurationEntries)
    let ids = (after.servers.map(\.id) + after.events.map(\.server)).uniqued
    // An atomic election is told from its winner.
    let leaders = ids.filter { after[$0]?.observation.role == .known(.leader) }
    // A call is sent and received in one step, and its sender comes first.
    let inCalls = after.events.filter { $0.rpc != nil }.map(\.server)
    let ordered = (inCalls + leaders + ids).uniqued
    all = ordered.map { (server: $0, deeds: deeds(of: $0)) }.filter { !$0.deeds.isEmpty }
  }

  // MARK: - The sentence

  /// Nil if nothing in the step is understood.
  var text: String? {
    let clauses = all.map(\.deeds).uniqued.map { deeds in
      let servers = all.filter { $0.deeds == deeds }.map(\.server)
      let words = deeds.map { $0.text(isSingular: servers.count == 1) }
      return "\(sentences.names(servers)) \(Numerals.list(words, "and"))"
    }
    return clauses.isEmpty ? faultOfNetwork : clauses.joined(separator: "; ")
  }

  /// The first two things that one server does; nil if nothing in the step is understood.
  func caption(preferring actor: ServerID) -> String? {
    guard let (server, deeds) = all.first(where: { $0.server == actor }) ?? all.first else {
      return faultOfNetwork
    }
    let effects = deeds.filter { ![.receive, .accept, .answer].contains($0.verb) }
    let shown = effects.isEmpty ? deeds : effects
    let words = shown.prefix(2).map { $0.text(isSingular: true) }
    return "\(sentences.name(server)) \(Numerals.list(words, "and"))"
  }

  /// Whether the text says only that a message arrives or leaves, and not what it does.
  var onlyReceives: Bool { verbs.isSubset(of: [.receive, .answer]) }

  /// Whether the text leaves a difference unsaid; the bookkeeping of a new role or term goes without saying.
  func omits(_ difference: StateDifference) -> Bool {
    switch difference.part.flatMap(SpecConcept.init) {
    case nil: true
    case .matchIndex?: verbs.isDisjoint(with: [.record, .become, .restart, .campaign, .move])
    case .lastApplied?: !verbs.contains(.restart)
    case .messages?, .action?: false
    default: onlyReceives
    }
  }

  private var verbs: Set<Deed.Verb> { Set(all.flatMap { $0.deeds.map(\.verb) }) }

  private var faultOfNetwork: String? {
    for event in after.events {
      switch event.kind {
      case .messageDropped(let message): return "\(owned(message)) is dropped"
      case .messageDuplicated(let message): return "\(owned(message)) is duplicated"
      default: continue
      }
    }
    return nil
  }

  // MARK: - One server

  private func deeds(of id: ServerID) -> [Deed] {
    let kinds = after.events.filter { $0.server == id }.map(\.kind)
    let restarts = kinds.contains(.start)
    let stops = kinds.contains(.crash) || kinds.contains(.stop)
    if stops, !restarts { return [Deed(.stop)] }

    let received = kinds.filter { $0.name == .messageReceived }.compactMap(\.message).first
    let sent = kinds.filter { $0.name == .messageSent }.compactMap(\.message)
    var deeds: [Deed]
    if let states = StateDeeds(of: id, before: before, after: after, words) {
      deeds = restarts ? states.restart : states.deeds(onReceiving: received)
    } else {
      deeds = kinds.compactMap { deed($0, of: id) }.uniqued
    }
    deeds = joining(deeds, withAnswers: sent.compactMap(answer))
    // Without roles, the request is all that shows a campaign.
    if deeds.map(\.verb) == [.move], let message = sent.first, message.body.type == .requestVoteRequest {
      deeds.append(request(message, among: sent))
    }
    // The message explains why the server undoes something.
    if let received, deeds.contains(where: { [.lower, .remove].contains($0.verb) }) {
      deeds.insert(Deed(.receive, owned(received)), at: 0)
    }
    guard deeds.isEmpty else { return deeds }
    if let message = sent.first { return [request(message, among: sent)] }
    return received.map { Deed(.receive, owned($0)) }.asList
  }

  /// Adds the answers to a server's changes of state: all if nothing has changed, and otherwise only those about a vote.
  private func joining(_ changes: [Deed], withAnswers all: [Deed]) -> [Deed] {
    var answers = all
    if changes.contains(where: { $0.verb == .vote }) {
      answers.removeAll { [.answer, .grant].contains($0.verb) }
    }
    var deeds = changes
    // A vote names its term and its candidate.
    if answers.contains(where: { $0.verb == .vote }) { deeds.removeAll { [.move, .keep].contains($0.verb) } }
    guard !deeds.isEmpty else { return answers }
    return deeds + answers.filter { [.vote, .grant, .answer].contains($0.verb) && !deeds.contains($0) }
  }

  /// What an event shows, if the states cannot be compared.
  private func deed(_ kind: EventKind, of id: ServerID) -> Deed? {
    switch kind {
    case .start: return Deed(.restart)
    case .roleChanged(let role): return words.deed(becoming: role, in: after.shownTerm(of: id))
    case .voteDecided(let decision):
      guard decision.isGranted, !decision.isPreVote, decision.candidate != id else { return nil }
      return words.vote(of: id, for: decision.candidate, in: decision.term.or(after.shownTerm(of: id)))
    case .entriesAppended(let batch): return words.deed(.append, batch.entries)
    case .logTruncated(let index): return Deed(.remove, "the entries from \(index) on")
    case .committed(let advance): return words.commit(advance)
    default: return nil
    }
  }

  // MARK: - Messages

  private func answer(_ message: Message) -> Deed? {
    guard let peer = message.destination.value else { return nil }
    switch message.body {
    case .requestVoteResponse(let response):
      return answer(message, toCandidate: peer, isGranted: response.voteGranted.value)
    case .appendEntriesResponse(let response):
      guard let isAccepted = response.success.value else { return nil }
      return Deed(isAccepted ? .accept : .reject, "\(sentences.name(peer))'s AppendEntries")
    default: return nil
    }
  }

  private func answer(_ message: Message, toCandidate candidate: ServerID, isGranted: Bool?) -> Deed {
    let request = "\(sentences.name(candidate))'s RequestVote"
    guard let isGranted else { return Deed(.answer, request) }
    let vote = words.vote(of: message.source, for: candidate, in: message.term)
    guard isGranted else { return Deed(.refuse, "to vote \(vote.rest)") }
    guard message.term.isKnown else { return Deed(.grant, request) }
    let was = before?[message.source]?.observation
    let isRepeated = was?.votedFor == .known(candidate) && was?.currentTerm == message.term
    return isRepeated ? Deed(.repeat, "its vote \(vote.rest)") : vote
  }

  /// A message with all the peers that get one like it.
  private func request(_ message: Message, among sent: [Message]) -> Deed {
    let alike = sent.filter { $0.body == message.body }.compactMap(\.destination.value).uniqued
    let names = alike.map { sentences.name($0, from: message.source) }
    let peers = names.isEmpty ? "the others" : Numerals.list(names, "and")
    switch message.body {
    case .requestVoteRequest:
      return Deed(.ask, "\(peers) for a vote" + sentences.phrase(message.term, after: "in"))
    case .appendEntriesRequest(let request):
      let entries = words.deed(.send, request.entries.entries)?.rest ?? "AppendEntries"
      guard let commit = request.leaderCommit.value, commit != .zero else {
        return Deed(.send, "\(peers) \(entries)")
      }
      return Deed(.send, "\(peers) \(entries) with commit index \(commit)")
    default:
      let article = message.body.isResponse ? "a " : ""
      return Deed(.send, "\(peers) \(article)\(message.body.type.title)")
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
