import RaftTraceChecker
import TraceFormat

/// Makes beats of the story of a model checker's behavior; a "place" is an index into its steps.
struct BehaviorBeats {
  private static let variableMaximum = 6
  private static let changeMaximum = 4

  private(set) var beats = Scene()
  private let steps: [DrawnStep]
  private let words: BehaviorSentences
  private let sentences: Sentences
  private let isRaft: Bool

  /// - Parameter account: nil if the report is about another behavior.
  init(
    _ steps: [DrawnStep], servers: [ServerID], account: BehaviorAccount?, _ words: BehaviorSentences,
    _ sentences: Sentences
  ) {
    self.steps = steps
    self.words = words
    self.sentences = sentences
    isRaft = !words.behavior.hasNoServers && words.behavior.resemblesRaft
    beats.servers = isRaft ? servers : []
    let places = Dictionary(zip(steps.map(\.state.number), 0...)) { first, _ in first }
    let ranked = (account?.rankedSteps ?? []).compactMap { places[$0] }
    if let wrong = account?.wrongStep, let place = places[wrong.state] {
      let outcome = account?.story.outcome.flatMap { outcome in
        places[outcome.state].map { ($0, outcome.violation) }
      }
      explain(wrong, at: place, outcome: outcome, ranked: ranked)
    } else {
      explainLastStep(account == nil ? steps.indices.reversed() : ranked)
    }
    beats.blame = account?.told.blame ?? .nobody
    beats.areStates = true
    let last = steps[steps.count - 1].state
    let end =
      "State \(last.number), the last, is at \(LinePlaces(sentences.symbols).location(last.position, isNamed: true))."
    beats.sources = [
      "The numbers are those of \(words.behavior.checker.map { VisibleText.escaped($0) } ?? "the model checker")'s states.",
      end,
    ]
  }

  private var changes: [ValueChange] {
    steps.indices.dropFirst().flatMap { place in
      beats.servers.map {
        ValueChange(
          place: place, server: $0, before: values(of: $0, at: place - 1), after: values(of: $0, at: place))
      }
    }.filter { $0.before != $0.after }
  }

  private mutating func explain(
    _ wrong: BehaviorStory.WrongStep, at place: Int,
    outcome: (place: Int, violation: Violation)?, ranked: [Int]
  ) {
    beats.argument = StoryArgument(wrong, words, sentences)
    beats.argument.code = code(at: place)
    beats.argument.addRivalEntries(in: values(at: place), of: wrong.server)
    let changes = changes
    let damage = outcome.flatMap { $0.place > place ? $0 : nil }
    show(ranked)
    for i in beats.all.indices {
      if beats.all[i].place == place { beats.all[i].part = .wrongStep }
      if beats.all[i].place == damage?.place {
        beats.all[i].part = .damage
        beats.all[i].detail = damage.map { "\($0.violation.kind.name) fails" }
        beats.all[i].harm = damage?.violation.wordedClash.flatMap(
          BeatCaptions(argument: beats.argument, sentences: sentences).harm)
      }
    }
    beats.damage = damage.map { place, violation in
      let lost = changes.overwrite(after: place - 1, at: violation.witnesses.compactMap(\.statement.logIndex))
        .flatMap { $0.change.place == place ? $0.index : nil }
      let harm =
        lost.map { "committed entry \($0) is overwritten" }
        ?? violation.wordedClash.flatMap(
          BeatCaptions(argument: beats.argument, sentences: sentences).harm)
      return
        "In state \(steps[place].state.number), \(harm ?? sentences.explanation(of: violation).headline) (\(violation.kind.name))."
    }
    if !isRaft { addVariables() }
  }

  /// Without a wrong step, the argument is what the last step changes.
  private mutating func explainLastStep(_ ranked: [Int]) {
    let last = steps.count - 1
    let changes = changes
    let all = steps[last].state.differences
    let telling = words.tellingDifferences(of: steps[last].state)
    let changed = telling + all.filter { !isRaft && all.count <= Self.changeMaximum && !telling.contains($0) }
    let own = changes.filter { $0.place == last }
    let isAboutLogs = (own.isEmpty ? changes.filter { ranked.prefix(4).contains($0.place) } : own).contains {
      $0.before.log != $0.after.log || $0.before.commit != $0.after.commit
    }
    let hasEntries = beats.servers.contains { values(of: $0, at: last).log.lastKnownIndex > .zero }
    let isAboutElection = own.contains {
      $0.before.vote != $0.after.vote || $0.before.counted != $0.after.counted
    }
    beats.argument.subject = isAboutLogs || hasEntries && !isAboutElection ? .logs : .votes
    if own.contains(where: { $0.before.members != $0.after.members }), !isAboutLogs {
      beats.argument.subject = .members
    }
    if words.behavior.ending == .finite, ranked.contains(last) {
      let others = changed.filter { !isRaft || $0.part != SpecConcept.messages.rawValue }
      beats.argument.details = own.flatMap(\.news).map {
        StoryArgument.Side(label: "", text: "", server: $0.server, value: $0.value, isNow: true)
      }
      let rows = words.changes(others.isEmpty ? changed : others, valueMaximum: 150).prefix(
        Self.changeMaximum)
      beats.argument.sides = rows.map { StoryArgument.Side(label: $0.path, text: $0.change) }
      beats.argument.namesVariables = true
      beats.argument.code = code(at: last)
    }
    beats.argument.conclusion = words.continuation
    show(ranked)
    if words.behavior.failure != nil, words.behavior.ending == .finite {
      beats.all[beats.all.count - 1].part = .wrongStep
      beats.argument.reason = words.failureClause
    }
    addVariables()
  }

  private mutating func show(_ ranked: [Int]) {
    beats.all = ranked.prefix(Beat.rowMaximum).sorted().map { place in
      let step = steps[place]
      let effect = isRaft ? words.caption(of: step.state, actor: step.event.server) : nil
      var beat = Beat(
        place: place, position: step.state.position, server: step.event.server,
        caption: effect ?? step.action ?? "State \(step.state.number)",
        detail: effect == nil ? nil : step.action)
      // A step that changes nothing of its server is captioned by what it sends.
      let isSending =
        place > 0 && values(of: step.event.server, at: place) == values(of: step.event.server, at: place - 1)
      let vote = step.messages.first { $0.kind.grantsVote }
      let own = step.messages.first { (isSending ? $0.departingMessage : $0.arrivingMessage) != nil }
      beat.arrow = (vote ?? own ?? step.messages.first)?.kind.message.flatMap(Beat.Arrow.init)
      beat.number = step.state.number
      beat.rank = ranked.firstIndex(of: place) ?? 0
      beat.values = values(at: place)
      if place > 0 { beat.valuesBefore = values(at: place - 1) }
      return beat
    }
  }

  private func values(at place: Int) -> [ServerID: ServerValues] {
    Dictionary(uniqueKeysWithValues: beats.servers.map { ($0, values(of: $0, at: place)) })
  }

  private func values(of server: ServerID, at place: Int) -> ServerValues {
    var values = ServerValues()
    guard let own = steps[place].state[server] else { return values }
    let shown = own.observation
    values.role = shown.role.value.map(DrawnRole.role) ?? .unknown
    values.vote = shown.votedFor
    values.term = shown.currentTerm.value ?? (values.leads ? steps[place].state.globalTerm : nil)
    values.log = steps[place].log(of: server)
    values.commit = shown.commitIndex.value
    values.members = shown.configuration.value
    if values.role == .role(.candidate) || values.leads { values.counted = own.volatile?.votesGranted.value }
    return values
  }

  private func code(at place: Int) -> String? {
    guard !steps[place].state.followsGap, let action = words.action(of: steps[place].state) else {
      return nil
    }
    return ([VisibleText.escaped(action.name)] + steps[place].definition.asList).joined(separator: ", ")
  }

  /// Adds a row for each leaf that the last beat changes and no server's row shows; without servers, also those of the others.
  private mutating func addVariables() {
    let changed = beats.all.reversed().map { beat in
      words.tellingDifferences(of: steps[beat.place].state).filter { !isRaft || $0.part == nil }
    }
    let wanted =
      isRaft
      ? Array(changed[0].prefix(2)) : changed[0].prefix(2) + changed.compactMap(\.first) + changed.joined()
    var seen: Set<[String]> = []
    let leaves = wanted.filter { seen.insert($0.path).inserted }.prefix(Self.variableMaximum)
    beats.variables = leaves.compactMap { leaf in
      words.changes([leaf], valueMaximum: 60).first.map {
        ($0.path, beats.all.map { cell(of: leaf, at: $0.place) })
      }
    }
  }

  /// A leaf's value at a place, or what a collection gains or loses there; nil if the differences do not show it.
  private func cell(of leaf: StateDifference, at place: Int) -> (text: String, isNew: Bool)? {
    let own = steps[place].state.differences.filter { $0.path == leaf.path }
    guard leaf.kind == .value, own.allSatisfy({ $0.kind == .value }) else {
      return words.changes(own, valueMaximum: 60).first.map { ($0.change, true) }
    }
    if let value = own.last?.new { return (VisibleText.escaped(StateDifference.shown(value)), true) }
    // The next step that touches the leaf, or something around or within it, says what it replaces.
    let next = steps[(place + 1)...].lazy.compactMap { step in
      step.state.differences.first { $0.path.starts(with: leaf.path) || leaf.path.starts(with: $0.path) }
    }.first
    let earlier = steps[...place].reversed().lazy.compactMap { step in
      step.state.differences.last { $0.path.starts(with: leaf.path) || leaf.path.starts(with: $0.path) }
    }.first
    func isExact(_ difference: StateDifference?) -> Bool {
      difference?.path == leaf.path && difference?.kind == .value
    }
    let value = isExact(earlier) ? earlier?.new : isExact(next) ? next?.old : nil
    return value.map { (VisibleText.escaped(StateDifference.shown($0)), false) }
  }
}
