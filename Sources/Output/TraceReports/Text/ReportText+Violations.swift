import RaftTraceChecker
import TraceFormat
import TraceWording

extension ReportText {
  /// Writes each violated property with its violations and the lines that prove them.
  func writeViolations(to page: inout TextPage) {
    // The proofs and the rejected lines that were written already, so that none is repeated.
    var proofs: Set<Set<SourcePosition>> = []
    var explained: Set<SourcePosition> = []
    for property in report.properties where property.status == .violated {
      let violations = report.violations.filter { $0.property == property.kind }
      writeHeading(of: property.kind, to: &page)
      for violation in violations {
        write(violation, linesAreKnown: !proofs.insert(violation.lines).inserted, to: &page)
      }
      let rest = property.violationCount - violations.count
      if rest > 0 {
        let more = "and \(Numerals.count(rest, "more violation")) of \(property.kind.name)"
        page.paragraph(more, indent: 2)
        page.blank()
      }
      writeRefutations(of: violations, &explained, to: &page)
    }
  }

  /// Writes what the replay adds to violations whose first wrong line it also rejects, once per line.
  private func writeRefutations(
    of violations: [Finding], _ explained: inout Set<SourcePosition>, to page: inout TextPage
  ) {
    for violation in violations {
      guard let refutation = report.refutation(of: violation) else { continue }
      if explained.insert(refutation.position).inserted { write(refutation, within: violation, to: &page) }
    }
  }

  private func writeHeading(of kind: PropertyKind, to page: inout TextPage) {
    let description = PropertyDescription(kind)
    page.flow(
      [
        report.violationWord, TextSpan(kind.name, .heading),
        TextSpan("– \(description.sentence)"), .reference(description.reference),
      ], hanging: 4)
  }

  private func write(_ violation: Finding, linesAreKnown: Bool, to page: inout TextPage) {
    let group = report.groups > 1 ? "group \(sentences.name(violation.group)): " : ""
    page.paragraph(group + report.qualified(sentences.title(of: violation)), indent: 2, hanging: 4)
    page.blank()
    defer { page.blank() }
    if linesAreKnown {
      page.flow([TextSpan("Because", .heading), TextSpan("of the same lines as above")])
      return
    }
    page.paragraph("Because", .heading)
    let column = sentenceColumn(violation)
    for (i, witness) in violation.witnesses.enumerated() {
      let isWrong = i == violation.witnesses.lastIndex { $0.position == violation.blamedLine }
      let mark = isWrong ? [TextSpan.firstWrongLine] : []
      writeLine(witness.position, [TextSpan(sentences.sentence(witness))] + mark, column, to: &page)
    }
    writeUnwitnessed(violation, column, to: &page)
    writeEarlierCause(of: violation, to: &page)
  }

  /// Says where to look if the server that shows a violation may only have followed its leader.
  func writeEarlierCause(of violation: Finding, to page: inout TextPage) {
    guard let server = violation.obeyingServer else { return }
    page.paragraph(sentences.earlierCause(ofLossAt: server), .remark, indent: 2, hanging: 4)
  }

  /// Writes the first wrong line if it is not among the witnesses.
  private func writeUnwitnessed(_ violation: Finding, _ column: Int, to page: inout TextPage) {
    guard let position = violation.firstUnexplained else { return }
    guard !violation.witnesses.contains(where: { $0.position == position }) else { return }
    writeLine(position, [.firstWrongLine], column, to: &page)
  }

  func writeLine(
    _ position: SourcePosition, _ body: [TextSpan], _ column: Int, to page: inout TextPage
  ) {
    page.entry(.location(sentences.location(position)), column: column, body)
    if let text = context.quotation(ofLine: position) {
      page.paragraph(text, .remark, indent: column, hanging: column + 1)
    }
  }

  private func sentenceColumn(_ violation: Finding) -> Int {
    sentenceColumn(violation.witnesses.map(\.position) + [violation.firstUnexplained].compactMap { $0 })
  }

  /// The column at which sentences start: after the widest `file:line` that leaves them half of the page.
  func sentenceColumn(_ positions: [SourcePosition]) -> Int {
    let widths = positions.map { sentences.location($0).count }.filter { $0 <= options.width / 2 }
    return 2 + (widths.max() ?? 1) + 3
  }
}

extension Finding {
  /// The server that truncated committed entries, as a follower does with entries that conflict with its leader's (Raft §5.3).
  fileprivate var obeyingServer: ServerID? {
    guard case .committedEntryLost(let server, _, _) = values, case .truncated? = witnesses.last?.statement
    else {
      return nil
    }
    return server
  }

  /// The line that is marked as the first wrong one; nil if its server may only have followed its leader.
  var blamedLine: SourcePosition? { obeyingServer == nil ? firstUnexplained : nil }

  fileprivate var lines: Set<SourcePosition> { Set(witnesses.map(\.position)) }
}
