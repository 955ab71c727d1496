import LoggedErrors
import TraceEvents

/// Decides quickly whether a line can match a table of causes.
final class CauseFilter: Sendable {
  /// Shorter words would slow the search of every line, so they count only at level warning or above.
  private static let routineLengthMinimum = 9

  static let builtIn = CauseFilter(.builtIn)

  let table: CauseTable
  private let keywords: [CauseTable.Keyword]
  /// The words of the table that count in a line below level warning.
  let routineKeywords: [ArraySlice<UInt8>]
  let routineWords: KeywordSearch
  private let allWords: KeywordSearch

  init(_ table: CauseTable) {
    self.table = table
    keywords = table.keywords
    // Without its first letter, a phrase is also found at the start of a sentence.
    routineKeywords = keywords.filter(\.countsAtAnyLevel).map { $0.text.dropFirst() }.filter {
      $0.count >= Self.routineLengthMinimum
    }
    routineWords = KeywordSearch(routineKeywords)
    allWords = KeywordSearch(keywords.map { $0.text[...] })
  }

  func match(_ message: [UInt8], level: LogLevel, of program: Program? = nil) -> CauseTable.Match? {
    let lowercase = message.map(\.lowercased)
    var rows: Set<Int> = []
    allWords.search(lowercase.span) { number in
      rows.insert(keywords[number].row)
      return false
    }
    return rows.isEmpty
      ? nil : table.match(message, isWarning: level > .routine, of: program, among: rows.sorted())
  }
}
