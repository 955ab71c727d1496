import RaftTraceChecker
import TraceFormat

/// What the short report of a test says about its input.
extension InputAccount {
  /// The doubts, the assumptions, and what was not understood or not checked.
  ///
  /// They do not suggest `--every-step`, because the report's one command does.
  package var shortQualifications: [String] {
    let routine = Set(routineRemarks)
    let advice = (promise.asList + [EveryStep.condition]).map { " " + EveryStep.advice($0) }
    return qualifications.filter { !routine.contains($0) }.map { remark in
      advice.reduce(remark) { $0.replacing($1, with: "") }
    }
  }

  /// An all-clear needs its evidence; a marked step has its own.
  package var shortCoverage: String? {
    let marksStep = report.findsViolation || report.suspicion != nil
    let isPartial = report.isRestricted || report.properties.contains { $0.gaveUp != nil }
    return marksStep && !isPartial ? nil : coverage
  }

  /// The condition under which `--every-step` would decide more; nil if it would not.
  package var promise: String? {
    guard !report.findsViolation else { return nil }
    let everyStep = EveryStep(report.recording)
    if let reservation = report.reservation { return everyStep.condition(lifting: reservation) }
    let suspicion = report.decisiveDoubt ?? doubts.first
    if let condition = suspicion.flatMap({ everyStep.condition(deciding: $0) }) { return condition }
    // The next command of a report with another finding explains that finding.
    guard diagnosis.notableWarnings.isEmpty, report.deviations.isEmpty else { return nil }
    return unusedEvidence.lazy.compactMap { everyStep.condition(using: $0.reason) }.first
  }

  /// The remarks that only say how the lines were read.
  private var routineRemarks: [String] {
    let samples = stepSamples.filter { $0.hasPrefix(Self.checkedSampleOpening) }
    return namedFields.asList + samples + [Self.sentinelRemark, Self.compactionRemark]
  }
}
