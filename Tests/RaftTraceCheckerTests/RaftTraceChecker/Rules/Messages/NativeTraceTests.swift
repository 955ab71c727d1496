import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Traces as other programs write them: with less in each line than our own.
@Suite("Native traces of others")
struct NativeTraceTests {
  private static let header =
    #"{"format":"raft-trace","version":1,"dialect":{"durability":"atOnce","isComplete":true,"isOrdered":true}}"#

  private func check(_ lines: String...) throws -> CheckReport {
    let text = ([Self.header] + lines).joined(separator: "\n") + "\n"
    return try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "t.ndjson")]).check()
  }

  private static let leader = [
    #"{"event":"start","server":"a","after":{"currentTerm":0,"lastLogIndex":0,"configuration":{"voters":["a","b","c"]}}}"#,
    #"{"event":"roleChanged","server":"a","role":"candidate","after":{"currentTerm":1}}"#,
    #"{"event":"roleChanged","server":"a","role":"leader","after":{"currentTerm":1}}"#,
    #"{"event":"committed","server":"a","index":1,"term":1,"after":{"currentTerm":1}}"#,
  ].joined(separator: "\n")

  private func change(_ voters: String, at index: Int) -> String {
    #"{"event":"configurationProposed","server":"a","configuration":{"voters":[\#(voters)]},"index":\#(index),"after":{"currentTerm":1}}"#
  }

  @Test("A leader's second change is a step from its first")
  func twoChanges() throws {
    let commit = #"{"event":"committed","server":"a","index":2,"term":1,"after":{"currentTerm":1}}"#
    let first = change(#""a","b","c","d""#, at: 2)
    let report = try check(Self.leader, first, commit, change(#""a","b","c","d","e""#, at: 3))
    #expect(report.conformance?.departures.isEmpty == true)
    let wrong = try check(Self.leader, first, commit, change(#""a","b","e""#, at: 3))
    #expect(wrong.conformance?.refutations.first?.rule == .changeIsOneStep)
  }

  @Test("Lines that show nothing and change nothing preserve the known state")
  func bareLines() throws {
    let report = try check(
      #"{"event":"start","server":"a","after":{"currentTerm":1,"role":"follower","lastLogIndex":0,"configuration":{"voters":["a"]}}}"#,
      #"{"event":"roleChanged","server":"a","role":"candidate","after":{"currentTerm":2,"lastLogIndex":0}}"#,
      #"{"event":"roleChanged","server":"a","role":"leader","after":{"currentTerm":2,"lastLogIndex":0}}"#,
      #"{"event":"entriesAppended","server":"a","entries":[{"index":1,"term":2}],"after":{"currentTerm":2,"role":"leader","lastLogIndex":1}}"#,
      #"{"event":"crash","server":"a"}"#,
      #"{"event":"start","server":"a","after":{"currentTerm":2,"lastLogIndex":0,"snapshotIndex":0}}"#)
    #expect(report.conformance?.refutations.first?.rule == .restartKeepsLog)
  }

  @Test("An answer to a client need not repeat what was asked")
  func answers() throws {
    func call(_ number: Int, _ what: String) -> String {
      #"{"event":"clientCalled","server":"a","client":"c","request":\#(number),\#(what)}"#
    }
    func answer(_ number: Int, _ more: String = "") -> String {
      #"{"event":"clientReturned","server":"a","client":"c","request":\#(number),"outcome":"succeeded"\#(more)}"#
    }
    let report = try check(
      call(1, #""action":"write","key":"k","value":"v1""#), answer(1),
      call(2, #""action":"write","key":"k","value":"v2""#), answer(2), call(3, #""action":"read","key":"k""#),
      answer(3, #","value":"v1""#))
    #expect(report.properties.filter { $0.status == .violated }.map(\.kind) == [.linearizability])
  }
}
