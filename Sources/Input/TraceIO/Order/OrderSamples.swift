/// The times at evenly spaced offsets of a large uncompressed file, which show whether its pieces are in the wrong order.
struct OrderSamples {
  private static let count = 128
  private static let length = 4 << 10

  private var times: [Int64] = []

  /// Takes samples only of a file or a pipe that is small enough to be reordered.
  init(of path: String) {
    guard !InputPath.isPipe(path), let file = (try? InputPath.open(path)) as? any SeekableStream,
      let length = file.length(upTo: OrderedEntries.heldLengthMaximum / 2), length >= Self.length
    else { return }
    var clock: LineClock?
    var bytes = [UInt8](repeating: 0, count: Self.length)
    for sample in 0...Self.count {
      file.offset = (length - Self.length) * sample / Self.count
      let count = try? file.read(into: &bytes, from: 0)
      let text = Array(bytes.prefix(count ?? 0).drop { $0 != 0x0a })
      if times.isEmpty { clock = LineClock(for: LineReader(text: text)) }
      LineReader(text: text).forEachLine { line, origin in
        guard let time = clock?.time(of: line, origin) else { return true }
        times.append(time)
        return false
      }
    }
  }

  /// Whether the times start again in a period that was not covered before.
  ///
  /// The logs of several servers, one after the other, cover the same period.
  var showPieces: Bool {
    let starts = times.indices.filter { $0 == 0 || times[$0].stepBack(from: times[$0 - 1]) > .second }
    let runs = zip(starts, starts.dropFirst() + [times.count]).map { times[$0..<$1] }
    return runs.indices.dropFirst().contains { run in
      let covered = runs[run].count { time in
        runs[..<run].contains { time >= $0.min() ?? .max && time <= $0.max() ?? .min }
      }
      return runs[run].count > 1 && covered * 2 < runs[run].count
    }
  }
}
