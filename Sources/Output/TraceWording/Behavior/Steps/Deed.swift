import TraceFormat

/// Something that a server does in a step of a behavior, such as "votes for n2 in term 3".
struct Deed: Hashable {
  /// The raw value is the plural, which takes an "s" in the singular.
  enum Verb: String {
    case become, campaign, move, `return`, stay, vote, forget, keep, count
    case append, remove, commit, raise, lower, store, persist, change, record
    case restart, lose, stop
    case send, ask, receive, answer, grant, `repeat`, refuse, accept, reject
  }

  let verb: Verb
  let rest: String

  init(_ verb: Verb, _ rest: String = "") {
    self.verb = verb
    self.rest = rest
  }

  func text(isSingular: Bool) -> String {
    let verb = isSingular ? verb.rawValue + "s" : verb.rawValue
    return rest.isEmpty ? verb : "\(verb) \(rest)"
  }
}

/// The deeds that a change of state, an event and a message can all show, so that they are equal whichever shows them.
struct DeedWords {
  let sentences: Sentences
  let configurationEntries: [LogPosition: ConfigurationID]

  func vote(of voter: ServerID, for candidate: ServerID, in term: Observed<Term>) -> Deed {
    Deed(.vote, "for \(sentences.name(candidate, from: voter))" + sentences.phrase(term, after: "in"))
  }

  func deed(becoming role: Role, in term: Observed<Term>) -> Deed {
    switch role {
    case .leader: Deed(.become, "leader" + sentences.phrase(term, after: "of"))
    case .candidate: Deed(.campaign, term.value.map { "in term \($0)" } ?? "")
    case .follower, .preCandidate, .learner: Deed(.become, role.word + sentences.phrase(term, after: "in"))
    }
  }

  /// What a server does with some entries; nil if there are none.
  func deed(_ verb: Deed.Verb, _ entries: [LogEntry]) -> Deed? {
    guard let first = entries.first, let last = entries.last else { return nil }
    let term = first.term == last.term ? sentences.phrase(last.term, after: "of") : ""
    let range = Numerals.entries(from: first.index, to: last.index) + term
    let sets = verb == .append ? entries.compactMap(configuration).map(sentences.set) : []
    guard !sets.isEmpty else { return Deed(verb, range) }
    let noun = Grammar.form(for: sets.count, "configuration", "configurations")
    return Deed(verb, "\(range) with the \(noun) \(Numerals.list(sets, "and"))")
  }

  func commit(_ advance: CommitAdvance) -> Deed? {
    deed(.commit, [LogEntry(index: advance.index, term: advance.entryTerm)])
  }

  func configuration(of entry: LogEntry) -> ConfigurationID? {
    entry.position.value.flatMap { configurationEntries[$0] }
  }
}

extension BehaviorState {
  /// A server's term, which some specifications keep in one variable for all.
  func shownTerm(of id: ServerID) -> Observed<Term> {
    Observed(self[id]?.observation.currentTerm.value ?? globalTerm)
  }
}
