/// The limits on each part of a screen, which shrink in stages until the report fits.
///
/// Callers compare a limit with `.max` to find out whether they write the detailed report.
package struct ScreenLimits: Sendable {
  package static let standard = ScreenLimits()
  /// No limits, for `--details`.
  static let unlimited = ScreenLimits(
    steps: .max, stepLines: .max, nearMisses: .max, violations: .max, textLines: .max, warnings: .max,
    explainedWarnings: .max, findings: .max, findingLines: .max, groups: .max, leaders: .max, notes: .max,
    remarks: .max, evidence: .max, quotationLines: .max, incidents: .max, errors: .max, advice: .max)

  /// The events of a story, and the lines of text for each.
  private(set) var steps = 12
  private(set) var stepLines = 3
  /// Whether a story includes the events that are neither cause nor proof.
  private(set) var showsContext = true
  /// How many of the closest matching steps of Raft are shown for an event that no step explains.
  private(set) var nearMisses = 2
  /// How many other violations get a row of their own; the rest are listed by name.
  private(set) var violations = 4
  /// The lines of any other paragraph.
  private(set) var textLines = 4
  private(set) var warnings = 5
  /// How many warnings are followed by their usual cause.
  private(set) var explainedWarnings = 2
  /// The findings of each warning, and the lines of text for each.
  private(set) var findings = 3
  private(set) var findingLines = 5
  private(set) var groups = 3
  /// The rows of each group's table of leaders, and the remarks below it.
  private(set) var leaders = 10
  private(set) var notes = 4
  /// How many answers `stats` shows below the warnings.
  private(set) var answers = 8
  /// The remarks on what was not read.
  private(set) var remarks = 3
  /// The rows of an incident, and the lines of text for each.
  private(set) var evidence = 5
  private(set) var quotationLines = 6
  /// How many further incidents get a row.
  private(set) var incidents = 5
  /// The rows of a digest of errors.
  private(set) var errors = 5
  /// The paragraphs of an incident's advice: how to confirm the cause, how to repair it, and the source.
  private(set) var advice = 3
  private(set) var showsIdentities = true
  /// Whether the next command may continue on a second line.
  private(set) var wrapsCommand = true
  private(set) var separatesSections = true

  /// Whether the table of leaders is shown beside an incident.
  private(set) var showsLeadersBesideIncident = true

  /// Lays out the sections with the largest limits that fit a height.
  static func page(height: Int, width: Int, sections: (ScreenLimits) -> [TextPage]) -> TextPage {
    var (limits, stages) = (ScreenLimits(), Self.stages[...])
    while true {
      let parts = sections(limits).filter { $0.height > 0 }
      let spare = height - parts.reduce(0) { $0 + $1.height }
      if spare < (limits.separatesSections ? parts.count - 1 : 0), let stage = stages.popFirst() {
        stage(&limits)
        continue
      }
      var page = TextPage(width: width)
      for (i, part) in parts.enumerated() {
        // If there is no room for all blank lines, the last sections get them.
        if i > 0, parts.count - i <= spare { page.blank() }
        page.append(part)
      }
      return page
    }
  }

  /// The reductions in order: what `--details` also shows is cut first, and the proof last.
  private static let stages: [@Sendable (inout Self) -> Void] = [
    { $0.explainedWarnings = 1 }, { $0.findings = 2 }, { $0.wrapsCommand = false }, { $0.notes = 3 },
    { $0.nearMisses = 1 }, { $0.answers = 5 }, { $0.leaders = 7 }, { $0.violations = 3 },
    { $0.showsIdentities = false }, { $0.groups = 2 }, { $0.answers = 3 }, { $0.findings = 1 },
    { $0.errors = 3 }, { $0.incidents = 3 }, { $0.evidence = 4 },
    { $0.notes = 2 }, { $0.leaders = 5 }, { $0.violations = 0 }, { $0.warnings = 3 }, { $0.remarks = 2 },
    { $0.notes = 1 }, { $0.answers = 2 }, { $0.findingLines = 3 }, { $0.groups = 1 }, { $0.steps = 9 },
    { $0.explainedWarnings = 0 }, { $0.evidence = 3 }, { $0.errors = 2 },
    { $0.showsLeadersBesideIncident = false },
    { $0.separatesSections = false }, { $0.leaders = 3 }, { $0.warnings = 2 },
    { $0.answers = 1 }, { $0.showsContext = false }, { $0.stepLines = 2 }, { $0.steps = 6 },
    { $0.errors = 1 }, { $0.evidence = 2 }, { $0.incidents = 2 }, { $0.findingLines = 2 },
    { $0.warnings = 1 },
    { $0.evidence = 1 }, { $0.textLines = 2 }, { $0.notes = 0 },
    { $0.leaders = 2 },
    { $0.incidents = 0 }, { $0.answers = 0 }, { $0.remarks = 1 }, { $0.steps = 4 }, { $0.stepLines = 1 },
    { $0.leaders = 1 }, { $0.errors = 0 }, { $0.advice = 2 }, { $0.quotationLines = 2 }, { $0.advice = 1 },
    { $0.textLines = 1 }, { $0.steps = 2 },
  ]
}
