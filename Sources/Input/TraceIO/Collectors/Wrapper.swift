/// One layer that a collector or a log viewer has put around a program's lines.
enum Wrapper {
  /// A JSON document, below a title of so many bytes.
  case document(JSONDocumentEntries.Layout, titleLength: Int = 0)
  case table(TableEntries.Header)
  case csv(CSVEntries.Header)
  case journal(JournalEntries.Mode)
  case jsonLines(JSONLines)
  case cloudWatchText
  case goTest
  case prefix(LinePrefix)
  /// A pretty-printer has spread values over several lines.
  case indentation
  /// A state has one field in each line.
  case fieldLines

  /// Whether each record begins a line of the file.
  var isPerLine: Bool {
    switch self {
    case .document, .table, .csv, .journal: false
    case .jsonLines, .cloudWatchText, .goTest, .prefix, .indentation, .fieldLines: true
    }
  }

  /// The entries of an input, oldest first and with partial lines joined.
  func entries(of input: LineReader, unwrapping: Unwrapping) -> any EntryReader {
    if unwrapping.isGrowing {
      return JoinedEntries(
        records(of: input, unwrapping), lengthMaximum: input.lineLengthMaximum, unwrapping: unwrapping)
    }
    // Only the lines that format detection reads anyway are examined, so that a pipe is not read further.
    let count = isPerLine ? input.prefix(LineReader.probeLength).count { $0 == 0x0a } : .max
    let ordered = OrderedEntries(
      records(of: input, unwrapping), task: .examine(count: count, isSearchResult ? .search : .collector),
      name: input.name, unwrapping: unwrapping)
    return JoinedEntries(ordered, lengthMaximum: input.lineLengthMaximum, unwrapping: unwrapping)
  }

  var isSearchResult: Bool {
    switch self {
    case .document(let layout, _): layout == .envelopes
    case .csv, .cloudWatchText: true
    case .jsonLines(let lines): lines.isSearchResult
    case .table, .journal, .goTest, .prefix, .indentation, .fieldLines: false
    }
  }

  private func records(of input: LineReader, _ unwrapping: Unwrapping) -> any EntryReader {
    switch self {
    case .document(let layout, let titleLength):
      return JSONDocumentEntries(input, layout: layout, titleLength: titleLength, unwrapping: unwrapping)
    case .table(let header): return TableEntries(input, header: header, unwrapping: unwrapping)
    case .csv(let header): return CSVEntries(input, header: header, unwrapping: unwrapping)
    case .journal(let mode): return JournalEntries(input, mode: mode)
    case .jsonLines(let lines): return LineEntries(input, unwrap: lines.unwrap)
    case .cloudWatchText: return LineEntries(input, unwrap: CloudWatchText.unwrap)
    case .goTest: return GoTestEntries(input)
    case .indentation: return IndentedValues(input)
    case .fieldLines: return FieldLines(input)
    case .prefix(let prefix):
      var remover = PrefixRemover(prefix)
      return LineEntries(input) { remover.unwrap(&$0) }
    }
  }
}
