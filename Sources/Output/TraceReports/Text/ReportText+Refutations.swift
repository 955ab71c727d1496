import RaftTraceChecker
import TraceFormat
import TraceWording

extension ReportText {
  /// Writes the non-conforming lines, except those that a violated property already cites.
  func writeRefutations(to page: inout TextPage) {
    for refutation in report.ownRefutations {
      write(refutation, to: &page)
      page.blank()
    }
    let kept = report.conformance?.refutations.count ?? 0
    let rest = (report.conformance?.refutationCount ?? kept) - kept
    guard rest > 0 else { return }
    page.paragraph("and \(Numerals.count(rest, "more line")) that no step of Raft explains")
    page.blank()
  }

  /// Writes what the replay adds to a violation whose first wrong line it also rejects.
  func write(_ refutation: Finding, within violation: Finding, to page: inout TextPage) {
    let isShown = violation.witnesses.contains { $0.position == refutation.position }
    page.flow(
      [
        TextSpan("No step of Raft explains", .heading),
        .location(sentences.location(refutation.position)), subject(refutation),
      ])
    if !isShown { page.flow([shown(refutation)], indent: 2, hanging: 4) }
    writeRequirements(refutation, to: &page)
    writeCauses(refutation, besides: violation.witnesses, to: &page)
    page.blank()
    guard !report.consequences(of: refutation).isEmpty else { return }
    writeConsequences(refutation, to: &page)
    page.blank()
  }

  private func write(_ refutation: Finding, to page: inout TextPage) {
    page.flow(
      [
        report.violationWord, TextSpan(refutation.displayName, .heading),
        TextSpan("– " + report.qualified(sentences.fault(refutation))),
      ], hanging: 4)
    page.flow([.location(sentences.location(refutation.position)), shown(refutation)], indent: 2, hanging: 4)
    if !refutation.breaches.isEmpty {
      page.blank()
      page.flow([TextSpan("Closest matching steps", .heading), subject(refutation)])
      writeRequirements(refutation, to: &page)
    }
    writeCauses(refutation, to: &page)
    guard !report.consequences(of: refutation).isEmpty else { return }
    page.blank()
    writeConsequences(refutation, to: &page)
  }

  /// Says which server is `i` in the formulas.
  func subject(_ refutation: Finding) -> TextSpan {
    TextSpan("(i is \(sentences.name(refutation.server)))", isUnbroken: true)
  }

  func shown(_ refutation: Finding) -> TextSpan {
    let group = report.groups > 1 ? "group \(sentences.name(refutation.group)): " : ""
    return TextSpan(group + sentences.wrongStep(of: refutation))
  }

  private func writeRequirements(_ refutation: Finding, to page: inout TextPage) {
    let column = 4 + (refutation.rules.map { $0.step.rawValue.count }.max() ?? 0)
    for (rule, breach) in zip(refutation.rules, refutation.breaches) {
      page.entry(
        TextSpan(rule.step.rawValue), column: column,
        [
          TextSpan(sentences.requirement(of: breach)),
          TextSpan("(\(rule.reference))", .remark, isUnbroken: true),
        ])
    }
    if refutation.missingStep != nil { page.paragraph(sentences.absence(in: refutation), indent: 2) }
  }

  private func writeCauses(
    _ refutation: Finding, besides shown: [Witness] = [], to page: inout TextPage
  ) {
    let causes = refutation.causes.filter { !shown.contains($0) }
    guard !causes.isEmpty else { return }
    page.blank()
    page.paragraph("Because", .heading)
    let column = sentenceColumn(causes.map(\.position))
    for cause in causes {
      writeLine(cause.position, [TextSpan(sentences.sentence(cause))], column, to: &page)
    }
  }

  private func writeConsequences(_ refutation: Finding, to page: inout TextPage) {
    let all = report.consequences(of: refutation)
    page.paragraph("Later consequences", .heading)
    let column = sentenceColumn(all.map(\.position))
    for (position, violation) in all {
      let sentence = "\(violation.name): \(sentences.title(of: violation))"
      writeLine(position, [TextSpan(sentence)], column, to: &page)
    }
  }
}
