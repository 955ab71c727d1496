import RaftTraceChecker
import TraceFormat

/// The wrong step that a report is about, with the lines that it cites.
struct CitedFinding: Sendable {
  struct Line: Sendable {
    var position: SourcePosition
    var server: ServerID
    /// Nil for an operator's action or a loss of state.
    var statement: Statement?
    var sentence: String
    var isCause = false
    /// Whether the finding is proven without the line.
    var isContext = false
  }

  private(set) var argument: Argument
  let group: GroupID
  /// In the report's order.
  private(set) var lines: [Line]
  /// The line that completes the proof.
  let end: SourcePosition?
  /// The message on which the server acted.
  private(set) var trigger: SourcePosition?
  /// What the step is in the argument.
  private(set) var verdict = "the wrong step"
  /// The later lines at which properties are violated.
  private(set) var damage: [(line: Line, clash: Clash)] = []

  /// Nil if the report blames no step, and for a history of clients, who have no state.
  init?(_ result: CheckResult, _ report: Headline, _ words: StatisticsSentences) {
    guard let story = result.diagnosis.story else {
      guard let blamed = report.story?.blamed else { return nil }
      self.init(blamed, words.sentences)
      verdict = report.story?.cause == nil ? "the deviation" : "probably the wrong step"
      return
    }
    guard !story.steps.contains(where: { result.symbols.areClients($0.server) }) else { return nil }
    switch story.subject {
    case .refutation(let refutation): self.init(refutation, words.sentences)
    case .violation(let violation): self.init(violation, story, words.sentences)
    }
    lines = story.steps.map { Line($0, words) }
    damage = story.damage.map { (Line($0.step, words), $0.clash) }
  }

  private init(_ refutation: Refutation, _ sentences: Sentences) {
    (argument, group) = (Argument(refutation, sentences), refutation.group)
    (end, trigger) = (refutation.position, refutation.trigger?.position)
    lines = refutation.proof.map {
      Line(
        position: $0.position, server: $0.server, statement: $0.statement,
        sentence: sentences.sentence($0.statement, of: $0.server),
        isCause: $0.position == refutation.position)
    }
  }

  private init(_ violation: Violation, _ story: ViolationStory, _ sentences: Sentences) {
    (argument, group, lines) = (Argument(violation, sentences), violation.group, [])
    end = story.steps.last { step in violation.witnesses.contains { $0.position == step.position } }?.position
    verdict =
      switch story.cause {
      case .wrongStep: verdict
      case .lostState(_, isCertain: true): "the cause"
      case .lostState, .restarts: "probably the cause"
      case .unknown: "the violation"
      }
  }
}

extension CitedFinding.Line {
  fileprivate init(_ step: ViolationStory.Step, _ words: StatisticsSentences) {
    self.init(
      position: step.position, server: words.sentences.symbols.canonical(step.server),
      sentence: words.sentence(step),
      isCause: step.part == .cause, isContext: step.part == .context)
    switch step.content {
    case .statement(let own): statement = own
    case .restart(let recovered): statement = .started(recovered)
    case .finding: break
    }
  }
}
