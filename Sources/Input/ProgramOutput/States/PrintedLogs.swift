import TraceEvents
import TraceIO
import TraceReading

/// The latest log of one server, so that only the entries after the first changed byte are parsed.
struct LatestLog<Element> {
  private(set) var elements: [Element] = []
  private var content = PrintedValue([])
  /// The offsets of each element in `content`.
  private var places: [Range<Int>] = []

  /// - Returns: the number of elements that were kept; nil if the log cannot be read, which changes nothing.
  mutating func update(to list: PrintedList, usesCommas: Bool, _ element: (PrintedEntry) -> Element) -> Int? {
    if list.isMap {
      guard let entries = list.entries() else { return nil }
      self = LatestLog()
      elements = entries.map(element)
      return 0
    }
    let common = Self.commonLength(list.content.bytes.span, content.bytes.span)
    if common == content.bytes.count, common == list.content.bytes.count, common > 0 { return elements.count }
    var kept = places.partitioningIndex { $0.upperBound > common }
    // The last kept entry is split off again, which shows whether it still ends where it did.
    var texts = kept > 0 ? list.elements(from: places[kept - 1].lowerBound, usesCommas: usesCommas) : nil
    if kept > 0, texts?.first?.bytes.count == places[kept - 1].count {
      texts?.removeFirst()
    } else {
      kept = 0
      texts = list.elements(from: 0, usesCommas: usesCommas)
    }
    guard let texts else { return nil }
    elements.removeLast(elements.count - kept)
    places.removeLast(places.count - kept)
    for text in texts {
      let start = text.bytes.startIndex - list.content.bytes.startIndex
      places.append(start..<start + text.bytes.count)
      elements.append(element(PrintedEntry(text)))
    }
    content = list.content
    return kept
  }

  private static func commonLength(_ a: Span<UInt8>, _ b: Span<UInt8>) -> Int {
    let stride = 128
    let limit = min(a.count, b.count)
    var length = 0
    while length + stride <= limit,
      Platform.bytes(a.extracting(length...), beginWith: b.extracting(length..<length + stride))
    {
      length += stride
    }
    while length < limit, a[length] == b[length] { length += 1 }
    return length
  }
}

/// Reads the logs of a program's records as entries.
struct PrintedLogs {
  var layout: EntryLayout
  /// Whether commas separate the entries, so that a space does not.
  var usesCommas = false
  /// What is added to each term.
  var termShift = 0
  /// Whether a first entry of term 0 is a real one.
  var lacksSentinel = false
  /// Whether logs may begin with entries that no leader has created, and that have 0 in place of a term.
  var mayHaveSeeds = false
  /// Nil while it is being learned.
  var form: LogForm?
  var brackets = LogBrackets()
  private var latest: [String?: LatestLog<EntryLayout.Entry>] = [:]

  init(_ layout: EntryLayout) { self.layout = layout }

  func list(of record: StateRecord) -> PrintedList? {
    record.value(.log).flatMap(PrintedList.init).flatMap { brackets.admit($0) ? $0 : nil }
  }

  /// Nil if the record has no log, or one that cannot be read.
  mutating func entries(of record: StateRecord, _ symbols: TraceSymbols? = nil) -> [EntryLayout.Entry]? {
    guard let list = list(of: record) else { return nil }
    let kept = latest[record.server, default: LatestLog()].update(to: list, usesCommas: usesCommas) {
      printed in
      var entry = layout.entry(printed, symbols)
      if lacksSentinel { entry.mayBeSentinel = entry.term.isKnownBelow(0) }
      entry.term = entry.term.map { $0 + termShift }
      return form == .lengths ? EntryLayout.Entry.unread : entry
    }
    guard kept != nil, let log = latest[record.server]?.elements, form?.admits(log) != false else {
      return nil
    }
    return log
  }

  /// Forgets the entries that were read with another layout.
  mutating func reset() { latest = [:] }
}
