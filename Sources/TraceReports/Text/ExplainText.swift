public import RaftTraceChecker

/// The output of `raft-trace explain`: what a property states, why, and what a trace must show to check it.
public struct ExplainText {
  let options: TextOptions

  public init(options: TextOptions = TextOptions()) {
    self.options = options
  }

  /// One property in full.
  public func text(_ description: PropertyDescription) -> String {
    var page = TextPage(width: options.width)
    page.flow(
      [
        TextSpan(description.name.rawValue, .heading), TextSpan("– \(description.sentence)"),
        .reference(description.reference),
      ], hanging: 4)
    page.blank()
    writeReason(description.why, to: &page)
    writeNeeds(description.needs, to: &page)
    page.flow([TextSpan("Source", .heading), TextSpan(description.sourceFile, .location)])
    return page.text(options.colour)
  }

  /// Any topic in full.
  package func text(_ topic: ExplainTopic) -> String {
    switch topic {
    case .property(let name): text(TraceChecker.description(of: name))
    case .conformance: conformance
    case .rule(let rule): text(rule: rule)
    case .other(let explanation): text(explanation)
    }
  }

  private func text(_ explanation: Explanation) -> String {
    var page = TextPage(width: options.width)
    var heading = [TextSpan(explanation.name, .heading), TextSpan("– \(explanation.sentence)")]
    if let reference = explanation.reference { heading.append(TextSpan("(\(reference))")) }
    page.flow(heading, hanging: 4)
    page.blank()
    for paragraph in explanation.paragraphs { writeReason(paragraph, to: &page) }
    page.flow([TextSpan("Source", .heading), TextSpan(explanation.source, .location)])
    return page.text(options.colour)
  }

  /// A table of properties, in the order given, and of the replay.
  public func table(_ descriptions: [PropertyDescription]) -> String {
    var page = TextPage(width: options.width)
    let names = descriptions.map(\.name.rawValue) + [ConformanceDescription.name]
    let column = 4 + (names.map(\.count).max() ?? 0)
    for description in descriptions {
      page.entry(
        TextSpan(description.name.rawValue, .heading), column: column,
        [TextSpan(description.sentence), .reference(description.reference)])
    }
    page.entry(
      TextSpan(ConformanceDescription.name, .heading), column: column,
      [
        TextSpan(ConformanceDescription.sentence),
        .reference(ConformanceDescription.reference),
      ])
    return page.text(options.colour)
  }

  /// A table of the warnings, most serious first.
  package var warningTable: String {
    var page = TextPage(width: options.width)
    let column = 4 + (WarningKind.all.map(\.name.count).max() ?? 0)
    for kind in WarningKind.all {
      page.entry(TextSpan(kind.name, .heading), column: column, [TextSpan(kind.summary)])
    }
    return page.text(options.colour)
  }

  func writeReason(_ why: String, to page: inout TextPage) {
    for paragraph in why.split(separator: "\n") {
      page.paragraph(String(paragraph), indent: 2)
      page.blank()
    }
  }

  func writeNeeds(_ needs: [String], to page: inout TextPage) {
    guard !needs.isEmpty else { return }
    page.paragraph("The trace must show", .heading)
    for need in needs { page.paragraph("• \(need)", indent: 2, hanging: 4) }
    page.blank()
  }
}
