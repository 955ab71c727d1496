import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The file of `--marks`: on each line a time or a period, and then a label.
struct MarksFile {
  private struct Entry {
    var line: Int
    var start: TimeWindow.Bound
    var end: TimeWindow.Bound?
    var label: String
  }

  private static let lengthMaximum = 1 << 20
  /// No spelling of a time is longer, in characters.
  private static let timeLengthMaximum = 48
  private static let separators: Set<Character> = [" ", "\t", ",", ";", "|", "\"", "[", "]", "\u{A0}"]
  private static let dashes = ["..", "–", "—", "--", "-", "/", "to "]
  private static let day: Int64 = 86_400_000_000_000

  private let path: String
  private var entries: [Entry] = []

  init(path: String) throws {
    self.path = path
    let bytes = try ByteSource(path: path).readToEnd(lengthMaximum: Self.lengthMaximum)
    let text = String(decoding: bytes, as: UTF8.self).trimmingPrefix("\u{FEFF}")
    var mayBeHeader = true
    for (number, line) in zip(1..., text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline))
    {
      let line = line.drop(while: Self.separators.contains)
      if line.isEmpty || line.hasPrefix("#") { continue }
      defer { mayBeHeader = false }
      // The first row of a table may name its columns.
      if mayBeHeader, !line.contains(where: \.isNumber), line.contains(where: ",;\t".contains) { continue }
      entries.append(try entry(line, number: number))
    }
    if entries.isEmpty { Console.say("raft-trace: \(ReadingError.escape(path)) has no marks") }
  }

  /// The marks that lie in the time that is drawn; the others are reported.
  func marks(in result: CheckResult) throws -> [UserMark] {
    guard let logs = result.drawnTimes else {
      Console.say("raft-trace: --marks was ignored, because the trace has no timestamps")
      return []
    }
    let clock = ClockWords(result.symbols)
    let period = result.diagnosis.statistics?.period
    let first = max(period?.since ?? logs.lowerBound, logs.lowerBound)
    let last = min(period?.until ?? logs.upperBound, logs.upperBound)
    var marks: [UserMark] = []
    var outside: [Int] = []
    for entry in entries {
      let mark = try mark(entry, in: logs, clock)
      if mark.time <= last, mark.end ?? mark.time >= first {
        marks.append(mark)
      } else {
        outside.append(entry.line)
      }
    }
    if let line = outside.first {
      let subject =
        outside.count == 1 ? "this mark is" : "this mark and \(outside.count - 1) more are"
      let whole = first...max(first, last) == logs ? "the logs" : "the chosen period"
      Console.say(
        "raft-trace: \(place(line)): \(subject) outside \(whole) (\(clock.moment(first)) to \(clock.moment(last))) and not drawn"
      )
    }
    return marks.sorted { $0.time < $1.time }
  }

  private func entry(_ line: Substring, number: Int) throws -> Entry {
    guard case (let start, var rest)? = Self.time(atStartOf: line) else {
      throw failure(number, "expected a time such as 07:00:43 or 2026-11-23T07:00:43Z, and then a label")
    }
    var end: TimeWindow.Bound?
    rest = rest.drop(while: Self.separators.contains)
    let afterDash = rest.dropFirst(Self.dashes.first(where: { rest.hasPrefix($0) })?.count ?? 0)
    if let (time, label) = Self.time(atStartOf: afterDash.drop(while: Self.separators.contains)) {
      end = time
      rest = label
    }
    let isQuoted =
      line[..<rest.startIndex].last == "\""
      || rest.drop { $0 != "\"" && Self.separators.contains($0) }.first == "\""
    var label = rest.drop(while: Self.separators.contains)
    if let dash = ["- ", "– ", ": "].first(where: { label.hasPrefix($0) }) {
      label = label.dropFirst(dash.count)
    }
    // A bracket that opens the label belongs to it.
    if line[..<label.startIndex].last == "[" { label = line[line.index(before: label.startIndex)...] }
    while label.last.map({ $0.isWhitespace || $0 == "," }) == true { label.removeLast() }
    var text = label.split(separator: "\t").joined(separator: " ")
    if isQuoted, text.last == "\"" {
      text = text.dropLast().split(separator: "\"\"", omittingEmptySubsequences: false).joined(
        separator: "\"")
    } else if line[..<label.startIndex].last == "\"" {
      text = "\"" + text
    }
    guard !text.isEmpty else { throw failure(number, "expected a label after the time") }
    return Entry(line: number, start: start, end: end, label: text)
  }

  /// The longest time with which a text begins, and the text after it.
  private static func time(atStartOf text: Substring) -> (TimeWindow.Bound, Substring)? {
    let ends = Array(text.indices.prefix(timeLengthMaximum).dropFirst()) + [text.endIndex]
    for end in ends.reversed() {
      let time = text[..<end]
      let rest = text[end...]
      let isWhole =
        rest.first.map(separators.contains) ?? true || rest.hasPrefix(": ")
        || dashes.contains { rest.hasPrefix($0) }
      guard isWhole, let bound = WindowOptions.bound(String(time), needsYear: false) else { continue }
      // In `07:00-07:05`, the second time is not an offset from UTC.
      if case .timeOfDay = bound, time.contains("-") { continue }
      // A date before a malformed time of day does not mean midnight.
      let next = rest.dropFirst().prefix { !separators.contains($0) }
      if !time.contains(":"), rest.first == " ", next.first?.isNumber == true, next.contains(":") {
        return nil
      }
      return (bound, rest)
    }
    return nil
  }

  private func mark(_ entry: Entry, in logs: ClosedRange<WallTime>, _ clock: ClockWords) throws -> UserMark {
    func moment(_ bound: TimeWindow.Bound, in range: ClosedRange<WallTime>) -> WallTime {
      TimeWindow(since: Self.dated(bound, like: logs, clock)).period(in: range).since ?? range.lowerBound
    }
    let start = moment(entry.start, in: logs)
    if case .timeOfDay = entry.start, start.nanoseconds &+ Self.day <= logs.upperBound.nanoseconds {
      throw failure(entry.line, "the logs reach this time on several days; add the date")
    }
    let end = entry.end.map { moment($0, in: start...WallTime(nanoseconds: start.nanoseconds &+ Self.day)) }
    if let end, end < start { throw failure(entry.line, "the period ends before it begins") }
    return UserMark(time: start, end: end, label: Redaction.quotation(entry.label))
  }

  /// Drops the parts of a date that the logs do not have, and supplies a missing year.
  private static func dated(_ bound: TimeWindow.Bound, like logs: ClosedRange<WallTime>, _ clock: ClockWords)
    -> TimeWindow.Bound
  {
    guard case .moment(let time) = bound else { return bound }
    guard let date = clock.date(logs.lowerBound) else { return .timeOfDay(time.nanoseconds % day) }
    guard [date, clock.date(time)].contains(where: { $0?.count == "MM-DD".count }) else { return bound }
    let moments = [logs.lowerBound, logs.upperBound].compactMap {
      WallTime(iso8601: String($0.iso8601.prefix(4) + time.iso8601.dropFirst(4)))
    }
    return .moment(moments.first(where: logs.contains) ?? moments.first ?? time)
  }

  private func place(_ line: Int) -> String { "\(ReadingError.escape(Redaction.path(path))):\(line)" }

  private func failure(_ line: Int, _ text: String) -> any Error {
    Console.fail("\(place(line)): \(text)", .malformedInput)
  }
}
