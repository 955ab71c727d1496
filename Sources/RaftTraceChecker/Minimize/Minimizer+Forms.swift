import RaftExploration
import TraceFormat

extension Minimizer {
  /// Minimizes only the group that shows the violation; nil if the trace has no other group.
  ///
  /// Groups share nothing, so what is true of one is true without the others.
  func withinGroup(
    _ report: CheckReport, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    guard let first = trace.lines.first?.event.group,
      trace.lines.contains(where: { $0.event.group != first }), let end = lastLine(report)
    else { return nil }
    let group = trace.lines[end].event.group
    // A server has one name in all groups, so a line that names it belongs to each.
    var part = trace.part(
      trace.lines.indices.filter { place in
        if case .serverNamed = trace.lines[place].event.kind { return true }
        return trace.lines[place].event.group == group
      })
    for place in part.lines.indices { part.lines[place].event.group = group }
    let partReport = part.check(symbols: symbols)
    guard target.isShown(by: partReport) else { return nil }
    return minimized(part, partReport, progress)
  }

  /// Minimizes the lines in causal order; nil if they are already in it or the messages do not determine one.
  ///
  /// Each server's lines keep their order, so what holds for the reordered trace holds for the original.
  func inOrder(_ progress: @escaping (MinimizationProgress) -> Bool) -> Minimization? {
    guard let ordered = trace.inOrderOfMessages() else { return nil }
    let report = ordered.check(symbols: symbols)
    return target.isShown(by: report) ? minimized(ordered, report, progress) : nil
  }

  /// The minimization of another form of the trace.
  private func minimized(
    _ form: RecordedTrace, _ report: CheckReport, _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> Minimization? {
    var minimizer = Minimizer(form, symbols: symbols, target: target, report: report)
    minimizer.approach = approach
    minimizer.knowsMutations = knowsMutations
    minimizer.keepsDamage = keepsDamage
    minimizer.writesSummaries = writesSummaries
    guard var minimization = minimizer.searchLines(report, progress) else { return nil }
    minimization.before = TraceSize(of: trace, symbols, steps: minimization.before.steps)
    if case .untouched = minimization.method { minimization.method = .evidence }
    return minimization
  }
}
