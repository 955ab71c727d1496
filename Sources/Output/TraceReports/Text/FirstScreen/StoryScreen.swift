import RaftTraceChecker
import TraceFormat
import TraceWording

/// The first screen of a violation or a test: the tester's failure, the story in one list, its cause and its rule.
struct StoryScreen {
  @Indirect private var frame: ScreenFrame

  /// Whether the damage and the other violations are left to `--details`.
  private let isShort: Bool

  init(_ frame: ScreenFrame, mayBeShort: Bool = true) {
    self.frame = frame
    isShort = mayBeShort && frame.isShort
  }

  private var isViolation: Bool { frame.diagnosis.story != nil || frame.report.suspicion != nil }
  private var list: StoryList {
    StoryList(rows: frame.rows, context: frame.context, isOfTest: isShort)
  }

  var page: TextPage {
    let verdict = frame.verdict
    let finding = frame.section { $0.paragraph(frame.headline.finding ?? "", .heading) }
    return frame.fitted { limits in [verdict, finding] + body(limits) + [frame.ending(limits)] }
  }

  /// What the story adds to the proofs and warnings of the detailed report.
  var details: [TextPage] {
    guard let story = frame.headline.story else { return [] }
    guard isViolation else { return [frame.section { $0.paragraph(story.testerFaults ?? "") }] }
    let proof = Set(
      frame.report.leadingFinding(frame.diagnosis)?.witnesses.map(\.position) ?? [])
    let addsLines = !proof.isSuperset(of: story.steps.compactMap(\.line))
    return (addsLines ? [steps(of: story, .unlimited)] : []) + [
      frame.section { page in
        writeCause(of: story, to: &page)
        if let damage = story.damage ?? story.harm { page.labelled("Damage:", damage) }
      }
    ]
  }

  private func body(_ limits: ScreenLimits) -> [TextPage] {
    guard let story = frame.headline.story else { return [frame.warnings(limits)] + frame.leaders(limits) }
    if let account = frame.headline.violatedCluster { return body(of: story, in: account, limits) }
    let failures = frame.section { page in
      let shown = story.failures.prefix(limits.warnings)
      list.write(Array(shown), to: &page)
      Self.writeRest(story.failures.count - shown.count, "more failed test", to: &page)
    }
    let recovery = frame.section { page in
      if let account = frame.headline.recoveredCluster { page.state(of: account) }
    }
    let lines = [failures, recovery, steps(of: story, limits)]
    let conclusion = conclusion(of: story, limits)
    guard !isViolation else {
      let needsRepair = frame.context.recording.kind != .test && frame.report.verdict == .violates
      return lines + [conclusion] + (needsRepair ? [frame.repair(limits)] : [])
    }
    // The leaders are the story of a run in which no step is to blame.
    let showsLeaders =
      !story.steps.contains(where: \.isWrong) && limits.showsContext
      && story.warning?.kind.category != .noProgress
    let quotesLeaders =
      frame.report.guess != nil && story.chapters == nil && story.warning == nil && story.failures.isEmpty
    return lines + (showsLeaders && !quotesLeaders ? frame.leaders(limits) : []) + [conclusion]
  }

  /// An operator needs the cluster's state, the data at risk, the cause and the action; the proof follows.
  private func body(of story: RunStory, in account: ClusterAccount, _ limits: ScreenLimits) -> [TextPage] {
    // The proof must keep its room.
    var isBrief: Bool { limits.textLines < ScreenLimits.standard.textLines }
    let state = frame.section(.state, limits) { $0.state(of: account, isBrief: isBrief) }
    var action = frame.section(.cause, limits) { page in
      var told = story
      if isBrief { told.remarks = Array(story.remarks.prefix(1)) }
      if let incident = account.endangering { page.dataAtRisk(in: incident, frame.words) }
      writeCause(of: told, to: &page)
    }
    action.append(frame.repair(limits))
    return [state, action, proof(of: story, limits)]
  }

  /// The lines of a violation, and its rule.
  func proof(of story: RunStory, _ limits: ScreenLimits) -> TextPage {
    var proof = steps(of: story, limits)
    proof.append(frame.section(.rule, limits) { writeRule(of: story, limits, to: &$0) })
    return proof
  }

  func steps(of story: RunStory, _ limits: ScreenLimits) -> TextPage {
    frame.section(.steps, limits) { page in
      // Facts that blame no step are few, and say little unless all are shown.
      let plain = story.steps.contains(where: \.isWrong) ? 1 : story.steps.count
      let count =
        isViolation ? limits.steps : max(limits.findings, story.warning?.essentialFactCount ?? plain)
      let shown = story.steps(atMost: count, withContext: limits.showsContext)
      list.write(shown, to: &page)
      Self.writeRest(
        story.steps.count { !$0.isContext } - shown.count { !$0.isContext }, "more line", to: &page)
    }
  }

  /// The cause, the rule, where to look, and what else is violated.
  func conclusion(of story: RunStory, _ limits: ScreenLimits) -> TextPage {
    frame.section(.conclusion, limits) { page in
      writeCause(of: story, to: &page)
      writeRule(of: story, limits, to: &page)
    }
  }

  private func writeRule(of story: RunStory, _ limits: ScreenLimits, to page: inout TextPage) {
    let isExplained = story.cause != nil || story.isSuspicion
    if let rule = story.rule, limits.showsRule || !isExplained { page.labelled("Rule:", rule) }
    // The last line of the story shows the harm too.
    let harm = limits.showsContext ? story.harm : nil
    if let damage = harm ?? (isShort ? nil : story.damage) { page.labelled("Damage:", damage) }
    if let advice = story.advice { page.labelled("Hint:", advice) }
    if let stall = frame.diagnosis.stallBesideFault(in: frame.report)?.stallInBrief(frame.words) {
      page.labelled("Also stalled:", stall)
    }
    if isShort, isViolation { return writeHarmToClients(in: story, to: &page) }
    if !story.alsoViolated.isEmpty {
      page.flow(
        [
          TextSpan(story.alsoViolatedLabel, .heading), TextSpan(story.alsoViolated.joined(separator: ", ")),
        ],
        hanging: 2,
        maximum: max(limits.textLines, 2))
    }
    let seen = story.alsoSeen.prefix(limits.warnings)
    let rest = story.alsoSeen.count - seen.count
    guard !seen.isEmpty else { return }
    page.labelled(
      "Also seen:", seen.joined(separator: " ") + (rest > 0 ? " --details lists \(rest) more." : ""))
  }

  /// A story of the servers' steps does not say that clients have noticed.
  private func writeHarmToClients(in story: RunStory, to page: inout TextPage) {
    let ofClients = frame.report.violations.compactMap(\.property).filter(\.isAboutClients).map(\.name)
    let names = story.alsoViolated.filter(ofClients.contains)
    if !names.isEmpty { page.labelled(story.alsoViolatedLabel, names.joined(separator: ", ")) }
  }

  private func writeCause(of story: RunStory, to page: inout TextPage) {
    if let cause = story.cause { page.labelled(cause.label, cause.text, .heading) }
    page.paragraph((story.remarks + story.testerFaults.asList).joined(separator: " "))
  }

  private static func writeRest(_ count: Int, _ noun: String, to page: inout TextPage) {
    if count > 0 { page.paragraph("and \(Numerals.count(count, noun)) (--details)", .faint, indent: 2) }
  }
}
