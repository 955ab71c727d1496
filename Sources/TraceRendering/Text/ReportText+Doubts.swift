import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Writes which lines were taken for those of a new process, and what it means if they are not.
  func writeAssumedStarts(to page: inout TextPage) {
    let places = context.inputs.flatMap { input in
      input.tally.assumedStarts.prefix(options.isDetailed ? .max : 2).map {
        TextSpan.location("\(VisibleText.name(input.file)):\($0)")
      }
    }
    writeDoubt(
      "the term or commit index was reset, but no restart was logged", at: places,
      "A restart was assumed. Without one, this is a violation. To remove the doubt, capture the process ID with {life} or set isComplete in the mapping.",
      to: &page)
  }

  /// Writes which lines seem to show a second vote, and why that is no violation yet.
  func writeSecondVotes(to page: inout TextPage) {
    let places = report.troubles.secondVotes.map(sentences.location).sorted(by: NaturalOrder.isBefore)
    writeDoubt(
      "a server may have voted twice in one term", at: places.map { .location($0) },
      "This violates OneVotePerTerm, unless a later vote request is missing from the log.", to: &page)
  }

  private func writeDoubt(
    _ title: String, at places: [TextSpan], _ consequence: String, to page: inout TextPage
  ) {
    guard !places.isEmpty else { return }
    page.flow([TextSpan("Warning", .undecided), TextSpan("– \(title)")], hanging: 4)
    page.flow(places, indent: 2, hanging: 4)
    page.flow([TextSpan(consequence)], indent: 2, hanging: 4)
    page.blank()
  }
}
