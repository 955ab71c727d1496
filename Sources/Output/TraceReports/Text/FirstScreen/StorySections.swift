import RaftTraceChecker
import TraceFormat

/// The parts of the first screen that describe a violation.
struct StorySections {
  let screen: FirstScreen
  let story: ViolationStory

  private var limits: ScreenLimits { screen.limits }
  private var sentences: Sentences { screen.sentences }

  private var isAboutStep: Bool { if case .refutation = story.subject { true } else { false } }

  /// What is violated, and the rule.
  var heading: TextPage {
    screen.section { page in
      let group = screen.report.groups > 1 ? "(group \(sentences.name(story.group)))" : ""
      switch story.subject {
      case .refutation(let refutation):
        page.flow(
          [
            TextSpan("VIOLATES", .violated), TextSpan("Raft", .heading),
            TextSpan("– " + sentences.fault(refutation)), TextSpan(group),
          ], hanging: 4)
      case .violation(let violation):
        let rule = screen.context.describe(violation.property)
        page.flow(
          [
            TextSpan("VIOLATES", .violated), TextSpan(violation.property.rawValue, .heading),
            TextSpan("– " + sentences.sentence(violation.clash)), TextSpan(group),
          ], hanging: 4, maximum: max(limits.textLines, 2))
        let count = violationCount(violation.property)
        page.flow(
          [
            TextSpan("Rule: \(rule.sentence)"), TextSpan("(\(rule.reference)).", isUnbroken: true),
            TextSpan(count > 1 ? "It is violated \(Numerals.times(count))." : ""),
          ], indent: 2, maximum: limits.textLines)
      }
    }
  }

  /// The cause, and for a wrong step the rule that it breaks.
  var cause: TextPage {
    screen.section { page in
      guard let cause = screen.words.cause(of: story) else {
        page.paragraph("The trace proves the violation but does not show its cause.")
        if case .violation(let violation) = story.subject {
          screen.whole.writeEarlierCause(of: violation, to: &page)
        }
        return
      }
      page.flow(
        [TextSpan(cause.label, .heading), TextSpan(cause.text)], hanging: 2,
        maximum: isAboutStep ? .max : limits.textLines)
      guard case .refutation(let refutation) = story.subject else { return }
      if let trigger = sentences.trigger(of: refutation) {
        page.flow([TextSpan("Trigger:", .heading), TextSpan(trigger)], hanging: 2)
      }
      for nearMiss in refutation.nearMisses.prefix(limits.nearMisses) {
        let requirement = nearMiss.rule
        let contrast = sentences.contrast(nearMiss)
        page.flow(
          [
            TextSpan("Rule: \(requirement.sentence)"),
            TextSpan("(\(requirement.reference))" + (contrast.isEmpty ? "." : ":"), isUnbroken: true),
          ], indent: 2, hanging: 4, maximum: max(limits.textLines, 2))
        page.flow(
          [TextSpan(contrast.isEmpty ? "" : contrast + "."), TextSpan("[\(requirement.name)]", .remark)],
          indent: 4, maximum: max(limits.textLines, 3))
      }
      guard refutation.missingStep != nil else { return }
      page.paragraph(sentences.absence(in: refutation), indent: 2, maximum: max(limits.textLines, 2))
    }
  }

  /// The events in order, with the cause and the proof marked.
  var steps: TextPage {
    screen.section { page in
      let shown = chosenSteps
      let rows = shown.map { step in
        EventRows.Row(
          position: step.position, text: [TextSpan(screen.words.sentence(step))],
          mark: step.part == .context
            ? nil : TextSpan(mark(step), step.part == .cause ? .violated : .remark))
      }
      var date: String?
      screen.rows.write(rows, maximum: limits.stepLines, date: &date, to: &page)
      let hidden = story.steps.count { $0.part != .context } - shown.count { $0.part != .context }
      if hidden > 0 {
        page.paragraph("and \(Numerals.count(hidden, "more line")) (--details)", indent: 2)
      }
    }
  }

  /// Restarts are only suspects if the logs do not show which of them lost state.
  private func mark(_ step: ViolationStory.Step) -> String {
    if case .restarts = story.cause, step.part == .cause { return "suspect" }
    if case .refutation(let refutation) = story.subject, step.position == refutation.trigger?.position {
      return "trigger"
    }
    return step.part.rawValue
  }

  /// The steps that fit, by priority: the last cause, both ends of the proof, other causes, proof, context.
  private var chosenSteps: [ViolationStory.Step] {
    let all = story.steps.filter { limits.showsContext || $0.part != .context }
    let proof = all.indices.filter { all[$0].part == .proof }
    let ranked =
      all.indices.filter { all[$0].part == .cause }.suffix(1) + proof.suffix(1) + proof.prefix(1)
      + all.indices.filter { all[$0].part == .cause } + proof.reversed() + all.indices
    return Array(ranked).uniqued.prefix(limits.steps).sorted().map { all[$0] }
  }

  /// The other violated properties: first those with the same cause.
  var otherViolations: TextPage {
    screen.section { page in
      // Two lists would suggest two causes, which the trace does not show.
      if !isAboutStep, !story.others.isEmpty {
        return write(
          story.consequences + story.others, "Also violated:", rows: story.consequences.isEmpty, to: &page)
      }
      // The sentence of a consequence may blame a server that only trusted the faulty one.
      var spansServers = false
      if case .refutation(let refutation) = story.subject, refutation.trigger != nil {
        spansServers = story.consequences.contains {
          $0.witnesses.contains { $0.server != refutation.server }
        }
      }
      write(
        story.consequences, isAboutStep ? "Violated here or later:" : "Also violated, by the same cause:",
        rows: isAboutStep && !spansServers, to: &page)
      write(story.others, "Also violated:", rows: true, to: &page)
    }
  }

  private func write(
    _ violations: [Violation], _ label: String, rows wantsRows: Bool, to page: inout TextPage
  ) {
    guard !violations.isEmpty else { return }
    guard wantsRows, violations.count <= limits.violations else {
      let names = violations.map(\.property.rawValue).joined(separator: ", ")
      return page.flow([TextSpan(label, .heading), TextSpan(names)], hanging: 2, maximum: 2)
    }
    page.paragraph(label, .heading)
    var rows = violations.map { violation in
      let count = violationCount(violation.property)
      let name = violation.property.rawValue + (count > 1 ? " (\(Numerals.times(count)))" : "")
      let group = violation.group == story.group ? "" : "(group \(sentences.name(violation.group)))"
      return EventRows.Row(
        position: violation.lastLine(screen.report.lineOrder),
        text: [
          TextSpan(name + ":", .heading), TextSpan(sentences.sentence(violation.clash)), TextSpan(group),
        ])
    }
    func rank(_ row: EventRows.Row) -> UInt32 { row.position.map(screen.report.lineOrder.rank)?.line ?? .max }
    if screen.rows.places.isOneFile { rows.sort { rank($0) < rank($1) } }
    var date = story.steps.last?.position.time.flatMap(screen.rows.clock.date)
    screen.rows.write(rows, maximum: 2, date: &date, to: &page)
  }

  private func violationCount(_ property: PropertyName) -> Int {
    screen.report.properties.first { $0.name == property }?.violationCount ?? 1
  }
}

extension Violation {
  /// The line that completes the proof.
  fileprivate func lastLine(_ order: LineOrder) -> SourcePosition? {
    let positions = witnesses.map(\.position)
    return positions.allSatisfy { $0.file == positions[0].file }
      ? positions.max { order.rank($0) < order.rank($1) } : positions.last
  }
}
