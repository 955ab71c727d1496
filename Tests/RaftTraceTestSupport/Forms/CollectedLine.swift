import TraceFormat

/// A line of a sample as a collector has it: with a pod and the time of its arrival.
struct CollectedLine: Sendable {
  var text: String
  let origin: String?
  let pod: String
  /// Counts the collector's milliseconds.
  let tick: Int

  /// The lines of all logs in turn, with those of an unrelated pod between them.
  static func merging(_ logs: [LogText]) -> [CollectedLine] {
    var merged: [CollectedLine] = []
    for row in 0..<logs.reduce(0, { max($0, $1.lines.count) }) {
      if row % 4 == 0 {
        let request = #"10.1.2.3 - - "GET /health,\#(row) HTTP/1.1" 200"#
        merged.append(CollectedLine(text: request, origin: nil, pod: "web-0", tick: merged.count))
      }
      for log in logs where row < log.lines.count {
        let line = log.lines[row]
        merged.append(
          CollectedLine(text: line.text, origin: line.origin, pod: "db-\(log.server)", tick: merged.count))
      }
    }
    return merged
  }

  /// The lines of one log.
  static func all(of log: LogText) -> [CollectedLine] {
    log.lines.enumerated().map { CollectedLine(text: $1.text, origin: $1.origin, pod: log.server, tick: $0) }
  }

  /// `10:00:01.100`.
  var clock: String {
    "10:\(digits(tick / 60000, 2)):\(digits(tick / 1000 % 60, 2)).\(digits(tick % 1000, 3))"
  }
  var iso: String { "2026-01-05T\(clock)Z" }
  var isoWithNanoseconds: String { "2026-01-05T\(clock)000000Z" }
  var milliseconds: Int { 1_767_607_200_000 + tick }
  /// The text as a JSON string.
  var json: String { Self.json(text) }

  /// The text as a CSV field.
  var csv: String { "\"" + text.replacing("\"", with: "\"\"") + "\"" }

  /// The text in pieces of at most 50 characters.
  var pieces: [(text: String, isLast: Bool)] {
    let characters = Array(text)
    return stride(from: 0, to: characters.count, by: 50).map {
      (String(characters[$0...].prefix(50)), $0 + 50 >= characters.count)
    }
  }

  static func json(_ text: String) -> String {
    var escaped = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\t": escaped += "\\t"
      case "\"", "\\": escaped += "\\\(scalar)"
      case "\n": escaped += "\\n"
      case "\u{1b}": escaped += "\\u001b"
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped + "\""
  }

  /// The lines of a record, of which only the one at `cited` has the origin of this line.
  func record(_ lines: [String], cited: Int = 0) -> [LogText.Line] {
    lines.enumerated().map { LogText.Line($1, origin: $0 == cited ? origin : nil) }
  }

  private func digits(_ number: Int, _ count: Int) -> String {
    String(repeating: "0", count: max(count - String(number).count, 0)) + String(number)
  }
}
