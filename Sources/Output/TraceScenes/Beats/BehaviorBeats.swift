import RaftTraceChecker
import TraceFormat
import TraceWording

/// Makes beats of the story of a model checker's behavior; a "place" is an index into its steps.
///
/// The report chooses and ranks the steps, and a diagram must blame no other step than the report does. `BehaviorValues` reads the
/// servers' values, `VariableRows` adds the variables that are no part of Raft, and `LastStepArgument` explains a behavior without a
/// wrong step. `BehaviorPictureTests` and `StoryboardTruthTests` test the result.
struct BehaviorBeats {
  /// The violation that a wrong step leads to in a later state.
  private struct Damage {
    let place: Int
    let violation: Finding
  }

  private(set) var beats = Scene()
  private let behavior: BehaviorValues
  private let words: BehaviorSentences
  private let sentences: Sentences
  /// The place of each state, by its number.
  private let places: [Int: Int]

  private var steps: [DrawnStep] { behavior.steps }

  /// - Parameter account: nil if the report is about another behavior.
  init(
    _ steps: [DrawnStep], servers: [ServerID], account: BehaviorAccount?, _ words: BehaviorSentences,
    _ sentences: Sentences
  ) {
    self.words = words
    self.sentences = sentences
    behavior = BehaviorValues(steps, servers: servers, words)
    places = Dictionary(zip(steps.map(\.state.number), 0...)) { first, _ in first }
    beats.servers = behavior.servers
    beats.blame = account?.told.blame ?? .nobody
    beats.areStates = true
    beats.sources = sources

    let ranked = rankedPlaces(of: account)
    beats.all = beats(at: ranked)
    if let account, let wrong = account.wrongStep, let place = places[words.behavior.state(of: wrong)] {
      explain(wrong, at: place)
      if let damage = damage(in: account, after: place) { explain(damage) }
      if !behavior.isRaft { addVariables() }
    } else {
      explainLastStep(ranked: ranked)
      addVariables()
    }
  }

  private var sources: [String] {
    let checker = words.behavior.checker.map { VisibleText.escaped($0) } ?? "the model checker"
    let last = steps[behavior.lastPlace].state
    let location = LinePlaces(sentences.symbols).location(last.position, isNamed: true)
    return [
      "The numbers are those of \(checker)'s states.",
      "State \(last.number), the last, is at \(location).",
    ]
  }

  // MARK: - The beats

  /// The most important step first; without a report, the latest.
  private func rankedPlaces(of account: BehaviorAccount?) -> [Int] {
    guard let account else { return steps.indices.reversed() }
    return account.rankedSteps.compactMap { places[$0] }
  }

  private func beats(at ranked: [Int]) -> [Beat] {
    ranked.prefix(Beat.rowMaximum).sorted().map { place in
      beat(at: place, rank: ranked.firstIndex(of: place) ?? 0)
    }
  }

  private func beat(at place: Int, rank: Int) -> Beat {
    let step = steps[place]
    var beat = Beat(
      place: place, position: step.state.position, server: step.event.server,
      caption: step.action ?? "State \(step.state.number)")
    if behavior.isRaft, let effect = words.caption(of: step.state, actor: step.event.server) {
      beat.caption = effect
      beat.detail = step.action
    }
    beat.arrow = mainMessage(at: place).flatMap(Beat.Arrow.init)
    beat.number = step.state.number
    beat.rank = rank
    beat.values = behavior.values(at: place)
    if place > 0 { beat.valuesBefore = behavior.values(at: place - 1) }
    return beat
  }

  /// The one message of a step that gets an arrow: a granted vote, or else the message that the caption is about.
  private func mainMessage(at place: Int) -> Message? {
    let messages = steps[place].messages
    // A step that changes nothing of its server is captioned by what it sends.
    let isSending = behavior.keepsValuesOfActor(at: place)
    let vote = messages.first { $0.kind.grantsVote }
    let captioned = messages.first { isSending ? $0.departingMessage != nil : $0.arrivingMessage != nil }
    return (vote ?? captioned ?? messages.first)?.kind.message
  }

  private mutating func addVariables() {
    beats.variables = VariableRows(behavior, at: beats.all.map(\.place), words).all
  }

  // MARK: - The argument

  private mutating func explain(_ wrong: Finding, at place: Int) {
    beats.argument = StoryArgument(wrong, words, sentences)
    beats.argument.code = steps[place].code(words)
    beats.argument.addRivalEntries(in: behavior.values(at: place), of: wrong.lastLine.server)
    for i in beats.all.indices where beats.all[i].place == place {
      beats.all[i].part = .wrongStep
    }
  }

  /// Without a wrong step, the argument is what the last step changes.
  private mutating func explainLastStep(ranked: [Int]) {
    beats.argument = LastStepArgument(behavior, ranked: ranked, words).argument
    guard words.behavior.failure != nil, words.behavior.ending == .finite else { return }
    beats.all[beats.all.count - 1].part = .wrongStep
    beats.argument.reason = words.failureClause
  }

  // MARK: - The damage

  /// Nil unless a property fails later than the wrong step.
  private func damage(in account: BehaviorAccount, after wrongPlace: Int) -> Damage? {
    guard let outcome = account.outcome, let place = places[outcome.state] else { return nil }
    return place > wrongPlace ? Damage(place: place, violation: outcome.violation) : nil
  }

  /// Reads `beats.argument`, so the wrong step must be explained first.
  private mutating func explain(_ damage: Damage) {
    let property = damage.violation.name
    let captions = BeatCaptions(argument: beats.argument, sentences: sentences)
    let harm = captions.harm(damage.violation)
    for i in beats.all.indices where beats.all[i].place == damage.place {
      beats.all[i].part = .damage
      beats.all[i].detail = "\(property) fails"
      beats.all[i].harm = harm
    }
    let loss = overwrittenIndex(in: damage).map { "committed entry \($0) is overwritten" }
    let clause = loss ?? harm ?? sentences.explanation(of: damage.violation).headline
    beats.damage = "In state \(steps[damage.place].state.number), \(clause) (\(property))."
  }

  /// The committed entry that the violation cites, if the step of the damage itself replaces it.
  private func overwrittenIndex(in damage: Damage) -> LogIndex? {
    let cited = damage.violation.witnesses.compactMap(\.statement.logIndex)
    guard let overwrite = behavior.changes.overwrite(after: damage.place - 1, at: cited) else { return nil }
    return overwrite.change.place == damage.place ? overwrite.index : nil
  }
}

extension DrawnStep {
  /// The action's name and the place of its definition; nil if states are missing before the step.
  func code(_ words: BehaviorSentences) -> String? {
    guard !state.followsGap, let action = words.action(of: state) else { return nil }
    return ([VisibleText.escaped(action.name)] + definition.asList).joined(separator: ", ")
  }
}
