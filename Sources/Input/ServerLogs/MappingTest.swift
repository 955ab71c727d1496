package import TraceEvents
package import TraceIO

/// Shows how a mapping reads each line of a log, for `formats --test`.
///
///     var test = MappingTest(lines, mapping: mapping)
///     while let line = try test.next() { print(line) }
///     print(test.summary)
package struct MappingTest {
  /// The result for one line.
  package enum Reading: Hashable, Sendable {
    /// The events with their fields, each as one line of text, and the rule's line in the mapping.
    case events([String], rule: Int?)
    /// The line matches a rule that has no events, or whose events lack a required value.
    case known(rule: Int?)
    /// The line matches a rule, but its server is unknown.
    case withoutServer
    /// The line matches a rule and belongs to the server that a later line names.
    case waiting
    /// The line matches no rule.
    case left
    /// The message matches a rule, but a key is missing or does not match.
    case leftForKey(String, rule: Int?)
    /// The line has none of the mapping's shapes.
    case otherShape
    /// The line is the last one, has no newline, and may end in a truncated value.
    case cut
  }

  /// One line of the log.
  package struct Line: Hashable, Sendable, CustomStringConvertible {
    /// Counted from 1.
    package let number: Int
    package let reading: Reading
    /// The line's message, or the whole line if it has none; at most 400 bytes.
    package let text: String

    package var description: String {
      switch reading {
      case .events(let events, _): "\(number): " + events.joined(separator: "; ")
      case .known: "\(number): matched, no event: \(text)"
      case .withoutServer: "\(number): skipped, server unknown: \(text)"
      case .waiting: "\(number): assigned to the server that a later line names: \(text)"
      case .left: "\(number): unmatched: \(text)"
      case .leftForKey(let key, let rule):
        "\(number): unmatched, key \(key) does not match the rule at line \(rule ?? 0): \(text)"
      case .otherShape: "\(number): unmatched, unknown line format: \(text)"
      case .cut: "\(number): skipped, possibly truncated (no final newline): \(text)"
      }
    }
  }

  /// The totals for the lines read so far.
  package private(set) var summary = Summary()

  private var reader: TextLogReader
  /// Takes the place of `reader` for a mapping with `lines: auto`.
  @Indirect private var guessingReader: GuessingLogReader?
  private var matchedRules: Set<Int> = []
  private let symbols = TraceSymbols()
  private let mapping: LogMapping

  private var filledEvents: [FilledEvent] {
    guessingReader?.records?.flatMap(\.events) ?? reader.interpreter.builder.filledEvents ?? []
  }

  package init(_ lines: LineReader, mapping: LogMapping) {
    self.mapping = mapping
    reader = TextLogReader(lines, mapping: mapping, symbols: symbols, names: nil, recordsEvents: true)
    guard mapping.findsLayout else { return }
    lines.unwrap(.ofUnknownLog)
    guessingReader = GuessingLogReader(
      lines, among: UnknownLogs(mapping: mapping), names: ServerAliases(symbols: symbols))
    guessingReader?.records = []
  }

  /// The mapping line numbers of the rules that no line has matched so far.
  package var linesOfUnusedRules: [Int] {
    let matched = matchedRules.union(reader.interpreter.record?.matchedRules ?? [])
    return mapping.rules.indices.filter { !matched.contains($0) }.compactMap { mapping.rules[$0].line }
  }

  /// Reads the next line, or returns nil at the end; throws the same errors as normal reading.
  package mutating func next() throws(ReadingError) -> Line? {
    var events: [TraceEvent] = []
    let hasLine =
      try guessingReader == nil ? reader.readLine(into: &events) : guessingReader?.readLine(into: &events)
    guard hasLine == true else { return nil }
    Redaction.learn(events[...], symbols)
    Redaction.resume(in: symbols)
    defer { symbols.showOriginals() }
    let records = guessingReader?.records
    matchedRules.formUnion(records?.compactMap { $0.rule?.number } ?? [])
    let line = Line(
      number: guessingReader?.latestLine ?? reader.interpreter.count.latestLine, reading: reading,
      text: Redaction.quotation(records?.first?.line.pieces.text ?? reader.interpreter.record?.text ?? ""))
    summary.add(line.reading, events: filledEvents.map(\.name), text: line.text)
    return line
  }

  private func reading(of records: [GuessingLogReader.Record]) -> LineReading {
    guard let record = records.first(where: { $0.rule != nil }) else {
      return records.isEmpty ? .rule(line: nil) : .noRule
    }
    if record.isCut { return .cut }
    return record.hasServer ? .rule(line: record.rule?.number.flatMap { mapping.rules[$0].line }) : .noServer
  }

  private var reading: Reading {
    switch guessingReader?.records.map(reading(of:)) ?? reader.interpreter.reading {
    case .otherShape: return .otherShape
    case .noRule:
      return reader.interpreter.record?.keyThatDiffers.map { .leftForKey($0.key, rule: $0.rule) } ?? .left
    case .cut: return .cut
    case .noServer: return .withoutServer
    case .waiting: return .waiting
    case .rule(let line):
      let events = filledEvents.map { $0.description(symbols) }
      return events.isEmpty ? .known(rule: line) : .events(events, rule: line)
    }
  }
}

extension MappingTest {
  /// The totals, and the lines that the mapping does not match.
  package struct Summary: Sendable {
    /// The number of events of each name, in the order of `EventName`.
    package var eventCounts: [(name: EventName, count: Int)] {
      EventName.allCases.compactMap { name in events[name].map { (name, $0) } }
    }

    package private(set) var lines = 0
    package private(set) var linesWithoutServer = 0
    package private(set) var linesOfOtherShape = 0
    package private(set) var linesLeft = 0
    package private(set) var linesCut = 0
    private var events: [EventName: Int] = [:]
    private var shapes: [String: Int] = [:]

    /// The maximum number of distinct unmatched texts that are counted.
    private static let shapeCountMaximum = 10_000

    /// The unmatched texts with digits as `#`: those about elections or commits first, then by decreasing frequency.
    package func frequentShapes(_ count: Int) -> [(text: String, count: Int)] {
      let sorted = shapes.map { (text: $0.key, count: $0.value, isAboutRaft: Self.isAboutRaft($0.key)) }
        .sorted {
          if $0.isAboutRaft != $1.isAboutRaft { return $0.isAboutRaft }
          return $0.count != $1.count ? $0.count > $1.count : $0.text < $1.text
        }
      return sorted.prefix(count).map { ($0.text, $0.count) }
    }

    /// Whether a line is about an election, a commit or an applied entry; most other lines are heartbeats.
    private static func isAboutRaft(_ text: String) -> Bool {
      let text = text.lowercased()
      return ["leader", "vote", "elect", "candidate", "commit", "appl"].contains { text.contains($0) }
        && !text.contains("heartbeat")
    }

    mutating func add(_ reading: Reading, events names: [EventName], text: String) {
      lines += 1
      for name in names { events[name, default: 0] += 1 }
      switch reading {
      case .events, .known, .waiting: return
      case .cut:
        linesCut += 1
        return
      case .withoutServer: linesWithoutServer += 1
      case .left, .leftForKey: linesLeft += 1
      case .otherShape: linesOfOtherShape += 1
      }
      let shape = Self.shape(text)
      if shapes.count < Self.shapeCountMaximum || shapes[shape] != nil { shapes[shape, default: 0] += 1 }
    }

    /// The text with `#` for each run of digits and for each hexadecimal ID.
    private static func shape(_ text: String) -> String {
      var shape = ""
      var word = ""
      for character in text.prefix(200) {
        if character.isASCII, character.isLetter || character.isNumber {
          word.append(character)
        } else {
          shape += blurred(word)
          shape.append(character)
          word = ""
        }
      }
      return shape + blurred(word)
    }

    private static func blurred(_ word: String) -> String {
      guard word.contains(where: \.isNumber) else { return word }
      if word.count >= 6, word.allSatisfy(\.isHexDigit) { return "#" }
      var result = ""
      for character in word {
        if !character.isNumber {
          result.append(character)
        } else if result.last != "#" {
          result.append("#")
        }
      }
      return result
    }
  }
}
