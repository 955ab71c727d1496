/// Orders the lines of a file as they happened, which is from the end in a file that has its newest line first.
package struct LineOrder: Sendable {
  private var reversedFiles: Set<FileID> = []

  init() {}

  init(_ symbols: TraceSymbols) {
    let files = (0..<UInt32(symbols.fileNames.count)).map { FileID($0) }
    // Only a reversed file maps line 0 to another ordinal.
    reversedFiles = Set(files.filter { symbols.ordinal(ofLine: 0, in: $0) != 0 })
  }

  /// A value for comparisons only, which is greater for a later line of the same file.
  package func rank(_ position: SourcePosition) -> SourcePosition {
    var position = position
    if reversedFiles.contains(position.file) { position.line = .max - position.line }
    return position
  }
}

extension LineOrder {
  /// False for lines of different files.
  func isLater(_ line: SourcePosition, than other: SourcePosition) -> Bool {
    line.file == other.file && rank(other) < rank(line)
  }
}
