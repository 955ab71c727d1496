import LoggedErrors
import TraceEvents
import TraceIO

/// Tells the server's lines from those of other programs where no tag does, by the style of their headers.
///
/// A style is the server's once one of its lines is recognized. Without a header, a server writes only its runtime's failures and
/// the errors with which it starts or ends.
struct Loggers {
  struct Logger {
    fileprivate var style: HeaderStyle?
    fileprivate var isRecognized = false
    /// Whether a line shows a step of Raft or a sign of the program, and not only a format that the mapping knows.
    fileprivate var isProven = false
    /// Whether it wrote all lines before Raft began, as the program around a library does.
    fileprivate(set) var surroundsRaft = false
    var rates: [ServerID?: ErrorRates] = [:]
    var endsWithLevel = LogEnds()
    /// These count only if they have timestamps, as in a format whose levels are not recognized.
    var endsWithoutLevel = LogEnds()
  }

  /// The index for lines that count whatever their style.
  static let server = 0
  /// The index for other lines without a header.
  static let plain = 1
  /// Further styles are treated as plain text.
  private static let maximum = 32

  var all = [Logger(), Logger()]
  /// The index of the latest line's logger.
  private(set) var current = Loggers.server
  private var followsError = false

  /// Whether the latest line has a style that is not known to be the server's.
  var isInDoubt: Bool { current > Self.plain && !all[current].isRecognized }

  mutating func enter(_ line: Span<UInt8>, _ header: LineHeader?) {
    defer { if let header { followsError = header.level > .routine } }
    // The writer of these formats has been decided.
    if ForeignFormat(line) != nil { return current = Self.server }
    if let style = HeaderStyle(line, header) {
      if all[current].style != style { current = index(of: style) }
    } else if let header {
      if !header.isFailure(in: line) || line.matches("Error", at: header.end) || line.matches("Failed to ") {
        current = Self.plain
      } else if header.level == .fatal || !followsError {
        current = Self.server
      }
    } else if !followsError, line.byte(0) > UInt8(ascii: " ") {
      current = Self.plain
    }
  }

  /// Records that the latest line is the server's; plain text vouches for other plain text only if it shows a step of Raft.
  mutating func recognize(showsRaft: Bool = false, hasSign: Bool = false) {
    if showsRaft || hasSign { all[current].isProven = true }
    if current == Self.plain, !showsRaft { current = Self.server } else { all[current].isRecognized = true }
  }

  /// Records that the latest line may be the first that Raft logs in a process.
  mutating func noteBeginningOfRaft() {
    let others = all.indices.filter { $0 > Self.plain && $0 != current }
    guard let only = others.sole, !all.contains(where: \.isProven) else { return }
    all[only].surroundsRaft = true
  }

  /// Whether all lines of a logger count, as they do while no style is known to be the server's.
  ///
  /// - Parameter hasOneLogger: whether a server that logs JSON logs nothing else, although its mapping knows other formats.
  func isOwn(_ index: Int, hasOneLogger: Bool) -> Bool {
    if hasOneLogger, index > Self.plain, !all[index].isProven, all[index].style?.isJSON == false,
      all.contains(where: { $0.isProven && $0.style?.isJSON == true })
    {
      return false
    }
    let own = all.filter(\.isRecognized).compactMap(\.style)
    return index == Self.server || all[index].isRecognized || own.isEmpty
      || own.contains { all[index].style?.fits($0) == true }
  }

  private mutating func index(of style: HeaderStyle) -> Int {
    if let known = all.firstIndex(where: { $0.style == style }) { return known }
    guard all.count < Self.maximum else { return Self.plain }
    all.append(Logger(style: style))
    return all.count - 1
  }
}
