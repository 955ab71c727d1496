import RaftTraceChecker

/// Writes how the sentences of a first screen follow from the lines, as `check --why` prints it.
struct DerivationText {
  let rows: EventRows

  func write(_ derivation: Derivation, to page: inout TextPage) {
    page.blank()
    page.paragraph(derivation.sentence, .heading)
    write(derivation.steps, margin: "", to: &page)
  }

  private func write(_ steps: [Derivation.Step], margin: String, to page: inout TextPage) {
    for (i, step) in steps.enumerated() {
      let isLast = i + 1 == steps.count
      let (branch, inner) = (margin + (isLast ? "└ " : "├ "), margin + (isLast ? "  " : "│ "))
      let basis =
        step.basis + (step.rule.map { " by \($0.name)" } ?? "")
        + (step.isRepeated ? ", as above" : step.assumption.map { ", assuming that \($0.text)" } ?? "")
      var body = TextPage(width: max(page.width - branch.count, page.width / 2))
      body.flow(
        [TextSpan(step.text), TextSpan("– \(basis)\(step.lines.isEmpty ? "" : ":")", .remark)]
          + step.lines.map(rows.place))
      page.append(body, first: branch, others: inner)
      write(step.premises, margin: inner, to: &page)
    }
  }
}
