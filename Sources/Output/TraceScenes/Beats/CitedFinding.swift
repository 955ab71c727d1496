import RaftTraceChecker
import TraceFormat
import TraceWording

/// The story of a trace of events, with the report's words for it.
struct CitedFinding: Sendable {
  struct Line: Sendable {
    let step: Story.Step
    let server: ServerID
    /// Nil for an operator's action or a loss of state.
    let statement: Statement?
    let sentence: String
    let isCause: Bool

    var position: SourcePosition { step.position }
  }

  let story: Story
  private(set) var argument: StoryArgument
  /// Nil for a step that no rule explains.
  private(set) var violation: Finding?
  /// In the report's order.
  let lines: [Line]

  var group: GroupID { story.group }

  /// Nil if the report blames no step, and for a history of clients, who have no state.
  init?(_ result: CheckResult, _ report: Headline, _ words: StatisticsSentences) {
    guard let story = report.story?.told,
      !story.steps.flatMap(\.facts).contains(where: { result.symbols.areClients($0.server) })
    else { return nil }
    let violation = result.diagnosis.story
    let subject = violation?.subject
    if let refutation = subject?.isRefutation == true ? subject : report.story?.blamed {
      self.init(story, StoryArgument(refutation, words.sentences), words)
    } else if let property = subject {
      self.init(story, StoryArgument(property, words.sentences), words)
      self.violation = property
      if let traced = violation?.traced, violation?.isTracedBack == true {
        if traced.violation != nil {
          argument = StoryArgument(traced, words.sentences)
          argument.isTraced = true
        }
        argument.take(traced, words.sentences)
        if !argument.isTraced, let reason = argument.reason {
          argument.replaceComparison(by: reason, rule: report.story?.rule)
        }
      } else if let cause = report.story?.cause {
        argument.reason = cause.text.firstSentence
      }
    } else {
      return nil
    }
  }

  private init(_ story: Story, _ argument: StoryArgument, _ words: StatisticsSentences) {
    self.story = story
    self.argument = argument
    lines = story.steps.flatMap { step in
      step.facts.map { fact in
        Line(
          step: step, server: words.sentences.symbols.canonical(fact.server), statement: fact.statement,
          sentence: words.sentence(fact), isCause: fact.part == .cause)
      }
    }
  }
}

extension Story.Blame {
  /// What the marked step is.
  var noun: String {
    switch self {
    case .wrong: "the wrong step"
    case .probablyWrong: "probably the wrong step"
    case .cause: "the cause"
    case .probableCause: "probably the cause"
    case .deviation: "the deviation"
    case .nobody: "the violation"
    }
  }

  /// The beginning of the marked step's caption.
  var label: String {
    switch self {
    case .wrong: "Wrong:"
    case .probablyWrong: "Probably wrong:"
    case .cause: "Cause:"
    case .probableCause: "Probable cause:"
    case .deviation: "Deviation:"
    case .nobody: "Violation:"
    }
  }
}

extension StoryArgument {
  /// The comparison of a violation may be about a server that broke no rule, so the wrong step's reason takes its place.
  fileprivate mutating func replaceComparison(by reason: String, rule: String?) {
    details = sides.prefix(1).filter { $0.value?.index != nil }
    sides = []
    conclusion = reason.withoutFullStop + "."
    self.rule = rule
    property = nil
  }
}
