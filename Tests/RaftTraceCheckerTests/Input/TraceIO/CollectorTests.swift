import RaftTraceChecker
import Testing
import TraceFormat

@Suite("Exports of log collectors, and election lines that cannot be read")
struct CollectorTests {
  private func check(_ text: String, skipsBadLines: Bool = false) throws -> CheckResult {
    var options = CheckOptions()
    options.reading.skipsBadLines = skipsBadLines
    return try TraceChecker.check(sources: [ByteSource(bytes: Array(text.utf8), name: "x")], options: options)
  }

  private static func won(_ term: Int, by number: Int = 1) -> [String] {
    let node = "Node at 10.0.0.\(number):7000"
    return [
      "entering candidate state: node=\"\(node) [Candidate]\" term=\(term)",
      "election won: term=\(term) tally=2",
      "entering leader state: leader=\"\(node) [Leader]\"",
    ].map { "2026-01-05T10:00:01.100Z [INFO]  raft: \($0)" }
  }

  /// The log of a server that wins term 2 in a cluster of two.
  private static func log(of number: Int) -> [String] {
    let voters = [1, 2].map { "{Suffrage:Voter ID:n\($0) Address:10.0.0.\($0):7000}" }.joined(separator: " ")
    let start =
      "2026-01-05T10:00:01.100Z [INFO]  raft: initial configuration: index=1 servers=\"[\(voters)]\""
    return [start] + won(2, by: number)
  }

  private static func event(_ message: String, pod: String, at time: Int = 0) -> String {
    let text = message.replacing("\"", with: "\\\"")
    return
      #"{"logStreamName":"\#(pod)","timestamp":\#(1_767_607_200_000 + time),"message":"\#(text)","ingestionTime":1}"#
  }

  private static func export(_ events: [String], separator: String = ",\n") -> String {
    #"{"events":["# + events.joined(separator: separator) + "]}\n"
  }

  private func unreadCause(_ result: CheckResult) -> String? {
    guard case .unreadElectionLines(_, _, let lines) = result.report.reservation else { return nil }
    return "\(lines.firstCause) \(lines.firstLine)"
  }

  @Test func `Pods name the servers, and entries that share a line are cited by their position`() throws {
    let events = [1, 2].flatMap { n in Self.log(of: n).map { Self.event($0, pod: "vault-\(n)") } }
    let result = try check(Self.export(events, separator: ","))
    #expect(result.servers == ["vault-1", "vault-2"])
    #expect(result.violations.first?.locations == ["x:1#4", "x:1#8"])
  }

  @Test func `An export on one line is streamed past the limit on lines`() throws {
    let events = (0..<400).map { Self.event("line \($0)", pod: "a", at: $0) }
    let source = ByteSource(bytes: Array(Self.export(events, separator: ",").utf8))
    let lines = LineReader(source, lineLengthMaximum: 200, bufferLength: 64)
    lines.unwrap(.cautious)
    var texts: [String] = []
    while let line = try lines.next() {
      texts.append(
        lines.withBytes(of: line) { $0.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) } })
    }
    #expect(texts == (0..<400).map { "line \($0)" })
  }

  @Test(arguments: [false, true])
  func `Equal timestamps in a newest-first log raise no alarm`(reversesTies: Bool) throws {
    let instants = [2, 4, 6].map { term in
      (Self.won(term) + Self.won(term + 1)).map { Self.event($0, pod: "a", at: term) }
    }
    let result = try check(Self.export(instants.reversed().flatMap { reversesTies ? $0.reversed() : $0 }))
    #expect(result.verdict == .conforms)
    #expect(result.report.serversInParts.isEmpty)
  }

  @Test(arguments: [false, true])
  func `Equal timestamps in a newest-first log hide no violation`(reversesTies: Bool) throws {
    let instants = [1, 2].flatMap { n in
      let events = Self.log(of: n).enumerated().map { Self.event($1, pod: "v\(n)", at: $0 / 2) }
      return [Array(events[2...]), Array(events[..<2])]
    }
    let result = try check(Self.export(instants.flatMap { reversesTies ? $0.reversed() : $0 }))
    #expect(result.violations.map(\.name) == ["ElectionSafety"])
  }

  @Test func `A trace whose order is a guess has no violation that depends on the order`() throws {
    func commit(_ index: Int, at time: Int) -> String {
      Self.event(#"{"event":"observed","server":"n1","after":{"commitIndex":\#(index)}}"#, pod: "a", at: time)
    }
    let tied = try check(
      Self.export([commit(9, at: 3), commit(4, at: 2), commit(5, at: 2), commit(1, at: 1)]))
    #expect(tied.verdict != .violates)
    #expect(tied.report.reservation.map { "\($0)" } == #"unknownOrder(file: "x")"#)
    let ordered = try check(
      Self.export([commit(9, at: 4), commit(4, at: 3), commit(5, at: 2), commit(1, at: 1)]))
    #expect(ordered.violations.map(\.name) == ["CommitMonotonic"])
  }

  @Test func `Each pod of a trace may begin with the header`() throws {
    let lines = ["n1", "n2"].flatMap { server in
      [
        #"{"format":"raft-trace","version":1}"#,
        #"{"event":"roleChanged","server":"\#(server)","role":"leader","after":{"currentTerm":2}}"#,
      ]
      .map { "[pod/\(server)/db] \($0)\n" }
    }
    let result = try check(lines.joined())
    #expect(result.readErrors.isEmpty)
    #expect(result.violations.first?.locations == ["x:2", "x:4"])
  }

  @Test func `A client history is unwrapped too`() throws {
    let history = [
      "{:process 0 :type :invoke :f :write :value 1}", "{:process 0 :type :ok :f :write :value 1}",
      "{:process 1 :type :invoke :f :read :value nil}", "{:process 1 :type :ok :f :read :value 1}",
    ]
    let result = try check(history.map { #"{"log":"\#($0)\n","stream":"stdout"}"# + "\n" }.joined())
    #expect(result.files.map(\.format.name) == ["jepsen"])
    #expect(result.verdict == .conforms)
  }

  @Test func `The journal's export format may give a message by its length`() throws {
    let entries = [1, 2].flatMap { n in
      Self.log(of: n).map { line in
        let message = Array("\u{1b}[32m\(line)".utf8)
        return Array("__CURSOR=s=1\n_HOSTNAME=h\(n)\nMESSAGE\n".utf8) + [
          UInt8(message.count), 0, 0, 0, 0, 0, 0, 0,
        ]
          + message + [0x0a, 0x0a]
      }
    }
    let result = try TraceChecker.check(sources: [ByteSource(bytes: Array(entries.joined()), name: "x")])
    #expect(result.violations.first?.locations == ["x:19", "x:39"])
  }

  @Test func `A truncated export is read up to its end, and is not treated as complete`() throws {
    let export = Self.export(Self.won(2).map { Self.event($0, pod: "a") })
    let result = try check(String(export.dropLast(28)))
    #expect(!result.wasReadToEnd)
    #expect(unreadCause(result) == "truncated 3")
  }

  @Test func `A row with missing fields is a bad line`() throws {
    let rows = Self.won(2).map { "1,\"\($0.replacing("\"", with: "\"\""))\",a\n" }
    let result = try check("timestamp,message,pod\n" + rows.joined() + "2,entering leader state\n")
    #expect(result.readErrors.map(\.description) == ["x:5: found 2 fields, expected 3, as in the CSV header"])
    #expect(unreadCause(result) == "unparsed 5")
  }

  @Test func `Concatenated logs without names are inconclusive`() throws {
    let result = try check((Self.won(2) + Self.won(2, by: 2)).joined(separator: "\n") + "\n")
    #expect(result.verdict != .conforms)
    #expect(unreadCause(result) == "noServer 2")
  }

  @Test(arguments: [
    ("<l>2026-01-05T10:00:02.100Z%20[INFO]%20election won%3A</l>\n", "unknownFormat 4"),
    ("2026-01-05T10:00:02.100Z [INFO]  raft: election won: term=3", "truncated 4"),
    ("<l>another program</l>\n", nil),
  ])
  func `Only a lost election line makes a log inconclusive`(line: String, cause: String?) throws {
    let result = try check(Self.won(2).joined(separator: "\n") + "\n" + line)
    #expect(unreadCause(result) == cause)
    #expect(result.verdict == (cause == nil ? .conforms : .inconclusive))
  }

  @Test func `A skipped election event makes a trace inconclusive`() throws {
    let leader = #"{"event":"roleChanged","server":"n1","role":"leader","after":{"currentTerm":2}}"#
    let result = try check("\(leader)\n\(leader.dropLast(9))\n", skipsBadLines: true)
    #expect(result.verdict == .inconclusive)
    #expect(unreadCause(result) == "unparsed 2")
  }

  @Test(arguments: [
    #"{"level":"info","log":"raft","msg":"a1 became leader at term 2"}"#,
    #"{"time":"2026-01-05T10:00:02Z","host":"n1","message":"elected","term":2}"#,
    #"{"event":"entriesAppended","server":"n1","entries":[{"index":1,"term":1}]}"#,
    "2026-01-05T10:00:02Z INFO raft[3]: elected", "INFO | elected", #"["n1"] elected"#,
  ])
  func `A program's own line is not unwrapped`(line: String) {
    let lines = LineReader(ByteSource(bytes: Array("\(line)\n\(line)\n".utf8)))
    lines.unwrap(WrapperDetector { _, _ in false })
    #expect(!lines.isUnwrapped)
  }
}
