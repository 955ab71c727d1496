import Foundation
import RaftTraceTestSupport
import Testing

@testable import TraceFormat

/// Logs that tell nothing of Raft, beside others that do.
@Suite struct QuietLogTests {
  private static func source(_ name: String, _ message: String) -> ByteSource {
    ByteSource(bytes: Array("{\"level\":\"info\",\"msg\":\"\(message)\"}\n".utf8), name: name)
  }

  @Test("A log without a line of Raft is read as the others are, and alone it is no trace")
  func formats() throws {
    let quiet = Self.source("n1.log", "request stats")
    let other = Self.source("n2.log", "a1 became leader at term 2")
    let input = try TraceInput(sources: [quiet, other], table: FormatTable(), symbols: TraceSymbols())
    #expect(input.files.map(\.format.name) == ["etcd", "etcd"])
    #expect(throws: ReadingError.self) {
      try TraceInput(
        sources: [Self.source("n1.log", "request stats")], table: FormatTable(), symbols: TraceSymbols())
    }
  }

  @Test("A log that begins with long chatter is known by its first lines with words of Raft", .long)
  func chatter() throws {
    let path = NSTemporaryDirectory() + "raft-trace-chatter-\(getpid()).log"
    let noise = String(
      repeating: "2026-12-17T10:00:00.120Z [INFO]  agent: Synced check: check=web\n", count: 5000)
    let line =
      "2026-12-17T11:00:00.120Z [INFO]  agent.server.raft: entering leader state: leader=\"Node at 10.0.0.1:8300 [Leader]\"\n"
    try Data((noise + line).utf8).write(to: URL(fileURLWithPath: path))
    defer { try? FileManager.default.removeItem(atPath: path) }
    var input = try TraceInput(paths: [path], table: FormatTable(), symbols: TraceSymbols())
    #expect(input.files.map(\.format.name) == ["hashicorp"])
    var events: [TraceEvent] = []
    while input.read(into: &events) != nil {}
    #expect(events.map(\.position.line) == [5001])
  }

  @Test("Half a line, as from a server that was killed, is reported, and reading continues")
  func halfLine() throws {
    let lines = [
      #"{"msg":"a1 became leader at term 2"}"#, #"{"msg":"a1 became lea"#,
      #"{"msg":"a1 became follower at term 3"}"#,
    ]
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: "n1.log")
    var input = try TraceInput(sources: [source], table: FormatTable(), symbols: TraceSymbols())
    var events: [TraceEvent] = []
    while input.read(into: &events) != nil {}
    #expect(events.map(\.position.line) == [1, 3])
    #expect(input.files.map(\.errorCount) == [1])
    #expect(input.files.map(\.wasReadToEnd) == [true])
  }
}
