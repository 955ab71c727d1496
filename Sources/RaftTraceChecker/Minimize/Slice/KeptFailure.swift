import TraceFormat

/// What a result must still show: a violation with its fault, the chain from that fault, and the damage.
///
/// `KeptStory` compares the faults. A fault has only the damage that is known to depend on it, but an excerpt keeps the run's first
/// damage even if no chain leads there.
struct KeptFailure {
  let target: ViolationTarget
  /// Nil if no damage is kept besides the target.
  let damage: ViolationTarget?
  let group: GroupID
  /// The stories whose cause must stay: that of the target, and that of `check` if it leads to the target.
  private let stories: [KeptStory]
  /// The fault of the last of them, if it must still lead to its damage.
  private let chainedFault: Fault?
  /// The proofs of the damage.
  private let damageStories: [KeptStory]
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
    let leading = isLeading ? nil : trace.leadingStory(thatExplains: own.story, in: report, symbols)
    stories = [own] + leading.map { KeptStory($0, of: nil, trace) }.asList

    let fault = (leading ?? own.story).fault
    let keepsChain = fault?.damage.map { keepsDamage || ViolationTarget($0) == target } ?? false
    chainedFault = keepsChain ? fault : nil
    let gravest = keepsDamage ? own.story.firstDamage(in: report) : nil
    damage = gravest.flatMap(ViolationTarget.init)
    let told = [own.story.subject, gravest]
    let endOfChain = chainedFault?.damage.flatMap {
      told.contains($0) ? nil : $0
    }
    damageStories = (gravest.asList + endOfChain.asList).compactMap { ViolationStory(report, nil, about: $0) }
      .map { KeptStory($0, of: nil, trace) }
    keptRules = KeptRules(report)
    questionableLines = report.questionableLines
  }

  /// The lines that reports and pictures show.
  var storyLines: [StepSupports.Line] { allStories.flatMap(\.lines) + chain }

  var decisiveLines: [StepSupports.Line] { allStories.flatMap(\.decisiveLines) + chain }

  /// The lines of the chain that show an entry's place in a log; a received request does so only with its reply.
  var acceptingLines: [StepSupports.Line] {
    let links = chainedFault?.chain.filter { if case .entryFollows = $0.statement { true } else { false } }
    return links?.map { StepSupports.Line($0.server, at: $0.position) } ?? []
  }

  var countsServers: Bool { stories.contains(where: \.countsServers) }

  var wrongLines: [StepSupports.Line] {
    stories.flatMap(\.story.steps).filter { $0.part == .cause }.map {
      StepSupports.Line($0.server, at: $0.position)
    }
  }

  /// The messages that caused the wrong steps, and the creation of the entries in dispute.
  func origins(_ supports: StepSupports) -> [StepSupports.Line] {
    allStories.flatMap { kept -> [StepSupports.Line] in
      let violation = kept.story.subject
      guard violation.isSymptom, let index = violation.index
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
    let retold = stories.compactMap { $0.retold(by: excerpt, report, symbols) }
    guard retold.count == stories.count else { return false }
    guard let endOfChain = chainedFault?.damage else { return true }
    return retold.last?.fault?.damage?.property == endOfChain.property
  }

  private var allStories: [KeptStory] { stories + damageStories }

  private var chain: [StepSupports.Line] {
    chainedFault?.chain.map { StepSupports.Line($0.server, at: $0.position) } ?? []
  }
}
