import TraceEvents
import TraceIO

/// Detects lines whose last number may be truncated, at the end of an excerpt or at a terminal's width.
///
/// A number is suspect if it is a prefix of a recent number or of its successor: 1225 after 12256. It is
/// rejected if the neighboring lines contradict it, if no line of the same log follows, or if the line is
/// exactly as long as the longest so far, which suggests a terminal's width.
struct LineEnds {
  enum Verdict {
    case whole
    /// The next line decides.
    case doubtful
    case cut
  }

  fileprivate struct Ending: Equatable {
    /// The text before the number, such as `term `.
    var word: [UInt8]
    var number: UInt64
  }

  private static let memory = 8
  /// The latest distinct numbers that ended a line.
  private var endings: [Ending] = []
  private var longest = 0
  /// The length of the lines that were wrapped or cut; nil if none seem to be.
  var terminalWidth: Int?
  /// Whether that has happened to many lines.
  var areWrapped = false

  /// Classifies a line that matches a rule.
  ///
  /// - Parameter mayFall: whether the last number is a count, which unlike a term or an index often has fewer digits than before.
  mutating func consider(_ line: Span<UInt8>, mayFall: Bool) -> Verdict {
    let isAsLong = line.count == longest && !mayFall
    defer { longest = max(longest, line.count) }
    guard let ending = Ending(of: line) else { return .whole }
    if endings.contains(where: { $0.word == ending.word && Self.mayBegin(ending.number, $0.number) }) {
      return isAsLong ? .cut : .doubtful
    }
    if !endings.contains(ending) { endings = endings.suffix(Self.memory - 1) + [ending] }
    return .whole
  }

  /// Whether the lines around a doubtful one show that its last number is only the beginning of the true one.
  func isCut(_ line: Span<UInt8>, before next: Span<UInt8>) -> Bool {
    guard let ending = Ending(of: line.extracting(0..<PageText.end(of: line))) else { return false }
    let following = (0..<next.count).compactMap { last in
      next.byte(last + 1).isDigit ? nil : Ending(of: next.extracting(0...last))
    }
    if let same = following.first(where: { $0.word == ending.word }) {
      return Self.mayBegin(ending.number, same.number)
    }
    // A single digit begins many numbers by chance, as term 1 does after a restore.
    guard ending.number > 9,
      !following.contains(where: { $0.number == ending.number && $0.word.last?.isOne(of: " =") == true }),
      let previous = endings.last(where: { $0.word == ending.word })
    else { return false }
    return Self.mayBegin(ending.number, previous.number)
  }

  /// Whether two lines appear to come from the same log, judged by their first three bytes.
  static func areFromSameLog(_ a: Span<UInt8>, _ b: Span<UInt8>) -> Bool {
    let own = (LinePrefix.contents(of: a)?.lowerBound ?? 0, LinePrefix.contents(of: b)?.lowerBound ?? 0)
    return a.count > own.0 + 2 && b.count > own.1 + 2
      && (0..<3).allSatisfy { a[own.0 + $0].isLike(b[own.1 + $0]) }
  }

  /// Whether the digits of `short` are a proper prefix of those of `long` or `long + 1`.
  private static func mayBegin(_ short: UInt64, _ long: UInt64) -> Bool {
    var next = (long + 1) / 10
    var long = long / 10
    while long > 0 || next > 0 {
      if short > 0, long == short || next == short { return true }
      long = long / 10
      next = next / 10
    }
    return false
  }
}

extension Template {
  var endsInCount: Bool {
    parts.last?.isPlaceholder == true
      && (placeholders.last?.target == .field(.event(.count))
        || placeholders.last?.target == .field(.message(.count)))
  }
}

extension UInt8 {
  /// Whether two bytes are equal or both digits, since timestamps differ between lines.
  fileprivate func isLike(_ other: UInt8) -> Bool { self == other || isDigit && other.isDigit }
}

extension LineEnds.Ending {
  private static let wordLength = 5

  /// Nil unless the line ends in a number of at most 18 digits.
  fileprivate init?(of line: Span<UInt8>) {
    var start = line.count
    while start > 0, line[start - 1].isDigit { start -= 1 }
    guard start < line.count, line.count - start < 19 else { return nil }
    number = (start..<line.count).reduce(into: 0) { $0 = $0 * 10 + UInt64(line[$1] - UInt8(ascii: "0")) }
    word = (max(start - Self.wordLength, 0)..<start).map { line[$0] }
  }
}
