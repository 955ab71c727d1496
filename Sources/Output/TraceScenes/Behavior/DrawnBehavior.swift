package import RaftTraceChecker
import TraceFormat
import TraceWording

/// A model checker's behavior, which diagrams and the viewer draw in place of the events derived from it.
///
/// A "place" is an index into `steps`.
package struct DrawnBehavior: Sendable {
  package let group: GroupID
  /// Never empty.
  package let steps: [DrawnStep]
  /// In natural order.
  package let servers: [ServerID]
  /// Nil if the report is about another behavior of the input.
  @Indirect package private(set) var story: Story?
  /// The violation that the wrong step leads to.
  @Indirect private(set) var damage: Finding?
  package let source: CheckedBehavior
  /// The name that follows "Violates"; nil if Raft's rules hold.
  private(set) var violatedRule: String?
  package private(set) var headline: String
  /// Whether the headline is the model checker's result.
  private(set) var isTitledByFailure = false
  /// The report's sentences around its table of steps.
  package private(set) var explanation: [(label: String, text: String)] = []
  private(set) var heading: PictureHeading
  @Indirect private(set) var beats = Scene()
  /// The number of the state after the wrong step.
  private(set) var wrongState: Int?

  /// Fails unless the input holds the states of a model.
  ///
  /// - Parameter group: by default, that of the behavior that the report is about.
  package init?(_ result: CheckResult, group: GroupID? = nil) {
    guard !result.report.recording.behaviors.isEmpty,
      let account = BehaviorAccount(result.report, context: ReportContext(result))
    else { return nil }
    let isReported = group.mayEqual(account.group)
    self.init(
      group ?? account.group, account: isReported ? account : nil, result)
    guard isReported else { return }
    violatedRule = result.verdict == .violates ? account.name : nil
    headline = account.title ?? account.headline
    wrongState = account.wrongState
    isTitledByFailure = account.title != nil
    heading = PictureHeading(account, result.verdict)
    let opening = isTitledByFailure ? [account.assessment] + account.caveats : [account.opening]
    explanation = [("", opening.joined(separator: " "))] + account.findings + [("", account.ending)]
    explanation.removeAll { $0.text.isEmpty }
  }

  /// A group's behavior without the report's words; fails if it has no states.
  package init?(_ group: GroupID, _ result: CheckResult) { self.init(group, account: nil, result) }

  private init?(_ group: GroupID, account: BehaviorAccount?, _ result: CheckResult) {
    let symbols = result.symbols
    let wrong = account?.fault?.step
    guard let source = result.report.recording.behaviors[group] else { return nil }
    let sentences = Sentences(forDiagrams: symbols)
    var words = BehaviorSentences(source, sentences: sentences)
    words.detail = account?.words.detail ?? .values
    // The steps of a specification without servers are drawn on one lane.
    let lane = source.states.lazy.compactMap(\.servers.first).first?.id ?? symbols.server("model")
    self.group = group
    self.source = source
    story = account?.told
    damage = account?.fault?.damage
    headline = "the states of \(sentences.name(group))"
    heading = PictureHeading(title: headline.asSentenceStart)
    steps = source.states.map { state in
      let actor = wrong.flatMap { $0.position == state.position ? $0.server : nil }
      return DrawnStep(state, actor: actor, otherwise: lane, group: group, words, symbols)
    }
    servers = (source.states.flatMap { $0.servers.map(\.id) } + [lane]).uniqued.sorted {
      NaturalOrder.isBefore(sentences.name($0), sentences.name($1))
    }
    if steps.isEmpty { return nil }
    beats = BehaviorBeats(steps, servers: servers, account: account, words, sentences).beats
  }

  /// The invariant or action property that fails in the last state.
  var failedProperty: String? {
    guard let failure = source.failure, [.invariant, .actionProperty].contains(failure.kind) else {
      return nil
    }
    return failure.name.map { VisibleText.name($0) }
  }

  /// What each step violates, by the number of its state.
  var violations: [Int: [String]] {
    var names: [Int: [String]] = [:]
    if let damage { names[source.state(of: damage)] = [damage.name] }
    if let failedProperty { names[steps[steps.count - 1].state.number] = [failedProperty] }
    return names
  }

  /// The beats and the last step, each marked with the number of its state.
  var marks: [StoryMark] {
    let last = steps[steps.count - 1].state.number
    let violations = violations
    let told = Set(beats.all.map(\.number) + [last])
    return steps.filter { told.contains($0.state.number) }.map { step in
      let number = step.state.number
      let (part, word): (StoryMark.Part, String) =
        if number == wrongState {
          (.cause, "wrong step")
        } else if let name = violations[number]?.first {
          (.proof, "\(name) fails")
        } else {
          number == last ? (.warning, "last state") : (.context, "step")
        }
      return StoryMark(
        position: step.state.position, server: step.event.server, part: part, number: number, word: word,
        sentences: [step.sentence],
        // Beside the name of an invariant, the action's line would be taken for the invariant's.
        location: (part == .proof ? nil : step.definition) ?? "state \(number)")
    }
  }
}
