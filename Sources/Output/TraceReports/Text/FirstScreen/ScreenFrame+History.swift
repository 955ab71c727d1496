import RaftTraceChecker
import TraceFormat
import TraceWording

/// The incidents, warnings and leaders, for `--details` and for the screens that have no state to report.
extension ScreenFrame {
  /// The diagnosis as the detailed report shows it.
  var details: [TextPage] {
    let remarks = section { page in
      for remark in input.qualifications
        + [input.testResults, input.failure, input.period].compactMap({ $0 })
      {
        page.paragraph(remark, .undecided)
      }
      writeStatedVerdict(to: &page)
    }
    let cluster = headline.story?.chapters == nil ? diagnosis.cluster : nil
    let situation = cluster.map {
      IncidentSections(group: $0, words: words, rows: rows, limits: .unlimited)
    }
    let parts: [[TextPage]] = [
      [remarks], StoryScreen(self).details,
      ClusterScreen(self)?.details ?? [
        section { page in
          if let account = headline.violatedCluster ?? headline.recoveredCluster {
            return page.state(of: account)
          }
          situation?.writeState(in: diagnosis.course(report, context.symbols), to: &page)
        }
      ],
      [section { situation?.writeAll(to: &$0) }, warnings(.unlimited)], leaders(.unlimited),
      [section { situation?.writeDigest(besides: [], to: &$0) }],
    ]
    return parts.joined().filter { $0.height > 0 }
  }

  /// The screen for files that may have no common history, so that no state, cause or repair can be given.
  var undecidedPage: TextPage? {
    guard diagnosis.story == nil else { return nil }
    switch report.reservation {
    case .separateRuns?, .doubtedWipe?: break
    case .undecidedRestart(let restart, _)?:
      if case .unseen = restart.kind { break }
      return fitted { [verdict, precaution, warnings($0)] + leaders($0) + [ending($0)] }
    default: return nil
    }
    return fitted { [verdict, ending($0)] }
  }

  /// The data that is at risk if servers have lost theirs, and what to do first.
  private var precaution: TextPage {
    section { page in
      guard let incident = diagnosis.incidents.first(where: \.endangersData) else { return }
      page.dataAtRisk(in: incident, words)
      if let text = IncidentSentences(incident, words).precaution {
        page.labelled(IncidentSentences.precautionLabel, text)
      }
    }
  }

  /// What to do to a cluster whose violation comes from a server's lost or damaged data.
  func repair(_ limits: ScreenLimits) -> TextPage {
    section(.repair, limits) { page in
      let loss = diagnosis.cluster?.incidents.lossOfState
      let endangering = headline.violatedCluster?.endangering
      let lacksCause = diagnosis.story.map { if case .lostState = $0.cause { false } else { true } } ?? false
      if let loss, lacksCause || loss.isGuess && limits.notes > 0,
        let cause = IncidentSentences(loss, words).cause
      {
        page.paragraph(cause, hanging: 2)
      }
      if let endangering, loss == nil || !endangering.holders.isEmpty {
        return IncidentSections.writeAdvice(for: endangering, words, limits, to: &page)
      }
      if let text = endangering.flatMap({ IncidentSentences($0, words).precaution }) {
        page.labelled(IncidentSentences.precautionLabel, text)
      }
      guard let loss, limits.notes > 0 || lacksCause else { return }
      IncidentSections.writeAdvice(for: loss, words, limits, to: &page)
    }
  }

  func warningList(_ limits: ScreenLimits) -> WarningList {
    WarningList(
      words: words, rows: rows, limits: limits, namesGroups: max(report.groups, groups.count) > 1,
      showsNames: limits.isDetailed)
  }

  private func shownWarnings(_ limits: ScreenLimits) -> [ClusterWarning] {
    (limits.isDetailed ? diagnosis.ownWarnings : diagnosis.notableWarnings).withoutIncidents
  }

  /// Deviations have done no known harm, so they get the room that other warnings leave.
  func warnings(_ limits: ScreenLimits) -> TextPage {
    section(.warnings, limits) { page in
      let shown = shownWarnings(limits)
      let needsRemedy = headline.cluster?.current.isEmpty == true && report.reservation == nil
      warningList(limits).write(shown, withRemedy: needsRemedy, to: &page)
      DeviationList(deviations: DeviationSentences.all(in: report, sentences), rows: rows, limits: limits)
        .write(atMost: max(limits.warnings - shown.count, 0), to: &page)
    }
  }

  /// Nil unless the group is a test's, and has chapters.
  private func chapters(of group: GroupID, _ limits: ScreenLimits) -> TextPage? {
    guard let whole = report.chaptersOfTest(in: group) else { return nil }
    return limits.cached(.chapters(group)) {
      let told = ChapterWords(whole.fitted(toLines: limits.chapterLines), sentences)
      return section { page in
        StoryList(rows: rows, context: context, hasChapters: true).write(told.steps, to: &page)
        page.paragraph(told.conclusion)
      }
    }
  }

  /// The chapters of the tests that matter most, and a count of the others.
  private func chapters(_ limits: ScreenLimits) -> [TextPage] {
    let all = report.chapters.keys.sorted(by: context.symbols.isListedBefore)
    guard report.groups > 1 else { return all.compactMap { chapters(of: $0, limits) } }
    func weight(_ group: GroupID) -> (Int, Int, Int) {
      let isWarned = diagnosis.warnings.contains { $0.group == group }
      let told = report.chapters[group]
      return (isWarned ? 1 : 0, told?.total.elections ?? 0, told?.finalState.count ?? 0)
    }
    let suspects = all.filter(isSuspect)
    let chosen = (suspects.isEmpty ? all : suspects).sorted { weight($0) > weight($1) }.prefix(limits.groups)
    let pages = all.filter(chosen.contains).compactMap { group in
      chapters(of: group, limits).map { told in
        section { page in
          page.paragraph(words.heading(ofTest: group), .heading, maximum: 1)
          page.append(told)
        }
      }
    }
    let rest = all.filter { !chosen.contains($0) }
    guard !rest.isEmpty else { return pages }
    let changed = rest.count { (report.chapters[$0]?.total.elections).isKnownAbove(1) }
    let summary = words.summary(
      ofGroups: rest.count, changed: changed, names: rest.prefix(3).map { sentences.name($0) })
    return pages + [section { $0.paragraph(summary, maximum: 2) }]
  }

  /// Whether a group has a failed test, or suspect leaders, votes or entries; kinds sort by severity.
  private func isSuspect(_ group: GroupID) -> Bool {
    diagnosis.warnings.contains { $0.group == group && $0.kind <= .suspectedDivergence }
  }

  /// The leaders or the chapters of the groups that matter most, and a count of the others.
  func leaders(_ limits: ScreenLimits) -> [TextPage] {
    guard diagnosis.statistics != nil else { return chapters(limits) }
    let suspects = groups.filter { !limits.isDetailed && isSuspect($0.group) }
    let shown = (suspects.isEmpty ? groups : suspects).mostEventful(limits.groups)
    let warned = warningList(limits).shownFacts(of: shownWarnings(limits))
    let tables = shown.flatMap { group -> [TextPage] in
      let table = LeaderTable(group: group, words: words, rows: rows, limits: limits)
      let told = headline.cluster == nil ? chapters(of: group.group, limits) : nil
      var leaders = told ?? section { table.writeLeaders(besides: warned, to: &$0) }
      // A failed test is explained by its warnings, which need the room.
      let showsNotes = limits.isDetailed || told == nil && diagnosis.warnings.first?.kind != .testFailed
      let notes = section { if showsNotes { table.writeNotes(withChanges: true, to: &$0) } }
      guard groups.count > 1 else { return [leaders, notes] }
      leaders.append(notes)
      guard leaders.height > 0 else { return [] }
      return [
        section { page in
          page.paragraph(words.heading(of: group), .heading, maximum: 1)
          page.append(leaders)
        }
      ]
    }
    guard shown.count < groups.count else { return tables }
    return tables + [section { $0.paragraph(words.summary(of: groups, besides: shown), maximum: 2) }]
  }
}
