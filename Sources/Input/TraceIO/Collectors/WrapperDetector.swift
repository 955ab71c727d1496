import TraceEvents

/// Finds the outermost wrapper of an input from its first bytes.
///
/// Some wrappers look like a program's own format. They are removed only if no format reads the input as it is.
package struct WrapperDetector {
  /// The formats that may claim an input which looks wrapped.
  package enum Claimants {
    /// Those that are one JSON document, such as ITF.
    case documents
    /// Those with a signature, and the user's own mappings.
    case described
    /// All, including the built-in mappings.
    case all
  }

  /// The number of lines that are examined for a prefix.
  private static let sampleCount = 200

  private let isClaimed: (_ prefix: [UInt8], Claimants) -> Bool

  /// - Parameter isClaimed: whether one of some formats recognizes the bytes as they are.
  package init(isClaimed: @escaping (_ prefix: [UInt8], Claimants) -> Bool) { self.isClaimed = isClaimed }

  /// Removes only the wrappers that cannot be a program's own format.
  package static var cautious: WrapperDetector { WrapperDetector { $1 != .documents } }

  /// Removes all wrappers from a log that no format reads as it is.
  package static var ofUnknownLog: WrapperDetector { WrapperDetector { _, _ in false } }

  /// - Parameter isOutermost: whether the bytes are those of the file; only there can records span lines.
  func wrapper(of prefix: [UInt8], isOutermost: Bool) -> Wrapper? {
    let sample = Self.firstLines(of: prefix)
    if isOutermost, let mode = JournalEntries.Mode(sample: sample) { return .journal(mode) }
    guard !prefix.prefix(64).contains(0), !Self.isClusterDump(prefix) else { return nil }
    if GoTestEntries.occur(in: sample) { return .goTest }
    if isOutermost, let layout = documentLayout(prefix, sample) { return .document(layout) }
    if CloudWatchText.occurs(in: sample), !isClaimed(prefix, .described) { return .cloudWatchText }
    if isOutermost, let wrapper = table(prefix) ?? arrayBelowTitle(prefix, sample),
      !isClaimed(prefix, .described)
    {
      return wrapper
    }
    if let lines = JSONLines(sample: sample), lines.threshold == .certain || !isClaimed(prefix, .described) {
      return .jsonLines(lines)
    }
    if let linePrefix = linePrefix(prefix, sample) { return .prefix(linePrefix) }
    if IndentedValues.occur(in: prefix) { return isClaimed(prefix, .all) ? nil : .indentation }
    return FieldLines.occur(in: sample) && !isClaimed(prefix, .all) ? .fieldLines : nil
  }

  /// A collector's export has a column with the program's line, and none with a term unless the program is known.
  private func table(_ prefix: [UInt8]) -> Wrapper? {
    let own = TableEntries.Header(prefix)
    guard let export = CSVEntries.Header(prefix.span) else { return own.map(Wrapper.table) }
    guard let own, own.hasTerm, !isClaimed(prefix, .all) else { return .csv(export) }
    return .table(own)
  }

  private func arrayBelowTitle(_ prefix: [UInt8], _ sample: [ArraySlice<UInt8>]) -> Wrapper? {
    guard sample.count > 1, sample[1].first?.is("[") == true, sample[0].first?.is("[") == false else {
      return nil
    }
    let start = sample[1].startIndex
    let array = Array(prefix[start...])
    let endsFile = prefix.count >= LineReader.probeLength || array.last { !$0.isWhiteSpace }?.is("]") == true
    guard endsFile else { return nil }
    return documentLayout(array, []).map { .document($0, titleLength: start) }
  }

  /// Whether a file begins like the output of `kubectl cluster-info dump`, whose JSON documents precede the logs.
  package static func isClusterDump(_ prefix: [UInt8]) -> Bool {
    prefix.span.byte(0).is("{")
      && Platform.firstOffset(of: "\"kind\": \"NodeList\"", in: prefix.span.extracting(first: 64)) != nil
  }

  /// The first lines that are not empty.
  static func firstLines(of prefix: [UInt8], count: Int = sampleCount) -> [ArraySlice<UInt8>] {
    var lines: [ArraySlice<UInt8>] = []
    var start = 0
    while start < prefix.count, lines.count < count {
      let newline = prefix.span.offset(of: "\n", from: start) ?? prefix.count
      let end = newline > start && prefix[newline - 1] == 0x0d ? newline - 1 : newline
      if end > start { lines.append(prefix[start..<end]) }
      start = newline + 1
    }
    return lines
  }

  private func documentLayout(_ prefix: [UInt8], _ sample: [ArraySlice<UInt8>]) -> JSONDocumentEntries.Layout?
  {
    let bytes = prefix.span
    let start = bytes.skipping(from: 0, while: \.isWhiteSpace)
    let second = bytes.byte(bytes.skipping(from: start + 1, while: \.isWhiteSpace))
    if bytes.byte(start).is("[") {
      guard second.is("{") || second.is("[") || second.is("\""), Self.isJSON(bytes),
        Self.evidence(in: prefix) != nil
      else { return nil }
      return isClaimed(prefix, .documents) ? nil : .envelopes
    }
    guard bytes.byte(start).is("{"), second.is("\"") else { return nil }
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    let end = (try? scanner.skipValue(bytes)).map { scanner.position }
    let hasMore = end != nil && scanner.skipWhiteSpace(bytes) != 0
    let record = end.flatMap { try? JSONEntry(bytes.extracting(first: $0)) }
    if record.map({ $0.evidence == .none }) ?? true,
      let evidence = Self.evidence(in: Array(prefix[..<(end ?? prefix.count)]))
    {
      // A program's own line may have a list of objects too.
      let isExport = evidence >= .likely || !hasMore && !isClaimed(prefix, .all)
      if isExport, !isClaimed(prefix, .documents) { return .envelopes }
    }
    guard let end, let record else { return nil }
    let isOwnLine = sample.first.map { $0.endIndex >= end && $0[end...].allSatisfy(\.isWhiteSpace) } ?? false
    let isSequence = hasMore ? scanner.skipWhiteSpace(bytes).is("{") : record.evidence == .certain
    return !isOwnLine && isSequence && !isClaimed(prefix, .documents) ? .records : nil
  }

  /// Whether the first value is JSON as far as the bytes go, or at least up to its first object's end.
  private static func isJSON(_ bytes: Span<UInt8>) -> Bool {
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    do throws(JSONError) {
      try scanner.enterArray(bytes)
      guard try scanner.nextElement(bytes) else { return false }
      let isString = try scanner.kind(bytes) == .string
      try scanner.skipValue(bytes)
      // `["n1"] text` is a log line.
      return try scanner.nextElement(bytes) || !isString && scanner.skipWhiteSpace(bytes) == 0
    } catch {
      return error.isOfMissingBytes
    }
  }

  /// How certain it is that the first records of a document are a collector's; nil if it has none.
  private static func evidence(in prefix: [UInt8]) -> JSONEntry.Evidence? {
    let entries = JSONDocumentEntries(LineReader(text: prefix), layout: .envelopes, unwrapping: Unwrapping())
    var count = 0
    while count < 8, (try? entries.next()) != nil { count += 1 }
    return count > 0 ? entries.evidence : nil
  }

  /// The prefix that most lines have.
  private func linePrefix(_ prefix: [UInt8], _ sample: [ArraySlice<UInt8>]) -> LinePrefix? {
    // The journal's separators and indented continuation lines never have a prefix.
    let lines = sample.filter { !$0.span.matches("-- ") && !$0.span.matches("          ") }
    guard
      let kind = LinePrefix.allCases.first(where: { kind in
        lines.count { Self.isEvidence(of: kind, $0.span) } * 2 > lines.count
      })
    else { return nil }
    return kind == .containerRuntime || !isClaimed(prefix, kind == .timestamp ? .all : .described)
      ? kind : nil
  }

  /// Whether a line has a prefix that is unlikely to be the start of a program's own line.
  private static func isEvidence(of kind: LinePrefix, _ line: Span<UInt8>) -> Bool {
    guard let match = kind.match(line) else { return false }
    switch kind {
    case .containerRuntime, .pod, .compose, .labels: return true
    case .journal:
      let spelling = JournalEntries.timestamp(of: line)?.spelling
      return match.origin.source?.process.isEmpty == false || spelling == .syslog || spelling == .monthFirst
    case .fileName:
      // A source file and a line, as in `raft.go:741:`, are part of the program's own line.
      guard let name = match.origin.source?.name, !line.byte(match.end).isWhiteSpace else { return false }
      return RotatedName.hasLogExtension(String(decoding: name, as: UTF8.self))
    case .timestamp:
      // Docker and kubectl write nine decimals and `Z`, which makes 30 bytes and a space.
      let hasNanoseconds = match.end == 31 && line.matches("Z ", at: 29)
      return hasNanoseconds || JSONEntry.isWholeLine(line.extracting(match.end..<line.count))
    }
  }
}
