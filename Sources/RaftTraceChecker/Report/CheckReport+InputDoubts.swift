package import TraceFormat

/// Withholds the verdicts that the input does not support.
extension CheckReport {
  /// Why a check that would have ended otherwise is inconclusive.
  package enum Reservation: Sendable {
    /// The rest conforms, but lines about elections were not read; `first` describes those of `file`.
    case unreadElectionLines(count: Int, file: String, first: UnreadElectionLines)
    /// A violation appeared that another order of the file's events might explain.
    case unknownOrder(file: String)
  }

  /// The properties whose violations compare what servers state, in whatever order they state it.
  private static let orderIndependent: Set<PropertyName> = [
    .electionSafety, .stateMachineSafety, .stateHashAgrees,
  ]

  /// Takes back the violations that depend on an unknown order, and a `conforms` that rests on unread lines.
  mutating func limit(by doubts: InputDoubts) {
    if !doubts.unorderedFiles.isEmpty { conformance?.deviations = [] }
    if let file = doubts.unorderedFiles.first, verdict == .violates {
      withdrawOrderDependentViolations()
      reservation = .unknownOrder(file: file)
    } else if let first = doubts.unread.min(by: { $0.file < $1.file }) {
      let count = doubts.unread.reduce(0) { $0 + $1.lines.count }
      reservation = .unreadElectionLines(count: count, file: first.file, first: first.lines)
    }
    decide()
  }

  /// Sets the verdict from the results of both layers.
  mutating func decide() {
    verdict = Verdict(properties, conformance)
    if verdict == .conforms, reservation != nil { verdict = .inconclusive }
  }

  private mutating func withdrawOrderDependentViolations() {
    violations.removeAll { !Self.orderIndependent.contains($0.property) }
    for i in properties.indices
    where properties[i].status == .violated && !Self.orderIndependent.contains(properties[i].name) {
      properties[i] = PropertyResult(
        name: properties[i].name, status: .notObservable, facts: 0, violationCount: 0,
        missing: ["the order of the events"])
    }
    conformance = nil
  }
}
