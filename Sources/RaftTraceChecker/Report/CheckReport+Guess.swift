extension CheckReport {
  /// What the results of checking guessed events count for.
  package enum Guess: Sendable {
    /// They hold only if the lines mean what they seem to say, so the verdict is inconclusive.
    case unconfirmed
    /// The user accepts them as a verdict.
    case trusted
  }

  /// Why a guess decides nothing, as a clause.
  package static let guessReason = "a guess from the log's wording"

  /// Whether the results hold only if a guess is right.
  package var isConditional: Bool { guess == .unconfirmed }

  /// Whether something is violated if a guess is right.
  package var suspectsViolation: Bool { isConditional && Verdict(properties, conformance) == .violates }

  /// Whether there is a violation to explain, be it proven or suspected.
  package var findsViolation: Bool { verdict == .violates || suspectsViolation }

  /// The report without the results that hold only if a guess is right, for a format that cannot state a condition.
  package var unconditional: CheckReport {
    guard isConditional else { return self }
    var report = self
    report.properties = properties.map { PropertyResult(guessed: $0.kind) }
    report.violations = []
    report.conformance?.refutations = []
    report.conformance?.settleStatus()
    report.conformance?.status = .inconclusive
    return report
  }
}

extension PropertyResult {
  /// A property that a guess leaves undecided.
  init(guessed kind: PropertyKind) {
    self.init(kind, lacking: "anything for certain")
    gaveUp = CheckReport.guessReason
  }
}
