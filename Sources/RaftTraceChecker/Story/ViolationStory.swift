import LoggedErrors
package import TraceHistory
package import TraceStatistics

/// The violation that a report leads with, its cause, and the events that led to it.
public struct ViolationStory: Sendable {

  /// Why it happened.
  package enum Cause: Sendable {
    /// Servers lost persistent state in a restart, or an operator bypassed Raft.
    ///
    /// It is certain if the loss is itself a violation and the servers' own lines place it before the subject.
    case lostState([any Fact], isCertain: Bool)
    /// A correct server would not have taken this step.
    case wrongStep(Witness)
    /// The trace proves the violation and does not show its cause.
    case unknown
  }

  /// One event of the story.
  package struct Step: Sendable {
    /// Why the event is in the story.
    package enum Part: String, Sendable {
      case cause
      case proof
      case context
    }

    /// What the line shows.
    package enum Content: Sendable {
      case statement(Statement)
      /// A start that is not the server's first.
      case restart(Recovered)
      /// An operator action, or a loss of state that no start shows.
      case fact(any Fact)
    }

    package var position: SourcePosition
    package var server: ServerID
    package var content: Content
    package var part: Part
  }

  /// The finding that the story is about; after a refutation, whatever else is violated usually follows from it.
  package let subject: Finding
  package let cause: Cause
  /// In the order of the lines of each log; timestamps interleave the logs, for display only.
  package let steps: [Step]
  /// The first violation of each other property that the same cause explains.
  public let consequences: [Finding]
  /// The first violation of each remaining property.
  public let others: [Finding]
  /// The later lines at which the consequences show, in order.
  package let damage: [Consequence]
  /// Nil unless one step is to blame.
  package let fault: Fault?
  /// A commit without a quorum, for which the run does not say whether to blame the leader or a follower.
  package let sharedBlame: Finding?
  /// Why the wrong step is to blame, if the six rules found it.
  package let traced: Finding?
  /// These steps, with the origins of their facts and the damage, as every output shows them.
  package let told: Story
  /// The lines of that story without the later damage.
  package let explanation: Set<SourcePosition>

  /// The line at which a later violation shows.
  package struct Consequence: Sendable {
    let step: Step
    package let violation: Finding
  }

  /// The subject, if the story is about an earlier step that has led to it.
  package var harm: Finding? {
    sharedBlame != nil || fault?.damage == subject ? subject : nil
  }

  /// Whether the subject is only a consequence of the step that the six rules have found.
  package var isTracedBack: Bool { Self.isTracedBack(traced, from: subject) }

  private static func isTracedBack(_ step: Finding?, from subject: Finding) -> Bool {
    guard let step, !subject.isRefutation else { return false }
    return !step.amounts(to: subject)
  }

  /// The step that is to blame, which may be a restart that loses state.
  package var wrongStep: Witness? {
    if case .wrongStep(let step) = cause { return step }
    guard let restart = steps.first(where: { $0.part == .cause }), let statement = restart.statement else {
      return nil
    }
    return Witness(position: restart.position, server: restart.server, statement: statement)
  }

  public var group: GroupID { subject.group }

  /// Nil if the report has no proof of a violation.
  ///
  /// - Parameter other: a finding other than the one that the report leads with.
  package init?(_ report: CheckReport, _ statistics: StatisticsReport?, about other: Finding? = nil) {
    guard let subject = other ?? report.leadingRefutation ?? report.violations.first else { return nil }
    let search = CitedHistory(proof: subject.witnesses, in: subject.group, report, statistics)
    var seen = Set([subject.property])
    var isConsequence: (Finding) -> Bool
    if subject.isRefutation {
      let wrong = subject.step
      cause = .wrongStep(wrong)
      traced = report.faultyStep(at: wrong.position, in: subject.group)
      fault = Fault(subject, in: report)
      sharedBlame = nil
      steps = search.steps(cause, withContext: false)
      let later = Set(report.consequences(of: subject).map(\.violation))
      isConsequence = {
        later.contains($0) || $0.firstUnexplained == wrong.position
          || $0.witnesses.contains { $0.position == wrong.position }
      }
    } else {
      let found = report.tracedCause(of: subject)
      sharedBlame = found?.circumstances.mayBeMisled == true ? found : nil
      cause = sharedBlame == nil ? search.cause(of: subject, traced: found) : .unknown
      let blamesStep = if case .wrongStep = cause { true } else { false }
      traced = blamesStep ? found : nil
      fault = blamesStep ? Fault(behind: subject, traced: found, in: report) : nil
      let evidence = traced?.evidence ?? sharedBlame.map { [$0.step] + $0.evidence } ?? []
      steps = search.steps(cause, evidence: evidence, withContext: true)
      let lines = Set(steps.map(\.position))
      let ofGroup = report.violations.filter { $0.group == subject.group }
      let later = traced == nil ? [] : search.damage(of: ofGroup).map(\.violation)
      isConsequence = { later.contains($0) || $0.witnesses.contains { lines.contains($0.position) } }
      if case .unknown = cause { isConsequence = { _ in false } }
    }
    self.subject = subject
    // Of several violations of one property, the fault's own damage is the one to tell.
    let candidates = (fault?.damage).asList + report.violations.filter(isConsequence)
    let told = candidates.filter { seen.insert($0.property).inserted }
    consequences = report.violations.filter(told.contains).uniqued
    damage = search.damage(of: consequences)
    others = report.violations.filter { seen.insert($0.property).inserted }
    var builder = StoryBuilder(
      subject, lines: steps, traced: Self.isTracedBack(traced, from: subject) ? traced : nil, report,
      search.order)
    explanation = builder.linesUpToEnd
    builder.add(damage: damage)
    builder.add(chain: fault?.chain ?? [])
    builder.addRivalLeaders(in: consequences)
    let blame = Self.blame(cause, traced, subject)
    self.told = builder.story(blame: report.isConditional && blame == .wrong ? .probablyWrong : blame)
  }

  private static func blame(_ cause: Cause, _ traced: Finding?, _ subject: Finding) -> Story.Blame {
    switch cause {
    case .wrongStep(let step):
      // Of a step that violates a property by itself, only the explanation is a guess.
      let isProven =
        !subject.isRefutation && Damage(subject.property) == nil && subject.firstUnexplained == step.position
      return traced?.isCertain == false && !isProven ? .probablyWrong : .wrong
    case .lostState(_, isCertain: true): return .cause
    case .lostState: return .probableCause
    case .unknown: return .nobody
    }
  }
}
