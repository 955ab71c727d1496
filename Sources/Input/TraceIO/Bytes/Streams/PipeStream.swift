/// A pipe or standard input from its first byte on; several streams of one pipe share a `PipeCopy`.
final class PipeStream: SeekableStream {
  let copy: PipeCopy
  var offset = 0

  init(_ copy: PipeCopy) {
    self.copy = copy
    copy.addStream()
  }

  deinit { copy.removeStream() }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    let count = try copy.read(at: offset, into: output)
    offset += count
    return count
  }

  func length(upTo maximum: Int) -> Int? {
    let other = PipeStream(copy)
    var bytes = [UInt8](repeating: 0, count: 1 << 16)
    while other.offset <= maximum, let count = try? other.read(into: &bytes, from: 0) {
      if count == 0 { return other.offset }
    }
    return nil
  }
}

/// While this value lives, the pipes among some paths can be opened again, however far they were read.
package struct HeldPipes {
  private var streams: [PipeStream] = []

  /// Holds the pipes that are already open.
  package init(among paths: [String]) { streams = paths.compactMap(PipeCopy.existing).map(PipeStream.init) }

  /// Opens the other pipes too.
  package init(opening paths: [String]) throws(ReadingError) {
    self.init(among: paths)
    for path in paths where InputPath.isPipe(path) { streams.append(PipeStream(try PipeCopy(opening: path))) }
  }

  /// Keeps what was read from each pipe for whoever opens it next.
  package func park() { for stream in streams { stream.copy.park() } }

  /// Lifts the limit on the temporary files, for a command that reads all of its input twice.
  package func allowAnyLength() { for stream in streams { stream.copy.allowAnyLength() } }
}
