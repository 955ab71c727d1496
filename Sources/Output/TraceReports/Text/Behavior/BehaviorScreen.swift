import RaftTraceChecker
import TraceFormat
import TraceWording

/// The text report for the author of a specification: which action is wrong, and where it is defined.
struct BehaviorScreen {
  @Indirect private(set) var whole: ReportText
  @Indirect private(set) var account: BehaviorAccount

  /// The fewest steps to which the table shrinks to fit the screen, if it has a wrong step and no values.
  private static let stepMinimum = 4
  /// A behavior with more states is easier to understand after minimization.
  private static let drawableStates = 12

  var page: TextPage {
    guard !whole.options.isDetailed else { return joined(details) }
    // The whole of a shortened run is its explanation.
    let height = account.behavior.origin == .shortened ? .max : whole.options.heightMaximum
    var count = min(account.steps.count, height)
    var isBrief = false
    let least = account.wrongStep == nil ? 1 : account.words.detail == .brief ? Self.stepMinimum : 2
    var page = joined(summary(steps: count, isBrief: isBrief))
    while page.height > height, !isBrief || count > least {
      if isBrief { count -= 1 } else { isBrief = true }
      page = joined(summary(steps: count, isBrief: isBrief))
    }
    return whole.options.showsDerivations ? joined([page] + derivation) : page
  }

  private func summary(steps count: Int, isBrief: Bool) -> [TextPage] {
    let explanation = section { page in
      write(account.findings(isBrief: isBrief), to: &page)
      write(account.ending, to: &page)
      let asides = account.asides
      guard isBrief, asides.count > 0, account.wrongStep != nil || asides.count > 3 else {
        return write(asides, to: &page)
      }
      page.paragraph(
        "--details lists \(Numerals.count(asides.count, "other kind", "other kinds")) of wrong step."
      )
    }
    let end = section { page in
      // The mapping says what is missing.
      if !(isBrief && needsMapping) { page.paragraph(account.coverage(variableMaximum: isBrief ? 4 : 12)) }
      if lacksCalls {
        page.paragraph("FizzBee's output omits the calls; check the run's error-graph.json for them.")
      }
      writeNext(to: &page)
    }
    let steps = table(account.rankedSteps.prefix(count).sorted())
    return beginning(.standard) + [steps] + (needsMapping ? [mapping] : [explanation]) + [end]
  }

  /// Whether the input is FizzBee's console output, the only one of its files that states a verdict.
  private var lacksCalls: Bool {
    whole.context.inputs.contains { $0.format == "fizzbee" && $0.tally.statedVerdict != nil }
  }

  private var details: [TextPage] {
    let explanation = section { page in
      write(account.findings + account.asides, to: &page)
      write(account.ending, to: &page)
    }
    let end = section { page in
      whole.writeInputs(to: &page)
      whole.writeProperties(to: &page)
      whole.writeReplay(to: &page)
      writeNext(to: &page)
    }
    let steps = table(account.behavior.states.map(\.number), detail: .whole)
    return beginning(.unlimited) + [steps, explanation, mapping] + proofs + [section(writeVariables), end]
  }

  private var derivation: [TextPage] {
    guard account.wrongStep != nil else {
      return [
        section { $0.paragraph("Each effect is the difference between two states.") },
        section(writeVariables),
      ]
    }
    let steps = section { page in
      page.paragraph("The violation depends on these steps:", .heading)
      let places = LinePlaces(whole.context.symbols)
      page.append(table(account.told.dependencies) { places.location($0, isNamed: true) })
    }
    return [steps] + proofs + [section(writeVariables)]
  }

  /// Whether the verdict or the cause is open for want of a variable.
  private var mayUseMapping: Bool {
    if whole.report.verdict == .inconclusive { return true }
    guard let step = account.wrongStep else { return false }
    return step.mayFollowFault && !step.unreadVariables.isEmpty
  }

  /// Whether the first screen asks for a mapping; a specification of another system needs none.
  private var needsMapping: Bool {
    mayUseMapping && account.behavior.mappingDraft != nil
      && !account.behavior.hasNoServers
  }

  /// The verdict, and the model checker's verdict.
  private func beginning(_ limits: ScreenLimits) -> [TextPage] {
    let verdict = section { page in
      page.flow(Headline(whole.report, context: whole.context).spans, hanging: 4)
      let input = InputAccount(whole.report, context: whole.context, nameWidth: page.width / 2)
      for remark in input.indecision.asList + input.strictFailure.asList + input.exceptions
        + input.caveats(atMost: limits.remarks)
      {
        page.paragraph(remark, .undecided, indent: 2, hanging: 4)
      }
    }
    return [verdict, section { write(account.opening, to: &$0) }]
  }

  private var mapping: TextPage {
    section { page in
      guard mayUseMapping, let draft = account.behavior.mappingDraft else { return }
      for finding in account.findings(isBrief: true).prefix(1) where account.wrongStep != nil {
        page.paragraph("\(finding.label) \(finding.text)", hanging: 2)
      }
      page.paragraph("Complete this mapping, and save it as spec.yaml:")
      // A line of YAML must be neither wrapped nor cut.
      page.append(
        TextPage(width: .max) {
          for line in draft.split(separator: "\n") { $0.line([TextSpan("  \(line)")]) }
        })
    }
  }

  private func table(
    _ states: [Int], detail: BehaviorSentences.Detail? = nil, location: ((SourcePosition) -> String)? = nil
  ) -> TextPage {
    var words = account.words
    words.detail = detail ?? words.detail
    return section(
      StepTable(words: words, states: states, marked: account.markedState, location: location).write)
  }

  /// Each violation with the states that prove it.
  private var proofs: [TextPage] {
    // A vote and its reply prove the same violation in one state.
    var seen: Set<[String]> = []
    let distinct = whole.report.distinctFindings.filter {
      seen.insert([whole.sentences.sentence($0), account.place(of: $0.position)]).inserted
    }
    return distinct.map { violation in
      section { page in
        write([("Violates \(violation.displayName):", whole.sentences.sentence(violation) + ".")], to: &page)
        for witness in violation.witnesses {
          let place = account.place(of: witness.position)
          let line = whole.sentences.location(witness.position)
          page.flow(
            [TextSpan("In \(place), \(whole.sentences.sentence(witness)).")]
              + (place == line ? [] : [.location(line)]),
            indent: 2, hanging: 4)
        }
      }
    }
  }

  private func writeVariables(to page: inout TextPage) {
    let used = account.behavior.usedVariables.sorted { $0.key < $1.key }.map {
      $0 == $1 ? $1 : "\($1) as \($0)"
    }
    for (label, names) in [
      ("Variables used:", used), ("Ignored variables:", account.behavior.unusedVariables),
    ]
    where !names.isEmpty {
      page.flow([TextSpan(label, .heading)] + TextSpan.list(names), hanging: 2)
    }
  }

  private func writeNext(to page: inout TextPage) {
    let isLong = account.behavior.origin == .printed && account.behavior.states.count > Self.drawableStates
    let files = whole.context.inputs.map(\.file)
    let command =
      needsMapping
      ? ShellCommand(["raft-trace", "check", "--mapping", "spec.yaml"], files: files)
      : shortening ?? whole.onInput(
        account.violation != nil && isLong ? ["minimize", "-o", "small.ndjson"] : ["view"]
      )
      .first
        ?? .explain(account.violation?.checkName ?? ConformanceDescription.name)
    page.next { width in
      command.lines(width: width, fileMaximum: whole.options.fileMaximum)
        + whole.treeOfEntries(width: width)
    }
  }

  /// The command with which TLC shortens and explains its own counterexample.
  private var shortening: ShellCommand? {
    guard let module = account.behavior.specificationFile, let input = whole.context.inputs.first,
      whole.context.inputs.count == 1,
      input.format.hasPrefix("tl"), !InputPath.isFromStandardInput(input.file),
      account.behavior.failure != nil || account.behavior.states.contains(where: { $0.action?.module != nil })
    else { return nil }
    let beside = (input.file.lastIndex(of: "/").map { String(input.file[...$0]) } ?? "") + module
    let places = [beside, module] + (Redaction.isActive ? [] : account.behavior.rootModule.asList)
    let path = places.first { Platform.status(of: $0) != nil } ?? module
    return ShellCommand(
      ["raft-trace", "minimize"],
      options: ["--spec", path, "-o", "small.ndjson"] + whole.context.readingOptions, files: [input.file])
  }

  private func write(_ findings: [(label: String, text: String)], to page: inout TextPage) {
    for (label, text) in findings { page.labelled(label, text, label == "Cause:" ? .heading : .plain) }
  }

  private func write(_ text: String, to page: inout TextPage) {
    if !text.isEmpty { page.paragraph(text) }
  }

  private func section(_ write: (inout TextPage) -> Void) -> TextPage {
    TextPage(width: whole.options.width, write)
  }

  private func joined(_ sections: [TextPage]) -> TextPage {
    TextPage(width: whole.options.width, joining: sections)
  }
}
