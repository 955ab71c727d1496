import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Messages that are sent later than they were created, and lines logged meanwhile")
struct ReplayQueueTests {
  private func unmet(_ divergences: String = "", _ lines: String...) throws -> [Rule] {
    let header =
      #"{"format":"raft-trace","version":1,"dialect":{"isComplete":true,"showsMessages":true,"#
      + #""divergences":[\#(divergences)]}}"#
    let text = ([header] + lines).joined(separator: "\n") + "\n"
    let trace = try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "t.ndjson")])
    return trace.check().conformance?.departures.compactMap(\.rule) ?? []
  }

  private func request(_ event: String, from: String, to: String, term: Int) -> String {
    let after = event == "Sent" ? #","after":{"currentTerm":2}"# : ""
    return
      #"{"event":"message\#(event)","server":"a","message":{"type":"AppendEntriesRequest","from":"\#(from)","#
      + #""to":"\#(to)","term":\#(term),"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":0}\#(after)}"#
  }

  private let leader = #"{"event":"observed","server":"a","after":{"currentTerm":2,"role":"leader"}}"#
  private let steppedDown =
    #"{"event":"roleChanged","server":"a","role":"follower","after":{"currentTerm":2}}"#

  @Test("A former leader may still send a leader's message; a follower that never led sends none")
  func messages() throws {
    #expect(try unmet("", leader, steppedDown, request("Sent", from: "a", to: "b", term: 2)) == [])
    #expect(try unmet("", steppedDown, request("Sent", from: "a", to: "b", term: 2)) == [.senderIsLeader])
  }

  @Test("A slow disk may be reported while a later term is written to it")
  func trouble() throws {
    let follower = #"{"event":"observed","server":"a","after":{"currentTerm":2,"role":"follower"}}"#
    let trouble = #"{"event":"troubleReported","server":"a","trouble":"slowDisk","after":{"currentTerm":2}}"#
    let adopted = #"{"event":"observed","server":"a","after":{"currentTerm":3}}"#
    let incoming = request("Received", from: "b", to: "a", term: 3)
    #expect(try unmet("", follower, incoming, trouble, adopted) == [])
    #expect(try unmet("", follower, incoming, adopted, trouble) == [.termDoesNotFall])
  }

  @Test("A higher term may have been adopted, whatever came between it and the server's next line")
  func unseenAdoption() throws {
    let campaign = #"{"event":"campaignStarted","server":"b","after":{"currentTerm":5}}"#
    let follower = #"{"event":"start","server":"a","after":{"currentTerm":2,"role":"follower"}}"#
    let asked =
      #"{"event":"messageReceived","server":"a","message":{"type":"RequestVoteRequest","from":"b","to":"a","term":5,"#
      + #""lastLogIndex":0,"lastLogTerm":0},"before":{"currentTerm":2}}"#
    let later = #"{"event":"observed","server":"a","after":{"currentTerm":5,"role":"follower"}}"#
    let stale = request("Received", from: "c", to: "a", term: 2)
    #expect(try unmet("", campaign, follower, asked, stale, later) == [])
  }

  @Test("If a message is handled in steps, other lines may appear between it and its term")
  func steps() throws {
    let incoming = request("Received", from: "b", to: "a", term: 3)
    #expect(try unmet(#""handlesInSteps""#, leader, incoming, steppedDown) == [])
  }

  @Test("No snapshot goes over a newer one")
  func snapshots() throws {
    func snapshot(_ event: String, _ index: Int) -> String {
      #"{"event":"snapshot\#(event)","server":"a","index":\#(index),"term":1}"#
    }
    #expect(try unmet("", snapshot("Taken", 9), snapshot("Installed", 12)) == [])
    #expect(try unmet("", snapshot("Taken", 9), snapshot("Installed", 7)) == [.commitDoesNotFall])
  }
}
