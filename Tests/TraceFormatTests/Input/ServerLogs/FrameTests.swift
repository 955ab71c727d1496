import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

/// Known messages inside frames that no mapping describes.
@Suite struct FrameTests {
  private static func detect(_ lines: String...) -> String? {
    MappingDetection.mapping(for: Array((lines.joined(separator: "\n") + "\n").utf8))?.name
  }

  private static func read(_ name: String, _ lines: [String], isCut: Bool = false) throws -> (
    events: [TraceEvent], symbols: TraceSymbols
  ) {
    let mapping = try #require(LogMappings.mapping(named: name))
    let symbols = TraceSymbols()
    var reader = TextLogFixtures.reader(lines.joined(separator: "\n"), mapping, symbols, isCut: isCut)
    var events: [TraceEvent] = []
    while try reader.read(into: &events) {}
    return (events, symbols)
  }

  @Test(
    "Every library's messages about elections match the same templates in other frames",
    arguments: TestScale.sample(
      LogMappings.names.filter { !["dgraph", "hashicorp-json", "incus", "mongodb"].contains($0) }, quick: 4))
  func everyMapping(name: String) throws {
    let mapping = try #require(LogMappings.mapping(named: name))
    let library = try #require(mapping.library)
    var matcher = LineMatcher(mapping)
    var logs = ["", ""]
    for line in try MappingDetectionTests.fixture(name).nonEmptyLines {
      guard case .rule(_, let pattern)? = try? matcher.matchContents(of: line.span).outcome,
        mapping.rules[mapping.patterns[pattern].rule].events.contains(where: { $0.name == .roleChanged }),
        let own = matcher.matchInFrame(line.span, library), own.pattern == pattern
      else { continue }
      let text = String(decoding: own.text, as: UTF8.self)
      let quoted = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing(
        "\t", with: "\\t")
      let framed = [
        "Mar 22, 2031 6:05:01 PM INFO (main) com.example.App: \(text)",
        #"{"timeMillis":1931969101000,"thread":"main","body":"\#(quoted)"}"#,
      ]
      guard !text.contains("\n") else { continue }
      for (i, frame) in framed.enumerated() {
        let bytes = Array(frame.utf8)
        guard let found = matcher.matchInFrame(bytes.span, library), found.text == own.text else {
          #expect(!mapping.rules[mapping.patterns[pattern].rule].keys.isEmpty, "\(frame)")
          continue
        }
        #expect(found.frame.time?.nanoseconds == 1_931_969_101_000_000_000, "\(frame)")
        logs[i] += frame + "\n"
      }
    }
    // The few words of dqlite's role changes could be any program's.
    let expected = name == "dqlite" ? nil : name
    for log in logs { #expect(Self.detect(log) == expected, "\(log)") }
  }

  @Test("Messages that any program might print do not identify a system")
  func commonMessages() {
    #expect(
      Self.detect("12:00:01 INFO app: shutdown complete", "12:00:02 INFO app: closed etcd server") == nil)
    #expect(Self.detect("12:00:01 WARN app: Election timeout reached, restarting election") == nil)
    #expect(
      Self.detect("12:00:01 Server 2 became candidate at term 3", "12:00:02 Server 2 became leader at term 3")
        == nil)
    #expect(Self.detect("12:00:01 INFO app: 2 became leader at term 3") == nil)
    #expect(Self.detect(#"{"msg":"x","error":"a1a1a1a1a1a1a1a1 became leader at term 3"}"#) == nil)
  }

  @Test("glog lines are Dgraph's only with short IDs")
  func glog() {
    let line = "I0506 07:08:02.250417      19 log.go:34] ID became leader at term 6"
    #expect(Self.detect(line.replacing("ID", with: "2a")) == "dgraph")
    #expect(Self.detect(line.replacing("ID", with: "8e9e05c52164694d")) == "etcd")
  }

  @Test(
    "A group in the frame separates the lines of one server",
    arguments: [
      "12:00:01 INFO [shard 7] MESSAGE", "12:00:01 INFO app.group-7 MESSAGE",
      "12:00:01 INF MESSAGE shard_id=7",
      #"{"level":"info","msg":"MESSAGE","raftGroup":7}"#, "12:00:01\tinfo\tMESSAGE\t{\"range\": 7}",
    ])
  func groups(frame: String) throws {
    let lines = ["7", "8"].flatMap { group in
      ["1 became candidate at term 2", "1 became leader at term 2"].map {
        frame.replacing("7", with: group).replacing("MESSAGE", with: $0)
      }
    }
    let groups = try Self.read("etcd", lines).events.map(\.group)
    #expect(groups.count == 4 && Set(groups).count == 2)
  }

  @Test(
    "Groups that the frame does not name end the reading, unless a restart explains the lines",
    arguments: [
      "1 became follower at term 1", "1 became leader at term 2",
      "1 [logterm: 1, index: 3, vote: 0] cast MsgVote for 2 [logterm: 1, index: 3] at term 2",
    ])
  func hiddenGroups(message: String) throws {
    let first = [
      "12:00:01 INFO [a] 1 became candidate at term 2", "12:00:02 INFO [a] 1 became leader at term 2",
    ]
    let last = "12:00:04 INFO [b] \(message)"
    let error = #expect(throws: ReadingError.self) { try Self.read("etcd", first + [last]) }
    #expect(error?.description.contains("without a restart (lines 2 and 3), expected one Raft group") == true)
    let start =
      "12:00:03 INFO [a] newRaft 1 [peers: [], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
    #expect(try Self.read("etcd", first + [start, last]).events.count == 4)
  }

  @Test("Lines that name no server belong to the server in their frame, or to none if several share the file")
  func severalServers() throws {
    func log(tags: [String]) -> [String] {
      [
        #"12:00:01 \#(tags[0]) entering candidate state: node="Node at a:1 [Candidate]" term=2"#,
        #"12:00:01 \#(tags[1]) entering candidate state: node="Node at b:1 [Candidate]" term=3"#,
        "12:00:02 \(tags[0]) election won: term=2 tally=2",
      ]
    }
    let (events, symbols) = try Self.read("hashicorp", log(tags: ["[node-1]", "[node-2]"]))
    #expect(events.filter { $0.position.line == 3 }.map { symbols.displayName($0.server) } == ["a:1"])
    #expect(try Self.read("hashicorp", log(tags: ["[app]", "[app]"])).events.map(\.position.line) == [1, 2])
  }

  @Test("Folded lines are joined and cited by their first line")
  func folded() throws {
    let lines = [
      "20:00:06.316 [notice] queue 'a b.c d' in vhost '/': candidate -> leader in",
      "                      term: 41 machine version: 7",
    ]
    #expect(Self.detect(lines[0], lines[1]) == "rabbitmq")
    let (events, symbols) = try Self.read("rabbitmq", lines)
    #expect(events.last?.kind == .roleChanged(.leader) && events.last?.position.line == 1)
    #expect(events.last.map { symbols[$0.group] } == "queue 'a b.c d' in vhost '/'")
  }

  @Test("A comment names the server of the lines below it")
  func comments() throws {
    let (events, symbols) = try Self.read(
      "rabbitmq",
      ["rabbit@ant", "rabbit@bee"].flatMap {
        ["# on \($0)", "20:00:06 [info] q: leader -> follower in term: 41"]
      })
    #expect(events.map { symbols.displayName($0.server) } == ["rabbit@ant", "rabbit@bee"])
  }

  @Test(
    "A last line without a newline is read if its values are delimited",
    arguments: [
      (#"2031-03-22T18:05:01Z [INFO]  raft: entering leader state: leader="Node at a:1 [Leader]""#, true),
      (
        #"2031-03-22T18:05:01Z [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=1"#,
        false
      ),
      (#"t=1931969101 msg="entering candidate state: node=\"Node at a:1 [Candidate]\" term=1" app=x"#, true),
      (#"18:05:01 INFO entering candidate state: node="Node at a:1 [Candidate]" term=1"#, false),
    ])
  func lastLine(line: String, isRead: Bool) throws {
    #expect(try Self.read("hashicorp", [line]).events.count == 1)
    #expect(try Self.read("hashicorp", [line], isCut: true).events.count == (isRead ? 1 : 0))
  }
}
