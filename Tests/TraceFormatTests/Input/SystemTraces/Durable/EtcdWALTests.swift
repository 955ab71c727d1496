import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Write-ahead logs of etcd")
struct EtcdWALTests {
  private static var log: WALWriter {
    var log = WALWriter()
    log.metadata(node: 0x8e9e_05c5_2164_694d)
    log.snapshot(0, term: 0)
    log.entry(1, term: 1, "n1", isChange: true)
    log.state(term: 2, vote: 0xa1, commit: 1)
    log.entry(2, term: 2, "put a")
    log.entry(3, term: 2, "put b")
    log.state(term: 3, vote: 0, commit: 2)
    log.entry(3, term: 3, "put c")
    log.state(term: 3, vote: 0, commit: 3)
    return log
  }

  private static let story = [
    "2 start", "4 append 1 (1)", "5 term 2 for a1", "5 commit 1 (1)", "6 append 2 (2)", "7 append 3 (2)",
    "8 term 3 for nobody", "8 commit 2 (2)", "9 cut 3", "9 append 3 (3)", "10 term 3 for nobody",
    "10 commit 3 (3)",
  ]

  @Test("Terms, votes, entries, overwrites and commits become events")
  func records() {
    let reading = DurableReading(Self.log.bytes)
    #expect(reading.format == "etcd-wal")
    #expect(reading.errors.isEmpty)
    #expect(reading.story == Self.story)
    #expect(reading.events.allSatisfy { reading.symbols[$0.server] == "8e9e05c52164694d" })
  }

  @Test("The space after the last record is no fault")
  func reservedSpace() {
    var log = Self.log
    log.reserve(4096)
    #expect(DurableReading(log.bytes).story == Self.story)
  }

  @Test("A snapshot beyond the end of the log replaces it")
  func snapshot() {
    var log = Self.log
    log.snapshot(2, term: 2)
    log.snapshot(20, term: 3)
    log.entry(21, term: 3, "x")
    #expect(
      DurableReading(log.bytes).story
        == Self.story + ["11 own snapshot 2", "12 snapshot 20", "13 append 21 (3)"])
  }

  @Test("The membership that etcd stores with a snapshot is read, joint ones too")
  func membership() throws {
    var log = Self.log
    log.snapshot(2, term: 2, voters: [0xa1, 0xb2], outgoing: [0xa1])
    let reading = DurableReading(log.bytes)
    guard case .snapshotTaken(let snapshot) = try #require(reading.events.last).kind else {
      Issue.record("no snapshot")
      return
    }
    let configuration = reading.symbols[try #require(snapshot.configuration.value)]
    #expect(configuration.voters.map { reading.symbols[$0] }.sorted() == ["a1", "b2"])
    #expect(configuration.outgoingVoters.map { reading.symbols[$0] } == ["a1"])
    #expect(configuration.learners.isEmpty)
  }

  @Test("A dump gives the same events, payloads too")
  func dump() {
    let dump = DurableReading(
      """
      {"wal": "0", "rec": "metadata", "node": "8e9e05c52164694d", "cluster": "9"}
      {"wal": "0", "rec": "state", "term": 2, "vote": "a1", "commit": 0}
      {"wal": "0", "rec": "entry", "term": 2, "index": 1, "type": "normal", "bytes": 0, "sha1": "da39a3ee5e"}
      {"wal": "0", "rec": "entry", "term": 2, "index": 2, "type": "normal", "bytes": 3, "sha1": "a9993e3647"}

      """)
    var log = WALWriter()
    log.metadata(node: 0x8e9e_05c5_2164_694d)
    log.state(term: 2, vote: 0xa1, commit: 0)
    log.entry(1, term: 2)
    log.entry(2, term: 2, "abc")
    #expect(dump.format == "etcd-wal-dump")
    #expect(dump.errors.isEmpty)
    #expect(dump.events.map(\.kind) == DurableReading(log.bytes).events.map(\.kind))
  }

  @Test("A log that is truncated anywhere is read as far as its records are whole, without an error")
  func torn() {
    let log = Self.log
    for length in log.ends[1]...log.bytes.count {
      let reading = DurableReading(Array(log.bytes.prefix(length)))
      #expect(reading.errors.isEmpty)
      let records = log.ends.count { $0 <= length }
      #expect(reading.story == Self.story.filter { Int($0.split(separator: " ")[0])! <= records })
    }
  }

  @Test(
    "A changed byte is reported with its record, and earlier records are kept",
    arguments: TestScale.sample([UInt8(0x01), 0x04, 0x80, 0xff]))
  func corrupted(flipping bits: UInt8) {
    let log = Self.log
    // The frames by which the format is recognized stay.
    for record in 3...log.ends.count {
      let kept = Self.story.filter { Int($0.split(separator: " ")[0])! < record }
      let start = log.ends[record - 2]
      let end = log.ends[record - 1]
      // A frame has eight bytes of length, two of type, the check sum and the data, and then padding.
      let checked = start + 10
      let padding = start + 8 + Int(log.bytes[start])
      for place in start..<end {
        var bytes = log.bytes
        bytes[place] ^= bits
        let reading = DurableReading(bytes)
        let lines = reading.errors.map { $0.line }
        if place < checked {
          // No check sum covers these: a greater length looks like a torn write, and a type like another type.
          #expect(reading.story.starts(with: kept) && lines.allSatisfy { $0 == record }, "byte \(place)")
        } else if place < padding {
          #expect(lines == [record] && reading.story == kept, "byte \(place)")
        } else {
          #expect(lines.isEmpty && reading.story == Self.story, "byte \(place)")
        }
      }
    }
  }

  @Test("Data whose check sum does not fit are not believed")
  func checkSum() {
    let log = Self.log
    var bytes = log.bytes
    let data = bytes.indices.last { bytes[$0] == UInt8(ascii: "b") && bytes[$0 - 1] == UInt8(ascii: " ") }!
    bytes[data] = UInt8(ascii: "x")
    let reading = DurableReading(bytes)
    #expect(reading.errors.count == 1)
    #expect(reading.errors.first?.line == 7)
    #expect(reading.story == Array(Self.story.prefix { !$0.hasPrefix("7") }))
  }

  @Test("A record of an unknown type is damage, although its checksum fits")
  func unknownType() {
    var log = Self.log
    log.record(7, [])
    #expect(DurableReading(log.bytes).errors.map(\.description).contains { $0.contains("unknown type 7") })
  }

  @Test("The disks of two clusters, such as those abandoned at a restore, are two groups")
  func clusters() throws {
    let symbols = TraceSymbols()
    let sources = [(1, 7), (2, 8)].map { (node: UInt64, cluster: UInt64) in
      var log = WALWriter()
      log.metadata(node: node, cluster: cluster)
      log.entry(1, term: 1, "of \(cluster)")
      return ByteSource(bytes: log.bytes, name: "\(node).wal")
    }
    var input = try TraceInput(sources: sources, table: FormatTable(), symbols: symbols)
    var events: [TraceEvent] = []
    while input.read(into: &events) != nil {}
    #expect(Set(events.map { symbols[$0.group] }) == ["default", "8"])
  }
}
