import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A false matchIndex in a trace that may omit messages, Raft §5.3")
struct FalseMatchTests {
  private static func line(_ server: String, _ event: String, _ keys: String) -> String {
    #"{"server":"\#(server)","event":"\#(event)",\#(keys)}"#
  }

  private static func role(_ server: String, _ role: String, _ term: Int) -> String {
    line(server, "roleChanged", #""role":"\#(role)","after":{"currentTerm":\#(term)}"#)
  }

  private static func append(_ server: String, _ term: Int) -> String {
    line(server, "entriesAppended", #""entries":[{"index":1,"term":\#(term)}]"#)
  }

  /// The four lines of a request of b in term 2 after entry 0, which is answered with matchIndex 1.
  private static func exchange(with peer: String, sendsEntry: Bool, rpc: Int?) -> [String] {
    let number = rpc.map { #","rpc":\#($0)"# } ?? ""
    let entries = sendsEntry ? #"{"index":1,"term":2}"# : ""
    let request =
      #""message":{"type":"AppendEntriesRequest","from":"b","to":"\#(peer)","term":2,"prevLogIndex":0,"#
      + #""prevLogTerm":0,"leaderCommit":0,"entries":[\#(entries)]}"# + number
    let response =
      #""message":{"type":"AppendEntriesResponse","from":"\#(peer)","to":"b","term":2,"success":true,"#
      + #""matchIndex":1}"# + number
    let storing = sendsEntry ? [append(peer, 2)] : []
    return [line("b", "messageSent", request), line(peer, "messageReceived", request)] + storing
      + [line(peer, "messageSent", response), line("b", "messageReceived", response)]
  }

  /// a has entry 1 of term 1, which b lacks when it wins term 2.
  private static let beginning = [
    role("a", "leader", 1), append("a", 1), role("c", "follower", 2), role("b", "leader", 2),
    role("a", "follower", 2),
  ]
  private static let creation = [append("b", 2)]
  private static let commit = [line("b", "committed", #""index":1,"term":2"#)]

  private static func heartbeat(rpc: Int?) -> [String] { exchange(with: "a", sendsEntry: false, rpc: rpc) }

  private func refutations(_ lines: [String], declaring key: String? = nil) throws -> [Finding] {
    try check(lines, declaring: key).conformance?.refutations ?? []
  }

  private func check(_ lines: [String], declaring key: String? = nil) throws -> CheckReport {
    var reading = ReadingOptions()
    if let key { _ = reading.overrideDialect(key, with: "true") }
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: "t.ndjson")
    let result = try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    return result.report
  }

  /// Expects that a's response is the only wrong step, and that the commit is cited.
  private func expectBlame(_ lines: [String], sourceLocation: SourceLocation = #_sourceLocation) throws {
    let found = try refutations(lines)
    let response = try #require(lines.firstIndex { $0.hasPrefix(#"{"server":"a","event":"messageSent""#) })
    let commit = try #require(lines.firstIndex(of: Self.commit[0]))
    #expect(found.map(\.rule) == [.acknowledgesOnlyVerified], sourceLocation: sourceLocation)
    #expect(found.map { Int($0.position.line) } == [response + 1], sourceLocation: sourceLocation)
    #expect(
      found.map { $0.causes.last.map { Int($0.position.line) } } == [commit + 1],
      sourceLocation: sourceLocation)
  }

  @Test func `The follower's entry is of an earlier term than the committed one`() throws {
    try expectBlame(Self.beginning + Self.creation + Self.heartbeat(rpc: 1) + Self.commit)
  }

  @Test func `The leader creates the entry only after the acknowledgement has arrived`() throws {
    try expectBlame(Self.beginning + Self.heartbeat(rpc: nil) + Self.creation + Self.commit)
  }

  @Test func `The leader's lines may come before the follower's`() throws {
    let lines = Self.beginning + Self.creation + Self.heartbeat(rpc: 1) + Self.commit
    try expectBlame(
      ["b", "c", "a"].flatMap { server in lines.filter { $0.hasPrefix(#"{"server":"\#(server)""#) } })
  }

  @Test func `Without a request number, only a later state rules out a missing request`() throws {
    let lines = Self.beginning + Self.creation + Self.heartbeat(rpc: nil) + Self.commit
    #expect(try refutations(lines).isEmpty)
    let state = Self.line("a", "observed", #""after":{"currentTerm":2,"lastLogIndex":1,"lastLogTerm":1}"#)
    try expectBlame(lines + [state])
  }

  @Test func `A copy that is stored after the commit does not excuse the acknowledgement`() throws {
    let repair = Self.exchange(with: "a", sendsEntry: true, rpc: 2)
    try expectBlame(Self.beginning + Self.creation + Self.heartbeat(rpc: 1) + Self.commit + repair)
  }

  @Test func `A request that is still in flight at the commit does not excuse it either`() throws {
    let repair = Self.exchange(with: "a", sendsEntry: true, rpc: 2)
    let early = Self.creation + repair.prefix(1) + Self.heartbeat(rpc: 1) + Self.commit
    try expectBlame(Self.beginning + early + repair.dropFirst())
  }

  @Test(arguments: ["a", "c"])
  func `A follower may report its last index to a leader that waits for a copy`(holder: String) throws {
    let copy = Self.exchange(with: holder, sendsEntry: true, rpc: 2)
    #expect(
      try refutations(Self.beginning + Self.heartbeat(rpc: 1) + Self.creation + copy + Self.commit).isEmpty)
  }

  @Test(arguments: ["a", "c"], [1, 2])
  func `A copy excuses it although the leader's receipt has no line`(holder: String, missing: Int) throws {
    let copy = Self.exchange(with: holder, sendsEntry: true, rpc: 2).dropLast(missing)
    #expect(
      try refutations(Self.beginning + Self.creation + Self.heartbeat(rpc: 1) + copy + Self.commit).isEmpty)
  }

  /// a acknowledges each new entry without having it, and c stores it; b commits one of them before that.
  private static func longTerm(of count: Int, committingEarly early: Int?) -> [String] {
    beginning
      + (1...count).flatMap { index in
        func moved(_ lines: [String]) -> [String] {
          lines.map {
            $0.replacing(#""index":1,"#, with: #""index":\#(index),"#)
              .replacing(#""matchIndex":1"#, with: #""matchIndex":\#(index)"#)
          }
        }
        let previous = #""prevLogIndex":\#(index - 1),"prevLogTerm":\#(index == 1 ? 0 : 2)"#
        let copy = exchange(with: "c", sendsEntry: true, rpc: 2 * index + 1).map {
          $0.replacing(#""prevLogIndex":0,"prevLogTerm":0"#, with: previous)
        }
        let ending = index == early ? commit + copy : copy + commit
        return moved(creation + heartbeat(rpc: 2 * index) + ending)
      }
  }

  @Test func `A false match is found among many that no commit needs`() throws {
    let found = try refutations(Self.longTerm(of: 40, committingEarly: 20))
    #expect(found.map(\.rule) == [.acknowledgesOnlyVerified])
    #expect(try check(Self.longTerm(of: 40, committingEarly: nil)).verdict == .conforms)
  }

  @Test func `A false match for which there is no room is cited`() throws {
    let report = try check(Self.longTerm(of: 300, committingEarly: 280))
    #expect(report.verdict == .inconclusive && report.unjudgedLine != nil)
  }

  @Test func `Any number of true matches conforms, although their requests have no lines`() throws {
    let lines = Self.longTerm(of: 600, committingEarly: nil).filter { line in
      let isHeartbeat = line.contains(#""from":"a""#) || line.contains(#""to":"a""#)
      let isCopy = line.contains("AppendEntriesRequest") || line.contains(#""c","event":"entriesAppended""#)
      return !isHeartbeat && !isCopy
    }
    #expect(try check(lines).verdict == .conforms)
  }

  @Test func `A follower that is declared to report its last index is not blamed`() throws {
    let lines = Self.beginning + Self.creation + Self.heartbeat(rpc: 1) + Self.commit
    let rules = try refutations(lines, declaring: "acknowledgesLastIndex").map(\.rule)
    #expect(!rules.contains(.acknowledgesOnlyVerified))
  }
}
