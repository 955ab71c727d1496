import TraceFormat

/// The cause to which a check traces the violation, and which fewer lines must still show.
struct KeptCause {
  private let target: ViolationTarget
  /// Nil if there is none to keep.
  private let cause: TracedCause?

  init(of target: ViolationTarget, in report: CheckReport) {
    self.target = target
    cause = target.violations(in: report).first.flatMap(report.tracedCause)
  }

  var lines: [Witness] { cause.map { $0.evidence + [$0.step] } ?? [] }

  func isShown(by report: CheckReport) -> Bool {
    cause == nil || KeptCause(of: target, in: report).cause == cause
  }
}

extension Minimization {
  /// Whether a subset of lines has some that only the cause needs.
  package var keepsCause: Bool { !KeptCause(of: target, in: report).lines.isEmpty }
}
