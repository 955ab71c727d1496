/// The complete lines of a live source, numbered continuously across rotations.
struct LiveLines {
  enum Piece {
    /// Each line ends with a newline, except the last one of a source that has ended.
    case lines([UInt8])
    case rotation(Rotation, cutsLine: Bool)
    /// A line exceeded the length limit and is left out.
    case longLine
    case nothingYet
    case end
  }

  let source: any LiveSource
  /// The number of lines that were delivered.
  private(set) var count = 0
  /// The number of lines before each file but the first.
  private(set) var rotationOffsets: [Int] = []

  /// The start of a line whose end has not arrived.
  private var partial: [UInt8] = []
  private var isSkippingLine = false
  private var queued: Piece?

  private static let newline = UInt8(ascii: "\n")

  init(_ source: any LiveSource) { self.source = source }

  var hasPartialLine: Bool { !partial.isEmpty || isSkippingLine }

  mutating func next() throws(ReadingError) -> Piece {
    if let piece = queued.take() { return piece }
    switch try source.read() {
    case .bytes(let bytes): return take(bytes)
    case .nothingYet: return .nothingYet
    case .rotation(let rotation):
      let cutsLine = hasPartialLine
      partial = []
      isSkippingLine = false
      rotationOffsets.append(count)
      return .rotation(rotation, cutsLine: cutsLine)
    case .end:
      guard !partial.isEmpty else { return .end }
      defer {
        partial = []
        queued = .end
      }
      count += 1
      return .lines(partial)
    }
  }

  private mutating func take(_ bytes: [UInt8]) -> Piece {
    var bytes = bytes[...]
    if isSkippingLine {
      // The newline stays, so that an empty line takes the number of the long one.
      bytes = bytes.drop { $0 != Self.newline }
      isSkippingLine = bytes.isEmpty
    }
    guard let last = bytes.lastIndex(of: Self.newline) else {
      partial += bytes
      guard partial.count > LineReader.lineLengthMaximumDefault else { return .lines([]) }
      partial = []
      isSkippingLine = true
      return .longLine
    }
    let lines = partial + bytes[...last]
    partial = Array(bytes[(last + 1)...])
    count += lines.span.newlineCount
    return .lines(lines)
  }
}
