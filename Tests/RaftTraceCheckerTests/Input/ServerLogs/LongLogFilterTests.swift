import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Skipping the lines of a long log loses no event")
struct LongLogFilterTests {
  private func line(_ message: String, _ fields: String = "") -> String {
    #"{"level":"debug","ts":"2026-11-23T06:52:20.074Z","msg":"\#(message)"\#(fields)}"# + "\n"
  }

  @Test("Lines that matter are read before, while and after the filter adapts to the file", .long)
  func events() throws {
    var text = line("a1 became leader at term 2")
    for index in 1...3000 {
      text += line("Applying entries", #","num-entries":1"#) + line("the leader became busy at times")
      text += line("Applying entry", #","index":\#(index),"term":2"#)
    }
    let other = line("b2 became follower at term 1") + line("b2 received MsgVoteResp from a1 at term 1")
    let late = String(repeating: line("request stats"), count: 6000) + line("b2 became leader at term 2")
    let result = try TextFiles([("a.log", text), ("b.log", other + late)]).check()
    #expect(result.files.map(\.tally.events) == [3001, 3])
    #expect(result.violations.first?.name == "ElectionSafety")
    #expect(result.violations.first?.locations == ["a.log:1", "b.log:6003"])
  }
}
