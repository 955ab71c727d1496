import Foundation
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Only the last segment of a write-ahead log may end in a torn write")
struct EtcdWALSegmentTests {
  enum Damage: CaseIterable {
    case zeroedSectors, zeroedLength, zeroedTail, cutInRecord, cutBetweenRecords, changedByte, zeroedHeader

    func apply(to log: WALWriter) -> [UInt8] {
      var bytes = log.bytes
      func zero(_ range: Range<Int>) { for i in range { bytes[i] = 0 } }
      switch self {
      case .zeroedSectors: zero(1024..<2048)
      case .zeroedLength: zero(log.ends[3]..<log.ends[3] + 8)
      case .zeroedTail: zero(log.ends[3]..<bytes.count)
      case .cutInRecord: bytes.removeLast(20)
      case .cutBetweenRecords: bytes = Array(bytes[..<log.ends[3]])
      case .changedByte: bytes[log.ends[3] + 100] ^= 1
      case .zeroedHeader: zero(0..<512)
      }
      return bytes
    }
  }

  private let segments: [WALWriter]

  init() {
    var segments: [WALWriter] = []
    for number in UInt64(0)..<3 {
      var log = WALWriter(sum: segments.last?.sum ?? 0)
      log.metadata(node: 1)
      for i in UInt64(1)...4 { log.entry(number * 4 + i, term: 1, String(repeating: "x", count: 900)) }
      segments.append(log)
    }
    self.segments = segments
  }

  /// The numbers of the segments that errors name.
  private func damaged(_ contents: [[UInt8]], keepsGoing: Bool = true) throws -> [Int?] {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let paths = contents.indices.map { "\(folder.path)/000000000000000\($0)-000000000000000\($0 * 4).wal" }
    for (path, bytes) in zip(paths, contents) { try Data(bytes).write(to: URL(filePath: path)) }
    var input = try TraceInput(
      paths: paths, table: FormatTable(), symbols: TraceSymbols(), continuesBehindBadLines: keepsGoing)
    var events: [TraceEvent] = []
    while input.read(into: &events) != nil {}
    return input.files.flatMap(\.errors).map { paths.firstIndex(of: $0.file) }
  }

  @Test("Intact segments have no error, with or without unused space")
  func intact() throws {
    #expect(try damaged(segments.map(\.bytes), keepsGoing: false) == [])
    #expect(try damaged(segments.map { $0.bytes + [UInt8](repeating: 0, count: 4096) }) == [])
  }

  @Test(
    "Damage in an earlier segment is an error that names it", arguments: TestScale.sample(Damage.allCases),
    [0, 1])
  func earlier(_ damage: Damage, segment: Int) throws {
    var contents = segments.map(\.bytes)
    contents[segment] = damage.apply(to: segments[segment])
    #expect(try damaged(contents) == [segment])
    let error = #expect(throws: ReadingError.self) { try damaged(contents, keepsGoing: false) }
    #expect(error?.file.hasSuffix("\(segment)-000000000000000\(segment * 4).wal") == true)
  }

  @Test(
    "The same damage in the last segment is a torn write, except for a changed byte",
    arguments: Damage.allCases)
  func last(_ damage: Damage) throws {
    let contents = [segments[0].bytes, segments[1].bytes, damage.apply(to: segments[2])]
    #expect(try damaged(contents, keepsGoing: false) == (damage == .changedByte ? [2] : []))
  }
}
