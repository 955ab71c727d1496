import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// In the fixture n1 appends on line 14 and commits on line 21; n2 writes on line 18 and acknowledges on line 19.
@Suite("CommitQuorum counts only what is on disk, dissertation §10.2.1")
struct UnwrittenCommitTests {
  private let trace: VerdictFixture
  /// The same run without its restart.
  private let running: VerdictFixture

  private static let leaderWrites = #"{"event":"persisted","server":"n1","lastLogIndex":1}"#
  private static let followerWrites = #"{"event":"persisted","server":"n2","lastLogIndex":1}"#

  init() throws {
    trace = try VerdictFixture("commit-counts-unwritten-entry")
    running = trace.without(22, 23, 24)
  }

  /// The correct run: the leader writes the entry where the fixture has its AppendEntries request.
  private var written: VerdictFixture {
    running.replacing(#""durableIndex":0}}"#, with: "\"durableIndex\":0}}\n\(Self.leaderWrites)", in: 14)
      .replacing(#""durableIndex":0"#, with: #""durableIndex":1"#, in: 21)
  }

  private func withoutDurableIndex(_ trace: VerdictFixture) -> VerdictFixture {
    trace.replacing(#","durableIndex":0"#, with: "").replacing(#""durableIndex":0"#, with: "")
      .replacing(#""durableIndex":1"#, with: "")
  }

  @Test("A leader must not count itself beyond its durableIndex")
  func leader() throws {
    let report = try trace.check()
    #expect(report.witnessLines(of: .commitQuorum) == [13, 21, 21])
    #expect(report.violations.first?.firstUnexplained?.line == 21)
    #expect(try written.check().verdict == .conforms)
    #expect(try running.replacing("onEvidence", with: "atOnce").check().verdict == .conforms)
  }

  @Test("A leader may commit before its own write if a quorum of followers has the entry")
  func quorumOfFollowers() throws {
    let request =
      #"{"type":"AppendEntriesRequest","from":"n1","to":"n3","term":1,"prevLogIndex":0,"prevLogTerm":0,"count":1}"#
    let reply =
      #"{"type":"AppendEntriesResponse","from":"n3","to":"n1","term":1,"success":true,"matchIndex":1}"#
    let third = [
      #"{"event":"messageSent","server":"n1","message":\#(request)}"#,
      #"{"event":"messageReceived","server":"n3","message":\#(request)}"#,
      #"{"event":"entriesAppended","server":"n3","entries":[{"index":1,"term":1}]}"#,
      #"{"event":"persisted","server":"n3","lastLogIndex":1}"#,
      #"{"event":"messageSent","server":"n3","message":\#(reply)}"#,
      #"{"event":"messageReceived","server":"n1","message":\#(reply)}"#, #"{"event":"committed""#,
    ]
    let report = try trace.replacing(#"{"event":"committed""#, with: third.joined(separator: "\n")).check()
    #expect(report.verdict == .conforms)
  }

  @Test("A lower durableIndex after the commit proves it too")
  func laterLine() throws {
    let later = trace.without(6, 23, 24).replacing(#","durableIndex":0"#, with: "", in: 21)
    #expect(try later.check().witnessLines(of: .commitQuorum) == [13, 21, 22])
    #expect(try later.without(22).check().verdict == .conforms)
  }

  @Test("A restart without the entry proves it, and blames no single line")
  func restart() throws {
    let bare = withoutDurableIndex(trace)
    let report = try bare.check()
    #expect(report.witnessLines(of: .commitQuorum) == [13, 21, 24])
    #expect(report.violations.first?.firstUnexplained == nil)
    let recovered = bare.replacing(
      #""lastLogIndex":0,"lastLogTerm":0"#, with: #""lastLogIndex":1,"lastLogTerm":1"#, in: 24)
    #expect(try recovered.check().verdict == .conforms)
    // Without any persisted event of n1, an empty log may hide a snapshot.
    #expect(try bare.without(6).check().verdict == .conforms)
  }

  @Test("A write that is logged after the commit came too late")
  func lateWrite() throws {
    let bare = withoutDurableIndex(trace).without(22, 23, 24)
    #expect(try bare.replacing(22, with: Self.leaderWrites).check().violated == [.commitQuorum])
    #expect(try bare.check().verdict == .conforms)
  }

  @Test("A follower's acknowledgement does not count before its write")
  func follower() throws {
    let early = written.without(18)
    #expect(try early.check().witnessLines(of: .commitQuorum) == [13, 18, 22])
    #expect(try early.replacing(22, with: Self.followerWrites).check().violated == [.commitQuorum])
    #expect(try early.replacing(#""isOrdered":true,"#, with: "").check().verdict == .conforms)
  }

  @Test("An acknowledgement may be logged before the write that it waits for")
  func queuedAcknowledgement() throws {
    let queued = written.without(18).replacing(
      #"{"event":"messageReceived""#, with: Self.followerWrites + "\n" + #"{"event":"messageReceived""#,
      in: 20)
    #expect(try queued.check().verdict == .conforms)
  }

  @Test("A server whose durableIndex rises without an event may have written unseen")
  func unloggedWrite() throws {
    let risen = #"{"event":"observed","server":"n2","after":{"durableIndex":1}}"#
    #expect(try written.without(18).replacing(22, with: risen).check().verdict == .conforms)
  }
}
