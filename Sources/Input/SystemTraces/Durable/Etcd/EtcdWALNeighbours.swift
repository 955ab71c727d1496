import TraceEvents
import TraceIO

/// The segments before and after one segment of etcd's write-ahead log, found by their names in its folder.
///
/// A segment is named `SEQUENCE-INDEX.wal`, both in 16 hexadecimal digits. etcd syncs a segment before it creates the
/// next one, so only the last segment can end in a torn write.
struct EtcdWALNeighbours {
  private var earlier: String?
  private var later: (path: String, isNext: Bool)?

  /// Lists the folder of a segment; a file with another kind of name has no neighbours.
  init(of path: String) {
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
    guard let own = Self.sequence(of: path.dropFirst(folder.count)) else { return }
    let segments = Folder.names(in: folder.isEmpty ? "." : folder).compactMap { name in
      Self.sequence(of: name[...]).map { (sequence: $0, path: folder + name) }
    }
    earlier = segments.filter { $0.sequence < own }.max { $0.sequence < $1.sequence }?.path
    later = segments.filter { $0.sequence > own }.min { $0.sequence < $1.sequence }.map {
      ($0.path, $0.sequence - own == 1)
    }
  }

  /// Whether no later segment exists.
  var isLast: Bool { later == nil }

  /// The checksum with which the segment must end: the next segment repeats it in its first record.
  var finalCheckSum: UInt32? {
    guard let later, later.isNext, let prefix = Self.prefix(of: later.path) else { return nil }
    var frames = EtcdWALFrames()
    guard let first = try? frames.next(prefix.span), first.type == 4 else { return nil }
    return first.checkSum
  }

  /// An error for the previous segment, if its beginning is so damaged that no reader recognizes it.
  var damagedPredecessor: ReadingError? {
    guard let earlier, let prefix = Self.prefix(of: earlier), !EtcdWALReader.recognizes(prefix.span) else {
      return nil
    }
    return ReadingError(
      file: earlier, line: 1,
      kind: .malformed(found: "no valid segment header", expected: "a checksum record and a metadata record"))
  }

  private static func prefix(of path: String) -> [UInt8]? {
    (try? ByteSource(path: path)).map { $0.prefix(4096) }
  }

  private static func sequence(of name: Substring) -> UInt64? {
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count > 1, RotatedName(String(name)).log == parts[0] + ".wal" else { return nil }
    let numbers = parts[0].split(separator: "-")
    guard numbers.count == 2, numbers.allSatisfy({ $0.count == 16 }) else { return nil }
    return UInt64(numbers[0], radix: 16)
  }
}
