/// Counts the lines that show in which language a program is written.
///
/// The answer selects only the example in a report's advice, and never affects a verdict.
package struct LanguageSurvey: Hashable, Sendable {
  /// Later lines are searched only for a stack trace or a test's result, which often end a file.
  private static let sampleLineCount = 200
  private static let lineLengthMaximum = 400

  private var lineCount = 0
  private var counts: [ProgramLanguage: Int] = [:]
  /// Whether the sample has shown the language, so that no further line is searched.
  private var isSettled = false

  package init() {}

  /// The survey of several files.
  package init(joining surveys: [LanguageSurvey]) {
    for survey in surveys { counts.merge(survey.counts, uniquingKeysWith: +) }
  }

  /// The language that has more lines than all others together; nil if there is none.
  package var language: ProgramLanguage? {
    let total = counts.values.reduce(0, +)
    return ProgramLanguage.allCases.first { counts[$0, default: 0] * 2 > total }
  }

  package mutating func consider(_ line: Span<UInt8>) {
    guard !isSettled else { return }
    lineCount += 1
    let beginning = line.extracting(first: Self.lineLengthMaximum)
    let isInSample = lineCount <= Self.sampleLineCount
    guard isInSample || LanguageSign.hasOpening(beginning) else { return }
    let signs = isInSample ? LanguageSign.all : LanguageSign.withOpening
    var shown: Set<ProgramLanguage> = []
    for sign in signs where sign.occurs(in: beginning) { shown.insert(sign.language) }
    for language in shown { counts[language, default: 0] += 1 }
    if lineCount == Self.sampleLineCount { isSettled = language != nil }
  }
}
