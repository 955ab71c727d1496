package import RaftTraceChecker
package import TraceFormat

/// A caveat about the order of lines or the server they belong to, worded the same in every report.
package struct ReadingRemark {
  /// The machine-readable name.
  let kind: String
  /// The first line that is affected.
  var position: SourcePosition?
  /// One sentence for the first screen.
  package let summary: String
  /// The consequence and what to do about it.
  package let advice: String
  /// Whether it only says which comparisons were skipped, which does not matter next to a proven violation.
  package var limitsConformity = true

  /// The remarks on a check, the most important first.
  package static func all(_ report: CheckReport, _ context: ReportContext, _ sentences: Sentences)
    -> [ReadingRemark]
  {
    ofOwners(report, sentences) + ofFiles(report, context, sentences) + ofOrder(report, sentences)
      + (report.suspicion == nil ? ofIgnoredDecrease(report, context).asList : [])
      + (ofPreCandidates(report) ?? ofOldVote(report, context)).asList
  }

  private static func ofOldVote(_ report: CheckReport, _ context: ReportContext) -> ReadingRemark? {
    guard let line = report.excusedStates.oldVote else { return nil }
    let place = LinePlaces(context.symbols).location(line, isNamed: true)
    return ReadingRemark(
      kind: "oldVote", position: line,
      summary: "A candidate still shows its vote of an earlier term at \(place), and not one for itself.",
      advice: "A candidate must set votedFor to itself when it raises its term (Raft Figure 2).")
  }

  private static func ofPreCandidates(_ report: CheckReport) -> ReadingRemark? {
    guard report.excusedStates.hasPreCandidates else { return nil }
    return ReadingRemark(
      kind: "preCandidates",
      summary: "A candidate that has not raised its term or voted for itself was taken to ask for pre-votes.",
      advice:
        "If the program has no pre-votes, that step is wrong. Otherwise record the role as preCandidate.")
  }

  private static func ofIgnoredDecrease(_ report: CheckReport, _ context: ReportContext) -> ReadingRemark? {
    func remark(_ summary: String) -> ReadingRemark {
      ReadingRemark(
        kind: "ignoredDecrease", summary: summary,
        advice: "Print each start, and print while holding the server's lock.")
    }
    let places = LinePlaces(context.symbols)
    for input in context.inputs {
      guard let line = input.tally.ignoredDecreaseLine else { continue }
      let place = "\(places.name(input.file)):\(line)"
      return remark(
        "Not checked: a term or an index decreases at \(place), which may be a late print or a restart.")
    }
    guard let line = report.excusedStates.firstFall else { return nil }
    let value = report.excusedStates.lateLines.contains(line) ? "term" : "commit index"
    let place = places.location(line, isNamed: true)
    return remark("A \(value) falls at \(place), which may be a restart or a late print.")
  }

  /// The remarks on which cluster or server the lines belong to.
  private static func ofOwners(_ report: CheckReport, _ sentences: Sentences) -> [ReadingRemark] {
    var remarks: [ReadingRemark] = []
    if case let scopes = report.separateScopes, !scopes.isEmpty {
      let shown =
        scopes.prefix(3).map(VisibleText.name) + (scopes.count > 3 ? ["\(scopes.count - 3) more"] : [])
      remarks.append(
        ReadingRemark(
          kind: "severalClusters",
          summary:
            "The input holds \(scopes.count) clusters, checked separately: \(Numerals.list(shown, "and")).",
          advice:
            "The collector's labels, such as the namespace, tell them apart. If they are one cluster, export the lines without that label.",
          limitsConformity: false))
    }
    if !report.doubtfulServers.isEmpty {
      remarks.append(
        ReadingRemark(
          kind: "sharedName",
          summary:
            "\(sentences.names(report.doubtfulServers)): not checked, because several servers used the same name.",
          advice: "Perhaps an address was reassigned.", limitsConformity: false))
    }
    return remarks
  }

  private static func ofFiles(_ report: CheckReport, _ context: ReportContext, _ sentences: Sentences)
    -> [ReadingRemark]
  {
    var remarks: [ReadingRemark] = []
    // The files of a data directory cannot be concatenated with a log.
    let logCount = context.inputs.count { !InputFormat.ofDisks.map(\.name).contains($0.format) }
    if !report.serversInSeveralFiles.isEmpty,
      logCount == context.inputs.count || logCount > report.servers.count
    {
      remarks.append(
        ReadingRemark(
          kind: "severalFiles",
          summary:
            "The lines of \(sentences.names(report.serversInSeveralFiles)) are in several files, whose order is unknown.",
          advice: "Concatenate each server's files, oldest first, to check across them."))
    }
    if case let count = context.inputs.reduce(0, { $0 + $1.tally.linesOnlyInCopy }), count > 0 {
      remarks.append(
        ReadingRemark(
          kind: "onlyInCopy",
          summary:
            "Skipped \(Numerals.count(count, "line")) that only one of two overlapping copies of a log has.",
          advice: "The copy that begins first was read for their period. Check the other copy by itself."))
    }
    return remarks
  }

  private static func ofOrder(_ report: CheckReport, _ sentences: Sentences) -> [ReadingRemark] {
    func remark(_ cause: OrderDoubts.Cause, _ text: (String) -> String, advice: String) -> ReadingRemark? {
      let servers = cause == .progressGoesBack ? report.serversInParts : []
      let places = report.orderDoubts.filter { $0.cause == cause }
      let distinct = (servers + places.map(\.server)).map(sentences.symbols.canonical).uniqued
      guard !distinct.isEmpty else { return nil }
      let place = places.first.map { " at \(sentences.location($0.position))" } ?? ""
      return ReadingRemark(
        kind: cause.rawValue, position: places.first?.position,
        summary: "\(sentences.names(distinct)): \(text(place))",
        advice: advice)
    }
    let incomplete = "A step without a line is therefore a warning, although the logs were declared complete."
    return [
      remark(
        .progressGoesBack, { "lines may be out of order\($0); the two sides are not compared." },
        advice:
          "A term or an index goes back where the timestamps do not confirm the order. Pass the log's files separately, as the server wrote them."
      ),
      remark(
        .timeGoesBack, { "timestamps go back\($0); the lines were read in the file's order." },
        advice:
          "Either the clock was set back, or pieces of the log are out of order. No violation rests on the order across that line."
      ),
      remark(.filesNotAdjacent, { "lines may be missing between two files\($0)." }, advice: incomplete),
      remark(.stepsUnordered, { "the order of election lines is not certain\($0)." }, advice: incomplete),
    ].compactMap { $0 }
  }

  /// Writes the members that `Documentation/report.schema.json` describes under `readingRemarks`.
  package func write(to json: inout JSONWriter, _ symbols: TraceSymbols) {
    json.member("kind", kind)
    json.member("says", summary)
    json.member("explanation", advice)
    guard let place = position.map(symbols.located) else { return }
    json.member("file", symbols[place.file])
    json.member("line", Int(place.line))
  }
}
