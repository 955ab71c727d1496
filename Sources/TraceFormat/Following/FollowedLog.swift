/// One followed file or pipe: its lines wait until their format is known, and then go to a reader.
final class FollowedLog {
  let name: String
  /// Whether it was found in a folder, where files in no known format are skipped.
  let isInFolder: Bool
  var lines: LiveLines
  /// The line reader and the file's number in the `TraceInput`; nil until the format is known.
  private(set) var opened: (reader: LineReader, file: Int)?
  /// Whether the last read found nothing new.
  var isIdle = false
  var hasEnded = false
  /// Why the log was not read, or not to its end.
  var fault: ReadingError?
  /// The number of places at which lines may be lost.
  private(set) var gapCount = 0
  /// How many of the reader's errors were passed on as notices.
  var reportedErrorCount = 0

  /// The latest lines, while the format is unknown.
  private(set) var head: [UInt8] = []
  /// Whether the head has lines that no detection has seen.
  var hasNewHead = false
  /// The header of a native trace, which a rotated file may repeat.
  private var header: [UInt8]?
  /// The line number of the first line in `head`.
  private var headNumber = 1
  private var isAtStartOfFile = true
  /// Whether positions were ever cited under another name.
  private var isRenamed = false
  private let feed = AppendedLines()

  private static let byteOrderMark: [UInt8] = [0xef, 0xbb, 0xbf]
  /// The cause of the error by which a reader learns of a gap.
  static let gapKind = ReadingError.Kind.malformed(found: "a gap", expected: "the next line")

  init(_ source: any LiveSource, name: String, isInFolder: Bool) {
    self.name = name
    self.isInFolder = isInFolder
    lines = LiveLines(source)
  }

  /// Accepts the lines that `lines` has just delivered, the first of which has this number.
  func take(_ bytes: [UInt8], from number: Int) {
    guard !bytes.isEmpty else { return }
    var bytes = bytes
    if isAtStartOfFile {
      if bytes.starts(with: Self.byteOrderMark) { bytes.removeFirst(Self.byteOrderMark.count) }
      // The newline of a repeated header stays, so that the line numbers do not shift.
      if let header, bytes.starts(with: header) { bytes.removeFirst(header.count - 1) }
      isAtStartOfFile = false
    }
    guard opened == nil else { return feed.append(bytes, from: number) }
    if head.isEmpty { headNumber = number }
    head += bytes
    hasNewHead = true
  }

  func noteRotation() { isAtStartOfFile = true }

  /// Tells the reader that lines may be missing here.
  func noteGap() {
    guard opened != nil else { return dropHead() }
    gapCount += 1
    feed.append(ReadingError(file: name, kind: Self.gapKind), at: lines.count)
  }

  /// Discards the lines in which no format was detected.
  func dropHead() {
    head = []
    hasNewHead = false
  }

  /// Hands the waiting lines to a new reader.
  ///
  /// - Parameter probe: the reader in whose lines the format was detected.
  func open(as format: InputFormat, like probe: LineReader, file: Int) -> LineReader {
    if case .native = format, let end = head.firstIndex(of: UInt8(ascii: "\n")),
      case let first = Array(head[...end]), NativeHeader.isHeader(first.span)
    {
      header = first
    }
    feed.append(head, from: headNumber)
    dropHead()
    let reader = LineReader(growing: feed, like: probe)
    if reader.isUnwrapped, format.mapping == nil { reader.keepSources(ofTraceAmong: [format]) }
    opened = (reader, file)
    return reader
  }

  /// Makes positions cite the file that holds their line now.
  func locateRotatedFiles(in symbols: TraceSymbols) {
    let names = lines.source.presentNames
    guard !names.isEmpty, names != [name] || isRenamed else { return }
    isRenamed = true
    let sequels = zip(names, [0] + lines.rotationOffsets).map {
      TraceSymbols.Sequel(file: symbols.file($0), offset: UInt32(clamping: $1))
    }
    symbols.setSequels(sequels, of: symbols.file(name))
  }
}
