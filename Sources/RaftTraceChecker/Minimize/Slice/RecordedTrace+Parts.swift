import TraceFormat

extension RecordedTrace {
  /// The trace of a subset of the lines, each with its original position.
  ///
  /// An unreadable line is kept if it lies between two kept lines of its input.
  func part(_ places: [Int]) -> RecordedTrace {
    var result = emptied(dialects: dialects)
    result.lines = places.map { lines[$0] }
    for gap in gaps {
      let before = places.firstIndex { $0 >= gap.before } ?? places.count
      let hasEarlier = places[..<before].contains { lines[$0].input == gap.input }
      let hasLater = places[before...].contains { lines[$0].input == gap.input }
      if hasEarlier && hasLater { result.gaps.append((before: before, input: gap.input)) }
    }
    return result
  }

  /// The same lines as a single input; nil if two inputs refer to the same file.
  ///
  /// The dialect is what holds for every input. A server's lines from two inputs have no order, and after joining only their
  /// files keep them apart.
  func joined() -> RecordedTrace? {
    var inputs: [FileID: Int] = [:]
    for line in lines
    where inputs.updateValue(line.input, forKey: line.event.position.file).isKnownToDiffer(from: line.input) {
      return nil
    }
    var result = emptied(dialects: [SourceDialect(common: dialects)])
    result.lines = lines.map { Line($0.event) }
    result.gaps = gaps.map { (before: $0.before, input: 0) }
    return result
  }

  /// The same lines without the given claims of completeness.
  func withdrawing(_ claims: TraceClaims) -> RecordedTrace {
    var result = self
    for i in result.dialects.indices {
      if claims.contains(.isComplete) { result.dialects[i].isComplete = false }
      if claims.contains(.isComplete), result.dialects[i].coverage == .whole {
        result.dialects[i].coverage = .unknown
      }
      if claims.contains(.showsMessages) { result.dialects[i].showsMessages = false }
    }
    guard claims.contains(.isComplete) else { return result }
    for i in lines.indices where !lines[i].event.alwaysLogs.isEmpty {
      result.lines[i].event.alwaysLogs = LoggedSteps()
    }
    return result
  }

  /// Whether the source of a line shows every message.
  func showsMessages(of place: Int) -> Bool { dialects[lines[place].input].showsMessages }

  /// The claims of completeness that any of the sources makes.
  var claims: TraceClaims {
    var claims: TraceClaims = []
    if dialects.contains(where: \.rulesOutMissingLines) { claims.insert(.isComplete) }
    if dialects.contains(where: \.showsMessages) { claims.insert(.showsMessages) }
    return claims
  }
}

extension SourceDialect {
  /// Whether a violation may rest on the absence of a line.
  var rulesOutMissingLines: Bool { needs.suggests(.everyChange) || coverage == .whole }
}

/// A dialect's claims that an event without a line did not happen.
struct TraceClaims: OptionSet {
  var rawValue: UInt8

  static let isComplete = TraceClaims(rawValue: 1)
  static let showsMessages = TraceClaims(rawValue: 2)
}
