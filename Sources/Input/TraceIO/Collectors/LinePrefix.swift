import TraceEvents

/// A text that a collector puts before every line.
package enum LinePrefix: CaseIterable {
  /// Kubernetes' files: `2026-01-05T10:00:01.1Z stderr F `, with `P` for a partial line.
  case containerRuntime
  /// `kubectl logs --prefix`: `[pod/etcd-0/etcd] `.
  case pod
  /// Syslog and the short modes of journalctl: `Jan 05 10:00:01 host etcd[4711]: `.
  case journal
  /// Docker Compose: `etcd-1  | `.
  case compose
  /// logcli: `2026-01-05T10:00:01Z {pod="etcd-0"} `.
  case labels
  /// `--timestamps` of Docker and kubectl, and Grafana's text download: `2026-01-05T10:00:01.100000000Z `.
  case timestamp
  /// `grep` and `zgrep` on several files, with or without line numbers: `etcd.log.1:` and `etcd.log.1:57:`.
  case fileName

  /// A prefix that was found in a line, and the values in it.
  package struct Match {
    /// The offset of the program's own line.
    package let end: Int
    package var origin = LineOrigin()
    var isFromStandardError = false
    var isPartial = false

    fileprivate init(end: Int, time: Int64? = nil, source: LineSource? = nil) {
      self.end = end
      origin.time = time
      origin.source = source
    }
  }

  /// No name in a prefix is longer than this.
  package static var lengthMaximum: Int { 256 }

  /// Nil if the line does not begin with this prefix.
  package func match(_ line: Span<UInt8>) -> Match? {
    switch self {
    case .containerRuntime: Self.containerRuntime(line)
    case .pod: Self.pod(line)
    case .journal: Self.journal(line)
    case .compose: Self.compose(line)
    case .labels: Self.labels(line)
    case .timestamp: Self.timestamp(line)
    case .fileName: Self.fileName(line)
    }
  }

  private static func isoTime(_ line: Span<UInt8>) -> Timestamp? {
    Timestamp.readFixedWidth(line).flatMap { $0.spelling == .iso ? $0 : nil }
  }

  private static func timestamp(_ line: Span<UInt8>) -> Match? {
    guard let time = isoTime(line), time.end == line.count || line[time.end].isWhiteSpace else {
      return nil
    }
    return Match(end: min(time.end + 1, line.count), time: time.nanoseconds)
  }

  private static func fileName(_ line: Span<UInt8>) -> Match? {
    let name = endOfName(line, from: 0)
    guard line.byte(name).is(":"), isSourceName(line.extracting(first: name)), Timestamp.read(line) == nil
    else {
      return nil
    }
    // A time of day after the name also has digits and a colon.
    let number = line.skipping(from: name + 1, while: \.isDigit)
    let isNumbered =
      number > name + 1 && line.byte(number).is(":")
      && (Timestamp.read(line, at: name + 1) == nil
        || Timestamp.read(line, at: number + 1)?.hasSeconds == true)
    return Match(
      end: (isNumbered ? number : name) + 1,
      source: LineSource(name: line.extracting(first: name).copied, kind: .collector))
  }

  private static func containerRuntime(_ line: Span<UInt8>) -> Match? {
    guard let time = isoTime(line) else { return nil }
    let isError = line.matches(" stderr ", at: time.end)
    let tag = line.byte(time.end + 8)
    guard isError || line.matches(" stdout ", at: time.end), tag.is("F") || tag.is("P"),
      line.count == time.end + 9 || line.byte(time.end + 9).is(" ")
    else { return nil }
    var match = Match(end: min(time.end + 10, line.count), time: time.nanoseconds)
    match.isFromStandardError = isError
    match.isPartial = tag.is("P")
    return match
  }

  private static func pod(_ line: Span<UInt8>) -> Match? {
    guard line.matches("[pod/"), let end = line.offset(of: "]", limit: 2 * lengthMaximum),
      end + 1 == line.count || line.byte(end + 1).is(" ")
    else { return nil }
    let slash = line.offset(of: "/", from: 5, limit: end - 5) ?? end
    let source = LineSource(
      name: line.extracting(5..<slash).copied, kind: .collector,
      program: line.extracting(min(slash + 1, end)..<end).copied)
    return Match(end: min(end + 2, line.count), source: source)
  }

  private static func compose(_ line: Span<UInt8>) -> Match? {
    let name = endOfName(line, from: 0)
    let bar = line.skipping(from: name) { $0.is(" ") }
    guard bar > name, line.byte(bar).is("|"), bar + 1 == line.count || line.byte(bar + 1).is(" "),
      isSourceName(line.extracting(first: name))
    else { return nil }
    return Match(
      end: min(bar + 2, line.count),
      source: LineSource(name: line.extracting(first: name).copied, kind: .collector))
  }

  private static func labels(_ line: Span<UInt8>) -> Match? {
    let time = isoTime(line)
    let start = time.map { $0.end + 1 } ?? 0
    guard line.byte(start).is("{"), line.byte(start + 1).isLetter || line.matches("} ", at: start + 1)
    else { return nil }
    var fields = EntryFields()
    var position = start + 1
    while !line.byte(position).is("}") {
      let equals = endOfName(line, from: position)
      guard line.matches("=\"", at: equals), let quote = line.offset(of: "\"", from: equals + 2) else {
        return nil
      }
      if let field = ExportField.named(line, position..<equals) {
        fields.take(field, line.extracting(equals + 2..<quote).copied)
      }
      position = line.skipping(from: quote + 1) { $0.is(",") || $0.is(" ") }
    }
    guard line.byte(position + 1).is(" ") else { return nil }
    // logcli pads the labels to a common width.
    return Match(
      end: line.skipping(from: position + 1) { $0.is(" ") }, time: time?.nanoseconds,
      source: fields.origin.source)
  }

  private static func journal(_ line: Span<UInt8>) -> Match? {
    let time = JournalEntries.timestamp(of: line)
    guard let end = time?.end ?? endOfUptime(line), line.byte(end).is(" ") else { return nil }
    var host = end + 1..<endOfName(line, from: end + 1)
    // `--no-hostname` leaves only the program.
    if !line.byte(host.upperBound).is(" ") { host = end..<end }
    let program = host.upperBound + 1..<endOfName(line, from: host.upperBound + 1)
    var process = 0..<0
    var colon = program.upperBound
    if line.byte(colon).is("[") {
      process = colon + 1..<line.skipping(from: colon + 1, while: \.isDigit)
      guard !process.isEmpty, line.byte(process.upperBound).is("]") else { return nil }
      colon = process.upperBound + 1
    }
    guard !program.isEmpty, line.byte(colon).is(":"), colon + 1 == line.count || line.byte(colon + 1).is(" "),
      host.isEmpty ? !process.isEmpty : isSourceName(line.extracting(host))
    else { return nil }
    let source = LineSource(
      name: line.extracting(host).copied, kind: .collector, program: line.extracting(program).copied,
      process: line.extracting(process).copied)
    return Match(end: min(colon + 2, line.count), time: time?.nanoseconds, source: source)
  }

  /// The end of `[  123.456789]`, the seconds since the boot.
  private static func endOfUptime(_ line: Span<UInt8>) -> Int? {
    guard line.byte(0).is("[") else { return nil }
    let point = line.skipping(from: line.skipping(from: 1) { $0.is(" ") }, while: \.isDigit)
    let end = line.skipping(from: point + 1, while: \.isDigit)
    return line.byte(point).is(".") && end == point + 7 && line.byte(end).is("]") ? end + 1 : nil
  }

  private static func endOfName(_ line: Span<UInt8>, from start: Int) -> Int {
    line.extracting(first: start + lengthMaximum).skipping(from: start) {
      $0.isLetter || $0.isDigit || $0.is("-") || $0.is("_") || $0.is(".") || $0.is("@")
        || $0.is("/")
    }
  }

  /// Whether a word can name a host or a container: it has a letter or is an address, and is not a log level.
  private static func isSourceName(_ word: Span<UInt8>) -> Bool {
    let bytes = word.copied
    guard bytes.contains(where: \.isLetter) || bytes.count(where: { $0.is(".") }) == 3 else {
      return false
    }
    return !isLevelOrStream(word)
  }

  /// Whether a word says how a line was logged, and so names no source.
  package static func isLevelOrStream(_ word: Span<UInt8>) -> Bool {
    LogLevel(named: word) != nil
      || word.count == 6 && (word.matchesIgnoringCase("stdout") || word.matchesIgnoringCase("stderr"))
  }
}

/// Removes one kind of prefix from the lines of a file; lines without it stay as they are.
struct PrefixRemover {
  private let prefix: LinePrefix
  /// The prefix of the latest line of a journal, which indents the further lines of a message by its length.
  private var latest: LinePrefix.Match?

  init(_ prefix: LinePrefix) { self.prefix = prefix }

  mutating func unwrap(_ entry: inout CollectedEntry) {
    guard let match = prefix.match(entry.text.span) ?? continuation(entry.text.span) else {
      // Blank the journal's own separator lines, such as `-- Boot 5c1d --`.
      if prefix == .journal, entry.text.span.matches("-- ") { entry.text = [] }
      return
    }
    if prefix == .journal { latest = match }
    let outer = entry.origin
    entry.text.removeFirst(match.end)
    entry.origin = match.origin
    entry.isFromStandardError = match.isFromStandardError
    entry.isPartial = match.isPartial
    entry.origin.complete(with: outer)
  }

  private func continuation(_ line: Span<UInt8>) -> LinePrefix.Match? {
    guard let latest, line.skipping(from: 0, while: { $0.is(" ") }) >= latest.end else { return nil }
    return latest
  }
}
