package import RaftTraceChecker
package import TraceFormat

/// A violation that either checking layer found, with the lines that prove it.
package enum ReportedViolation: Sendable {
  /// A property of the whole cluster is violated.
  case property(Violation)
  /// No step of Raft explains a line.
  case step(Refutation)

  /// All violations, in the report's order, except the non-conforming lines that a violated property already cites.
  package static func all(in report: CheckReport) -> [ReportedViolation] {
    report.ownRefutations.map { .step($0) } + report.violations.map { .property($0) }
  }

  /// The violation that a report is about.
  package static func leading(in report: CheckReport, _ diagnosis: Diagnosis) -> ReportedViolation? {
    switch diagnosis.story?.subject {
    case .violation(let violation): .property(violation)
    case .refutation(let refutation): .step(refutation)
    case nil: all(in: report).first
    }
  }

  package var group: GroupID {
    switch self {
    case .property(let violation): violation.group
    case .step(let refutation): refutation.group
    }
  }

  /// The property's name, or "Raft" for a non-conforming line.
  package var name: String {
    switch self {
    case .property(let violation): violation.kind.name
    case .step: ConformanceDescription.headlineName
    }
  }

  /// The argument of `explain` and `--only`.
  package var rule: String {
    switch self {
    case .property(let violation): violation.kind.name
    case .step: ConformanceDescription.name
    }
  }

  /// The lines of the proof, in reading order.
  package var witnesses: [Witness] {
    switch self {
    case .property(let violation): violation.witnesses
    case .step(let refutation): refutation.proof
    }
  }

  /// The line to look at first: the first wrong line, or else the line that completes the proof.
  package var position: SourcePosition? {
    switch self {
    case .property(let violation): violation.firstUnexplained ?? violation.witnesses.last?.position
    case .step(let refutation): refutation.position
    }
  }

  /// The fault in words, without a formula.
  package func headline(by sentences: Sentences) -> String {
    if case .step(let refutation) = self { sentences.fault(refutation) } else { sentence(by: sentences) }
  }

  /// The sentence that states the two contradicting facts, or why no step of Raft explains the line.
  package func sentence(by sentences: Sentences) -> String {
    switch self {
    case .property(let violation): sentences.title(of: violation)
    case .step(let refutation): sentences.sentence(refutation)
    }
  }
}

extension Refutation {
  /// The lines that lead to the refuted line, followed by that line.
  package var proof: [Witness] { causes + [Witness(position: position, server: server, statement: shown)] }
}

extension PropertyKind {
  /// Whether a violation means lost or conflicting entries, which the tree of entries shows best.
  package var isAboutBranches: Bool {
    [.logMatching, .leaderCompleteness, .stateMachineSafety, .committedNeverOverwritten].contains(self)
  }
}
