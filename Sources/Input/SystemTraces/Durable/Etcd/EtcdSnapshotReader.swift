import ProtobufDecoding
import SwiftProtobuf
package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads an etcd snapshot file, `member/snap/*.snap`: its last entry, which is committed, and its configuration.
///
/// Raft §7 · etcd, `server/etcdserver/api/snap`.
///
/// The file does not name its server; the write-ahead log in `../wal`, or beside it, does. The state machine is not compared,
/// because it holds counters that differ between correct servers.
package struct EtcdSnapshotReader: TraceReader {
  private static let lengthMaximum = 1 << 30

  package let dialect = SourceDialect.durable(.onApply)
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let position: SourcePosition
  private let interpreter: EtcdWALInterpreter

  /// Reads the file as one record, line 1; `names` is shared by the readers of one input.
  package init(_ lines: LineReader, symbols: TraceSymbols, names: ServerAliases? = nil) {
    self.lines = lines
    position = SourcePosition(file: symbols.file(lines.name), line: 1)
    interpreter = EtcdWALInterpreter(symbols: symbols, names: names)
  }

  /// Whether the bytes begin with the tags of a checksum, a snapshot and its state machine, which is JSON.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    var offset = 0
    for tag: UInt8 in [0x08, 0x12, 0x0a] {
      guard offset < prefix.count, prefix[offset] == tag else { return false }
      repeat { offset += 1 } while offset < prefix.count && prefix[offset] & 0x80 != 0
      offset += 1
    }
    return offset < prefix.count && prefix[offset] == UInt8(ascii: "{")
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    guard tally.lines == 0 else { return false }
    tally.lines = 1
    let end = try end(of: lines.readToEnd(lengthMaximum: Self.lengthMaximum))
    guard let log = owner else {
      throw malformed(
        "a snapshot without a write-ahead log", expected: "the log in ../wal, which identifies the server")
    }
    let snapshot = Snapshot(
      lastIncludedIndex: LogIndex(end.index), lastIncludedTerm: .known(Term(end.term)),
      configuration: Observed(interpreter.configuration(end.membership)))
    let countBefore = events.count
    log.note(stored: snapshot, position, &events)
    tally.events = events.count - countBefore
    return false
  }

  private mutating func end(of bytes: [UInt8]) throws(ReadingError) -> WALSnapshotEnd {
    guard let file = WALSnapshotFile(protobuf: bytes.span) else {
      throw malformed(
        "\(bytes.count) bytes of truncated or corrupt data", expected: "a protobuf-encoded snapshot")
    }
    let data = [UInt8](file.data)
    var sum = CRC32C()
    sum.update(data.span)
    guard sum.value == file.checkSum else {
      throw malformed("a snapshot with a checksum mismatch", expected: "an intact snapshot")
    }
    guard let end = WALSnapshotContents(protobuf: data.span)?.end, end.index > 0 else {
      throw malformed("a snapshot that covers no entry", expected: "the index and term of its last entry")
    }
    return end
  }

  /// The empty log of the server that the first readable WAL segment of the same data directory names.
  private var owner: DurableLog? {
    let folder = lines.name.lastIndex(of: "/").map { String(lines.name[...$0]) } ?? "./"
    let paths = [folder + "../wal/", folder].flatMap { place in Folder.names(in: place).map { place + $0 } }
    for path in paths where path.hasSuffix(".wal") {
      guard let source = try? ByteSource(path: path) else { continue }
      let prefix = LineReader(source).prefix(4096)
      var frames = EtcdWALFrames()
      while let frame = try? frames.next(prefix.span) {
        if case .record(.metadata(let node, let cluster)) = EtcdWALRecord.Reading(frame) {
          return interpreter.emptyLog(of: node, in: cluster)
        }
      }
    }
    return nil
  }

  private mutating func malformed(_ found: String, expected: String) -> ReadingError {
    tally.badLines += 1
    return ReadingError(file: lines.name, line: 1, kind: .malformed(found: found, expected: expected))
  }
}
