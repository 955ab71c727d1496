import TraceFormat

/// Files that can be read twice, even if they are pipes.
final class RereadableFiles {
  /// The name of each file in a report.
  let names: [String]
  /// What the latest check has read.
  var kept: KeptTrace?
  private let pipes: HeldPipes

  init(_ paths: [String]) throws {
    names = paths.map(InputPath.name(of:))
    pipes = try HeldPipes(opening: paths)
    pipes.allowAnyLength()
  }

  /// Opens a file at its start.
  func source(_ file: Int) throws(ReadingError) -> ByteSource { try ByteSource(path: names[file]) }

  func sources() throws(ReadingError) -> [ByteSource] {
    try names.indices.map { (file) throws(ReadingError) in try source(file) }
  }
}
