import Testing
import TraceFormat

@Suite("Native format: a line that repeats parts of earlier ones means the same as alone")
struct NativeShortcutTests {
  private static let time = #""time":"2024-01-01T00:00:00.125Z""#

  private func line(_ server: String, _ moment: String, term: Int, voters: String) -> String {
    #"{"event":"observed","server":"\#(server)","\#(moment)":{"currentTerm":\#(term),"votedFor":"\#(server)","#
      + #""configuration":{"voters":[\#(voters)]}},\#(Self.time)}"#
  }

  @Test("States, configurations and names that are equal, or begin alike")
  func repetitions() {
    let servers =
      (1...20).map { "n\($0)" } + [#"n\"1"#, #"\u006e1"#, "né", "", String(repeating: "x", count: 30)]
    var lines: [String] = []
    for server in servers + servers {
      for (moment, term, voters) in [
        ("after", 1, #""n1""#), ("before", 1, #""n1""#), ("after", 12, #""n1""#),
        ("after", 12, #""n1","n2""#),
      ] {
        lines.append(line(server, moment, term: term, voters: voters))
      }
    }
    let whole = NativeReading(lines.joined(separator: "\n"))
    #expect(whole.errors == [] && whole.events.count == lines.count)
    for (line, event) in zip(lines, whole.events) {
      let alone = NativeReading(line, symbols: whole.symbols).events.first
      #expect(alone?.server == event.server && alone?.observation == event.observation, "\(line)")
    }
  }

  @Test(
    "An error is still found in a line that begins like a good one",
    arguments: [
      (#""currentTerm":1,"#, #""currentTerm":1,"currentTerm":1,"#), (#""server":"n1","#, #""server":"n1",,"#),
      (#""server":"n1""#, #""server""n1""#), (#"]}},"#, #"]}}},"#), (#""observed""#, #""observedd""#),
    ])
  func errors(good: String, bad: String) {
    let first = line("n1", "after", term: 1, voters: #""n1""#)
    let second = first.replacing(good, with: bad)
    let whole = NativeReading(first + "\n" + second)
    let alone = NativeReading("\n" + second)
    #expect(whole.errors.count == 1 && whole.events.count == 1)
    #expect(whole.errors == alone.errors)
  }

  @Test("Each divergence has its own bit, in the order of the cases")
  func divergenceBits() {
    #expect(
      Divergence.allCases.map { DivergenceSet($0).rawValue } == Divergence.allCases.indices.map { 1 << $0 })
  }
}
