/// Unwraps files with one record of a collector per line; other lines stay as they are.
struct JSONLines {
  /// The least evidence for which a line is unwrapped.
  let threshold: JSONEntry.Evidence
  /// Whether the records were returned by a search, so that their order is not that of the program's output.
  let isSearchResult: Bool
  /// Whether a text without a newline is continued by the next record, as in Docker's files.
  private let marksEndsOfLines: Bool

  /// The number of lines that decide whether a file has such records.
  private static let sampleCount = 32

  /// Nil if none of the first lines is a record.
  init?(sample: [ArraySlice<UInt8>]) {
    let records = sample.prefix(Self.sampleCount).compactMap { Self.record($0.span) }
    let certain = records.filter { $0.evidence == .certain }
    // A program may begin with a banner whose lines have no timestamps.
    let later =
      records.count == Self.sampleCount
      ? sample.suffix(Self.sampleCount).compactMap { Self.record($0.span) } : []
    let isLikely = [records, later].contains {
      $0.count { $0.evidence == .likely } * 2 > min(sample.count, Self.sampleCount)
    }
    guard !certain.isEmpty || isLikely, !Self.areStates(records) else { return nil }
    threshold = certain.isEmpty ? .weak : .certain
    marksEndsOfLines = certain.contains { $0.isFromDocker && $0.endsWithNewline }
    let isFromJournal = certain.contains { $0.fields[.collectedText] != nil && $0.fields[.process] != nil }
    isSearchResult = !marksEndsOfLines && !isFromJournal
  }

  /// Whether `log` is Raft's log, so that a record without a term is a damaged state and not a collector's.
  private static func areStates(_ records: [JSONEntry]) -> Bool {
    let logs = records.filter { $0.fields[.rawText] != nil }
    let stateCount = logs.count { $0.evidence == .none }
    let hasCollector = records.contains { record in
      record.isFromDocker || record.fields.text.map { JSONEntry.isWholeLine($0.span) } == true
    }
    return stateCount > 0 && stateCount * 2 >= logs.count && !hasCollector
  }

  func unwrap(_ entry: inout CollectedEntry) {
    let line = entry.text
    guard let record = Self.record(line.span), record.evidence >= threshold else { return }
    let outer = entry.origin
    entry = record.entry(in: line.span, number: entry.number)
    entry.origin.complete(with: outer)
    if marksEndsOfLines, record.isFromDocker, !record.endsWithNewline { entry.isPartial = true }
    if record.lacksMessage { entry.fault = CollectedEntry.Fault(.omittedJournalMessage) }
  }

  private static func record(_ line: Span<UInt8>) -> JSONEntry? {
    line.byte(0).is("{") ? try? JSONEntry(line) : nil
  }
}

extension ReadingError {
  /// The journal omits long fields from JSON; `LineReader` adds the file and the line.
  static let omittedJournalMessage = ReadingError(
    file: "", found: "\"MESSAGE\":null", expected: "a message; export with journalctl --all")
}
