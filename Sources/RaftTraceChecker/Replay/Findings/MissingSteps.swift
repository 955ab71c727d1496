/// Reports the lines that need a step which has no line.
struct MissingSteps: StepReader {
  let step: ReplayedStep

  /// Rejects a line that only a step without a line could explain.
  ///
  /// It forgets what that step may have changed, so that one gap is reported once.
  func reject(
    _ shown: Statement, _ miss: Values, as gravity: Gravity = .ofRule, lacking missing: MissingStep,
    because causes: [Witness?]
  ) {
    reject(recorder.directFinding(shown, miss, as: gravity, because: causes), lacking: missing)
  }

  func reject(_ found: PendingRefutation, lacking missing: MissingStep) {
    if isComplete { return recorder.record(found) }
    var refutation = found.refutation
    refutation.missingStep = missing
    implied.allowForUnloggedTerm()
    implied.allowForUnloggedVote()
    let isWhole = dialect.coverage == .whole
    if isWhole { recorder.findings.hasRejectedWholeInput = true }
    // No line is missing at a deviation, so the role is still known and can expose a later violation.
    if isWhole, refutation.isDeviation { return recorder.record(PendingRefutation(refutation: refutation)) }

    implied.assume(nil)
    process.roleHistory.election = nil
    process.roleHistory.hasNeverLed = false
    guard recorder.findings.lastRejected != event.position else { return }
    recorder.findings.lastRejected = event.position
    if isWhole { return recorder.record(PendingRefutation(refutation: refutation, isDirect: true)) }
    recorder.findings.unexplained.add(refutation)
  }
}
