/// How much each part of a screen may show.
struct ScreenBudget: Sendable {
  typealias Stage = @Sendable (inout ScreenBudget) -> Void

  static let standard = ScreenBudget()
  /// No limits, for `--details`.
  static let unlimited = ScreenBudget(
    steps: .max, textLines: .max, warnings: .max,
    explainedWarnings: .max, findings: .max, findingLines: .max, groups: .max, leaders: .max, notes: .max,
    chapterLines: .max,
    remarks: .max, evidence: .max, quotationLines: .max, incidents: .max, errors: .max, advice: .max,
    isDetailed: true)

  /// The events of a story.
  var steps = 12
  /// Whether a story includes the events that are neither cause nor proof.
  var showsContext = true
  /// Whether a story that has a cause also quotes the rule.
  var showsRule = true
  /// The lines of any other paragraph.
  var textLines = 4
  var warnings = 5
  /// How many warnings are followed by their usual cause.
  var explainedWarnings = 2
  /// The findings of each warning, and the lines of text for each.
  var findings = 3
  var findingLines = 5
  var groups = 3
  /// The rows of each group's table of leaders, and the remarks below it.
  var leaders = 10
  var notes = 4
  /// The lines of the chapters that a test has in place of that table.
  var chapterLines = 20
  /// How many answers `stats` shows below the warnings.
  var answers = 8
  /// The remarks on what was not read.
  var remarks = 3
  /// The rows of an incident, and the lines of text for each.
  var evidence = 5
  var quotationLines = 6
  /// How many further incidents get a row.
  var incidents = 5
  /// The rows of a digest of errors.
  var errors = 5
  /// The paragraphs of an incident's advice: how to confirm the cause, how to repair it, and the source.
  var advice = 3

  /// Whether the next command may continue on a second line.
  var wrapsCommand = true

  /// Whether the errors of a paste that only follow from its fault are explained too.
  var showsConsequences = true

  var isDetailed = false

  /// The reductions in order: what `--details` also shows is cut first, and the proof last.
  static let stages: [Stage] = [
    { $0.explainedWarnings = 1 }, { $0.findings = 2 }, { $0.wrapsCommand = false }, { $0.notes = 3 },
    { $0.answers = 5 }, { $0.leaders = 7 }, { $0.chapterLines = 17 }, { $0.chapterLines = 15 },
    { $0.chapterLines = 14 }, { $0.chapterLines = 13 },
    { $0.groups = 2 }, { $0.answers = 3 }, { $0.findings = 1 },
    { $0.errors = 3 }, { $0.incidents = 3 }, { $0.evidence = 4 }, { $0.showsConsequences = false },
    { $0.notes = 2 }, { $0.leaders = 5 }, { $0.chapterLines = 12 }, { $0.chapterLines = 11 },
    { $0.warnings = 3 }, { $0.remarks = 2 },
    { $0.notes = 1 }, { $0.answers = 2 }, { $0.findingLines = 3 }, { $0.groups = 1 }, { $0.steps = 9 },
    { $0.explainedWarnings = 0 }, { $0.evidence = 3 }, { $0.advice = 2 }, { $0.errors = 2 },

    { $0.leaders = 3 }, { $0.chapterLines = 10 }, { $0.chapterLines = 9 }, { $0.chapterLines = 8 },
    { $0.chapterLines = 7 }, { $0.chapterLines = 6 }, { $0.chapterLines = 5 }, { $0.warnings = 2 },
    { $0.answers = 1 }, { $0.showsContext = false }, { $0.steps = 7 }, { $0.steps = 6 },
    { $0.errors = 1 }, { $0.evidence = 2 }, { $0.incidents = 2 }, { $0.findingLines = 2 },
    { $0.warnings = 1 },
    { $0.evidence = 1 }, { $0.textLines = 2 }, { $0.notes = 0 },
    { $0.leaders = 2 }, { $0.chapterLines = 4 }, { $0.chapterLines = 3 }, { $0.incidents = 1 },
    { $0.incidents = 0 }, { $0.answers = 0 }, { $0.remarks = 1 }, { $0.steps = 5 }, { $0.steps = 4 },
    { $0.leaders = 1 }, { $0.errors = 0 }, { $0.quotationLines = 2 }, { $0.advice = 1 },
    { $0.textLines = 1 }, { $0.steps = 3 }, { $0.steps = 2 },
  ]

  /// The reductions of a test's report, which gives up everything else before a line of its proof.
  static let shortStages: [Stage] = {
    var short: [Stage] = []
    for stage in stages {
      short.append { budget in
        let steps = budget.steps
        stage(&budget)
        budget.steps = steps
      }
    }
    short.append { $0.showsRule = false }
    for count in (2..<standard.steps).reversed() { short.append { $0.steps = count } }
    return short
  }()
}
