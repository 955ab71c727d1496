import TraceFormat

/// What a result must still show: a violation with its wrong step, and the damage.
struct KeptFailure {
  let target: ViolationTarget
  /// Nil if no damage is kept besides the target.
  let damage: ViolationTarget?
  let group: GroupID
  /// The stories whose cause must stay.
  private var stories: [KeptStory]
  /// The story of that damage, which may follow from a repetition of the wrong step.
  private let damageStory: KeptStory?
  private let keptRules: KeptRules
  private let questionableLines: Set<SourcePosition>

  /// Nil if the report does not show the target.
  init?(
    _ target: ViolationTarget, keepsDamage: Bool, of trace: RecordedTrace, _ report: CheckReport,
    _ symbols: TraceSymbols
  ) {
    let isLeading = target.isLeading(in: report)
    guard target.isShown(by: report),
      let own = KeptStory(of: isLeading ? nil : target, trace, report, symbols)
    else { return nil }
    self.target = target
    group = own.story.group
    stories = [own]
    if !isLeading, trace.leadingStory(thatExplains: own.story, in: report, symbols) != nil {
      stories += KeptStory(of: nil, trace, report, symbols).asList
    }
    let subject = keepsDamage ? own.story.firstDamage(in: report) : nil
    damage = subject.flatMap(ViolationTarget.init(about:))
    damageStory = subject.flatMap { ViolationStory(report, nil, about: $0) }.map {
      KeptStory($0, of: nil, trace)
    }
    keptRules = KeptRules(report)
    questionableLines = report.questionableLines
  }

  /// The lines that reports and pictures show.
  var storyLines: [StepSupports.Line] { allStories.flatMap(\.lines) }

  var decisiveLines: [StepSupports.Line] { allStories.flatMap(\.decisiveLines) }

  var countsServers: Bool { stories.contains(where: \.countsServers) }

  var wrongLines: [StepSupports.Line] {
    stories.flatMap(\.story.steps).filter { $0.part == .cause }.map {
      StepSupports.Line($0.server, at: $0.position)
    }
  }

  /// The messages that caused the wrong steps, and the creation of the entries in dispute.
  func origins(_ supports: StepSupports) -> [StepSupports.Line] {
    allStories.flatMap { kept -> [StepSupports.Line] in
      guard let violation = kept.story.subject.violation, violation.isSymptom,
        let index = violation.clash.index
      else { return kept.inputs }
      return kept.inputs
        + violation.witnesses.compactMap {
          supports.creation(ofEntryAt: index, seenAt: StepSupports.Line($0.server, at: $0.position))
        }
    }
  }

  /// Whether an excerpt has the same cause and damage, and accuses no step that the original does not.
  func isShown(by excerpt: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) -> Bool {
    guard target.isShown(by: report), damage?.isShown(by: report) ?? true else { return false }
    guard keptRules.areKept(in: report), questionableLines.isSuperset(of: report.accusedLines) else {
      return false
    }
    return stories.allSatisfy { $0.isTold(by: excerpt, report, symbols) }
  }

  private var allStories: [KeptStory] { stories + damageStory.asList }
}
