import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceHistory

@Suite("The history of a server is bounded")
struct HistoryLimitTests {
  @Test(.long) func aCrashLoopStopsAtTheLimit() throws {
    let lines =
      [#"{"format":"raft-trace","version":2}"#]
      + (1...ServerTrack.segmentMaximum + 10).map {
        #"{"event":"start","server":"a","after":{"currentTerm":\#($0),"role":"follower"}}"#
      }
    let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "t.ndjson")
    let trace = try TestTrace(sources: [source])
    var recorder = TrackRecorder(symbols: trace.symbols)
    for line in trace.lines { recorder.follow(line.event, line.dialect) }
    let track = try #require(recorder.tracks.first)
    #expect(track.segments.count == ServerTrack.segmentMaximum)
    #expect((track.segments.last?.firstMilestone ?? 0) > 0)
    #expect(track.leftOut >= 10)
  }
}
