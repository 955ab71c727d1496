/// Why an input has no known format: what it looks like, and what the user can do.
struct Refusal {
  let found: String
  let advice: String

  private static let draft =
    "`raft-trace formats` lists the known formats; for another program's log, draft a mapping with "
    + "`raft-trace formats --draft LOG` (see Documentation/Mappings.md)"
  private static let addPrint =
    "if the program is your own, add the print that `raft-trace explain printing` shows"
  private static let giveLogs = "pass the log files of the servers"

  /// Describes the first bytes of an input; `ownMappings` are the names of the user's mappings.
  init(_ prefix: [UInt8], ownMappings: [String]) {
    let lines = prefix.split(separator: UInt8(ascii: "\n")).filter { !$0.starts(with: "```".utf8) }
    if ownMappings.isEmpty, let runner = CapturingRunner(reporting: lines) {
      found = "the results of `\(runner.rawValue)` without any server's state"
      advice =
        "by default that command hides what a passing test prints, so run `\(runner.command) > run.log 2>&1`; "
        + "if the servers print no states yet, add the print that `raft-trace explain printing` shows"
    } else if let kind = ForeignInput(prefix, lines: lines) {
      found = kind.name
      advice = kind.advice ?? Self.giveLogs
    } else if !ownMappings.isEmpty {
      let line = lines.first { RaftWords.occur(in: $0.span) } ?? lines.first ?? []
      found = ReadingError.quote(line.span)
      advice =
        "no line matches the mapping \(ownMappings.joined(separator: ", ")); "
        + "`raft-trace formats --test MAPPING LOG` shows how each line is read"
    } else {
      (found, advice) = Self.nearMiss(lines) ?? Self.unknownLog(prefix, lines)
    }
  }

  func error(file: String) -> ReadingError {
    ReadingError(file: file, kind: .unknownFormat(found: found, expected: "a trace or a log; \(advice)"))
  }

  /// Describes a first line that has most keys of a client history or a native trace; nil for any other.
  private static func nearMiss(_ lines: [ArraySlice<UInt8>]) -> (found: String, advice: String)? {
    guard let line = lines.first, line.first == UInt8(ascii: "{") else { return nil }
    let quoted = ReadingError.quote(line.span)
    if let problem = ClientHistoryReader.problem(ofRecord: line.span) {
      return (
        "what looks like a client history, but \(problem): \(quoted)",
        "Documentation/Inputs.md lists its keys"
      )
    }
    var keys: [String] = []
    var scanner = JSONScanner()
    do throws(JSONError) {
      try scanner.enterObject(line.span)
      while let key = try scanner.nextKey(line.span) {
        keys.append(key.text(in: line.span))
        try scanner.skipValue(line.span)
      }
    } catch {
      return nil
    }
    let hasServer = keys.contains("server")
    let hasEvent = keys.contains("event")
    let hasState = keys.contains("after") || keys.contains("before")
    guard [hasServer, hasEvent, hasState].count(where: { $0 }) > 1, !keys.contains("msg") else { return nil }
    let problem = hasEvent ? "with an unknown event" : "without the key \"event\""
    return (
      "what looks like a native trace, but \(problem): \(quoted)",
      "Documentation/TraceFormat.md lists its events"
    )
  }

  private static func unknownLog(_ prefix: [UInt8], _ lines: [ArraySlice<UInt8>]) -> (
    found: String, advice: String
  ) {
    if let (name, line) = MappingDetection.resemblance(of: prefix) {
      return (
        "a line that resembles a message of \(name), but is incomplete or changed: \(ReadingError.quote(line.span))",
        "pass the original log, or see how each line is read with `raft-trace formats --test \(name) LOG`"
      )
    }
    if let line = lines.first(where: { RaftWords.occur(in: $0.span) || $0.hasTerm }) {
      return (ReadingError.quote(line.span), "\(addPrint); \(draft)")
    }
    let firstLine = lines.first ?? []
    let first = ReadingError.quote(firstLine.span)
    let extent =
      prefix.count >= FormatTable.prefixLength ? " in its first \(FormatTable.prefixLength >> 10) KiB" : ""
    guard lines.prefix(20).contains(where: \.hasTimestamp) else {
      return (
        "text without any line about Raft\(extent), beginning with \(first)", "\(giveLogs); \(addPrint)"
      )
    }
    return (
      "a log without any line about Raft\(extent), beginning with \(first)",
      "pass a log that covers a start or an election, at level info or lower; "
        + "if the program uses words of its own, draft a mapping with `raft-trace formats --draft LOG`"
    )
  }
}

extension ArraySlice<UInt8> {
  /// Whether a timestamp begins among the first bytes of a line.
  var hasTimestamp: Bool {
    (0..<Swift.min(count, 80)).contains { offset in
      let isInNumber = offset > 0 && self[startIndex + offset - 1].isDigit
      return !isInNumber && Timestamp.read(span, at: offset) != nil
    }
  }

  /// Whether a line has the word "term".
  fileprivate var hasTerm: Bool {
    split { !$0.isLetter }.contains { $0.lazy.map(\.lowercased).elementsEqual("term".utf8) }
  }
}
