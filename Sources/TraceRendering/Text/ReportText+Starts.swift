import TraceFormat

extension ReportText {
  /// Writes which lines were taken for those of a new process, and what it means if they are not.
  func writeAssumedStarts(to page: inout TextPage) {
    let places = context.inputs.flatMap { input in
      input.tally.assumedStarts.prefix(options.isDetailed ? .max : 2).map {
        TextSpan.location("\(VisibleText.name(input.file)):\($0)")
      }
    }
    guard !places.isEmpty else { return }
    page.flow(
      [
        TextSpan("To look at", .undecided),
        TextSpan("– term or commit index begin anew, and no line tells of a start"),
      ], hanging: 4)
    page.flow(places, indent: 2, hanging: 4)
    page.flow(
      [
        TextSpan(
          "That was taken for a restart. It violates Raft if there was none: {life} or isComplete in the mapping decides it."
        )
      ], indent: 2, hanging: 4)
    page.blank()
  }
}
