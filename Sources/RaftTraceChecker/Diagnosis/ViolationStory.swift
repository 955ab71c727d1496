public import TraceFormat

/// The violation that a report leads with, its cause, and the events that led to it.
public struct ViolationStory: Sendable {
  /// The finding that the story is about.
  public enum Subject: Sendable {
    case violation(Violation)
    /// An event that no step of Raft explains; whatever else is violated usually follows from it.
    case refutation(Refutation)
  }

  /// Why it happened.
  public enum Cause: Sendable {
    /// Servers lost persistent state in a restart, or an operator bypassed Raft.
    ///
    /// It is certain if the loss is itself a violation and the servers' own lines place it before the subject.
    case lostState([Finding], isCertain: Bool)
    /// These servers restarted at the decisive time, and their logs do not show what they recovered.
    case restarts([ServerID])
    /// A correct server would not have taken this step.
    case wrongStep(Witness)
    /// The trace proves the violation and does not show its cause.
    case unknown
  }

  /// One event of the story.
  public struct Step: Sendable {
    /// Why the event is in the story.
    public enum Part: String, Sendable {
      case cause
      case proof
      case context
    }

    /// What the line shows.
    public enum Content: Sendable {
      case statement(Statement)
      /// A start that is not the server's first.
      case restart(Recovered)
      /// An operator action, or a loss of state that no start shows.
      case finding(Finding)
    }

    public var position: SourcePosition
    public var server: ServerID
    public var content: Content
    public var part: Part
  }

  public let subject: Subject
  public let cause: Cause
  /// In the order of the lines of each log; timestamps interleave the logs, for display only.
  public let steps: [Step]
  /// The first violation of each other property that the same cause explains.
  public let consequences: [Violation]
  /// The first violation of each remaining property.
  public let others: [Violation]
  /// The later lines at which the consequences show, in order.
  package let damage: [(step: Step, clash: Clash)]

  public var group: GroupID {
    switch subject {
    case .violation(let violation): violation.group
    case .refutation(let refutation): refutation.group
    }
  }

  /// Nil if the report has no proof of a violation.
  init?(_ report: CheckReport, _ statistics: StatisticsReport?) {
    var seen: Set<PropertyKind> = []
    let search: CauseSearch
    var isConsequence: (Violation) -> Bool
    if let refutation = report.leadingRefutation {
      let wrong = refutation.witness
      search = CauseSearch(proof: refutation.causes + [wrong], in: refutation.group, report, statistics)
      (subject, cause) = (.refutation(refutation), .wrongStep(wrong))
      steps = search.steps(cause, withContext: false)
      let later = Set(report.consequences(of: refutation).map(\.violation))
      isConsequence = {
        later.contains($0) || $0.firstUnexplained == wrong.position
          || $0.witnesses.contains { $0.position == wrong.position }
      }
    } else if let violation = report.violations.first {
      search = CauseSearch(proof: violation.witnesses, in: violation.group, report, statistics)
      (subject, cause) = (.violation(violation), search.cause(of: violation))
      steps = search.steps(cause, withContext: true)
      seen = [violation.kind]
      let lines = Set(steps.map(\.position))
      isConsequence = { $0.witnesses.contains { lines.contains($0.position) } }
      if case .unknown = cause { isConsequence = { _ in false } }
    } else {
      return nil
    }
    consequences = report.violations.filter { isConsequence($0) && seen.insert($0.kind).inserted }
    damage = search.damage(of: consequences)
    others = report.violations.filter { seen.insert($0.kind).inserted }
  }
}
