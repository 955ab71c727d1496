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
      "term or commit index begin anew, and no line tells of a start", at: places,
      "That was taken for a restart. It violates Raft if there was none: {life} or isComplete in the mapping decides it.",
      to: &page)
  }

  /// Writes which lines seem to show a second vote, and why that is no violation yet.
  func writeSecondVotes(to page: inout TextPage) {
    let places = report.troubles.secondVotes.map(sentences.location).sorted(by: NaturalOrder.isBefore)
    writeDoubt(
      "a server seems to vote a second time in a term", at: places.map { .location($0) },
      "That violates OneVotePerTerm, unless the line of a later request is missing.", to: &page)
  }

  private func writeDoubt(
    _ title: String, at places: [TextSpan], _ consequence: String, to page: inout TextPage
  ) {
    guard !places.isEmpty else { return }
    page.flow([TextSpan("To look at", .undecided), TextSpan("– \(title)")], hanging: 4)
    page.flow(places, indent: 2, hanging: 4)
    page.flow([TextSpan(consequence)], indent: 2, hanging: 4)
    page.blank()
  }
}
