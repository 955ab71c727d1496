/// One entry of a printed log, before it is known which field is what.
struct PrintedEntry {
  let source: PrintedValue
  let fields: [(key: String?, value: PrintedValue)]
  /// The value of each field as a number.
  let numbers: [Int?]

  /// - Parameter hasIndexAsKey: whether the log is an object from indices to entries.
  init(_ source: PrintedValue, hasIndexAsKey: Bool) {
    self.source = source
    let member = hasIndexAsKey ? source.member : nil
    let entry = member?.value ?? source
    fields =
      (entry.isNothing ? [] : entry.fields)
      + member.map { ("index", PrintedValue(text: $0.key)) }.asList
    numbers = fields.map(\.value.number)
  }

  /// The entries of a log; those that the server's previous log has too are not parsed again.
  static func all(in log: PrintedValue, after previous: [PrintedEntry]) -> [PrintedEntry] {
    let isObject = log.bytes.first?.is("{") == true
    var elements = log.elements
    if isObject {
      let indexed = elements.map { (index: $0.member.flatMap { Int($0.key) } ?? 0, element: $0) }
      elements = indexed.sorted { $0.index < $1.index }.map(\.element)
    }
    return elements.enumerated().map { place, element in
      let isKnown = place < previous.count && previous[place].source == element
      return isKnown
        ? previous[place] : PrintedEntry(PrintedValue(Array(element.bytes)[...]), hasIndexAsKey: isObject)
    }
  }

  func number(at column: Int?) -> Int? { column.flatMap { $0 < numbers.count ? numbers[$0] : nil } }
}

/// The latest log of each server, so that only new entries are parsed.
struct PrintedLogs {
  var layout: EntryLayout
  private var latest: [String?: (printed: [PrintedEntry], entries: [EntryLayout.Entry])] = [:]

  init(_ layout: EntryLayout) { self.layout = layout }

  /// Nil if the record has no log.
  mutating func entries(of record: StateRecord) -> [EntryLayout.Entry]? {
    guard let log = record.values[.log] else { return nil }
    let previous = latest[record.server] ?? ([], [])
    let printed = PrintedEntry.all(in: log, after: previous.printed)
    let common = zip(printed, previous.printed).prefix { $0.source == $1.source }.count
    let entries = Array(previous.entries[..<common]) + printed[common...].map { layout.entry($0) }
    latest[record.server] = (printed, entries)
    return entries
  }
}
