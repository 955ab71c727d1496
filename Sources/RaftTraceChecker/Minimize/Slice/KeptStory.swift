import TraceFormat

/// A story that an excerpt must still tell, with the same fault and the same messages as its inputs.
struct KeptStory {
  /// What makes two stories the same.
  private struct Cause: Equatable {
    /// A loss of state in a server's log is marked too, although it is no `Fault`.
    let markedLines: Set<SourcePosition>
    let blame: Story.Blame
    let rule: Rule?
    /// An excerpt with other values could state a count that is false of the original.
    let values: Values?
    let brokenRule: Rule?
    let comparedValues: [ReplayValue?]
    let follower: ServerID?
    let property: PropertyKind?
    let inputs: [SourcePosition]
  }

  @Indirect private(set) var story: ViolationStory
  /// The messages that reached the faulty server.
  let inputs: [StepSupports.Line]
  private let cause: Cause
  /// Nil for the story that `check` tells.
  private let target: ViolationTarget?

  init?(of target: ViolationTarget?, _ trace: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) {
    guard let story = trace.story(of: target, in: report, symbols) else { return nil }
    self.init(story, of: target, trace)
  }

  init(_ story: ViolationStory, of target: ViolationTarget?, _ trace: RecordedTrace) {
    let found = StepInputs(of: story, among: trace.lines.lazy.map(\.event))
    self.story = story
    self.target = target
    inputs = found.map { found in found.places.map { found.events[$0].line } } ?? []
    cause = Cause(
      markedLines: Set(story.told.steps.filter { $0.part == .wrongStep }.map(\.position)),
      blame: story.told.blame, rule: story.fault?.rule,
      values: (story.fault?.values ?? story.sharedBlame?.values)?.withoutFirstLoss,
      brokenRule: story.subject.rule, comparedValues: [story.subject.expected, story.subject.found],
      follower: story.subject.follower, property: story.subject.property,
      inputs: inputs.map(\.position))
  }

  /// The lines of the story up to the end of its proof.
  var lines: [StepSupports.Line] {
    story.told.steps.filter { story.explanation.contains($0.position) }.flatMap(\.facts).map {
      StepSupports.Line($0.server, at: $0.position)
    }
  }

  /// Those of them for which no summary can stand: the wrong step, the decisions that clash, and the proof of a broken rule.
  var decisiveLines: [StepSupports.Line] {
    guard case .wrongStep = story.cause else { return lines }
    let isAboutHarm = story.subject.property?.isSymptom == true
    let steps = story.told.steps.filter { story.explanation.contains($0.position) }
    let facts = steps.flatMap { step in
      step.facts.filter { step.part != .origin || (isAboutHarm ? $0.isDecision : $0.isPremise) }
    }
    return facts.map { StepSupports.Line($0.server, at: $0.position) }
  }

  /// Whether the wrong step is one that the other servers' states show to lack a quorum.
  var countsServers: Bool {
    [.leaderHasVotes, .commitNeedsQuorum].contains((story.traced ?? story.sharedBlame)?.values.rule)
  }

  /// The story of an excerpt; nil unless it has the same cause.
  func retold(by excerpt: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) -> ViolationStory? {
    KeptStory(of: target, excerpt, report, symbols).flatMap { $0.cause == cause ? $0.story : nil }
  }
}

extension Values {
  /// The fault without the first entry that a log has lost, because a summary lists only the end of a long log.
  fileprivate var withoutFirstLoss: Values {
    switch self {
    case .forgetsEntry: .forgetsEntry(.zero)
    case .removesEntry(_, let leader): .removesEntry(.zero, leader: leader)
    default: self
    }
  }
}

extension TraceEvent {
  var line: StepSupports.Line { StepSupports.Line(server, at: position) }
}

extension ViolationStory.Step {
  fileprivate var isPremise: Bool {
    if case .configurationIs? = statement { false } else { part != .context }
  }

  fileprivate var isDecision: Bool {
    switch statement {
    case .committed?, .commitIs?, .applied?, .truncated?: true
    case .becameLeader?, .leads?, .voted?: part != .context
    default: false
    }
  }
}
