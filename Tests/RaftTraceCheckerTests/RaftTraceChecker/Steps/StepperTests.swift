import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("All rules and the history take the same steps")
struct StepperTests {
  private struct Steps: StepConsumer {
    var told: [String] = []

    func judge(_ step: Step, before state: inout CarriedState) -> EventKind? { nil }
    func take(fact event: TraceEvent, _ context: EventContext) {}

    mutating func take(_ step: Step, as event: TraceEvent, _ context: EventContext) {
      let role = step.line.event.shownRole.map { " \($0)" } ?? ""
      told.append("\(step.line.event.position.line) \(step.kind)\(role)")
    }

    mutating func take(aside line: SourceLine) { told.append("\(line.event.position.line) aside") }
  }

  private static func trace(dialect: String = "", _ lines: [String]) -> String {
    ([#"{"format":"raft-trace","version":10,"dialect":{\#(dialect)}}"#] + lines).joined(separator: "\n")
      + "\n"
  }

  private static func state(_ server: String, _ role: String, term: Int) -> String {
    #"{"event":"observed","server":"\#(server)","after":{"currentTerm":\#(term),"role":"\#(role)"}}"#
  }

  private func steps(of text: String) throws -> [String] {
    let symbols = TraceSymbols()
    let source = ByteSource(bytes: Array(text.utf8), name: "t.ndjson")
    var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
    var stepper = Stepper(symbols: symbols)
    var steps = Steps()
    input.forEachBatch { events, batch in
      for event in events {
        stepper.add(SourceLine(event: event, dialect: batch.dialect, input: batch.source), passingTo: &steps)
      }
    }
    stepper.release(to: &steps)
    return steps.told
  }

  @Test func `A server that logs after its crash has restarted`() throws {
    let lines = [
      Self.state("a", "follower", term: 1), #"{"event":"crash","server":"a"}"#,
      Self.state("a", "follower", term: 1),
    ]
    #expect(
      try steps(of: Self.trace(lines)) == [
        "2 recorded follower", "3 recorded", "4 unmarkedRestart", "4 recorded follower",
      ])
  }

  @Test func `A line that is held back still becomes a step at the end`() throws {
    let lines = [
      Self.state("a", "follower", term: 1), Self.state("a", "candidate", term: 1),
      Self.state("b", "follower", term: 1),
    ]
    let text = Self.trace(dialect: #""isComplete":true,"showsMessages":true"#, lines)
    #expect(try steps(of: text) == ["2 recorded follower", "4 recorded follower", "3 recorded candidate"])
    #expect(try TextFiles(text, name: "t.ndjson").check().diagnosis.statistics?.eventCount == lines.count)
  }

  @Test func `A leader that assigns its term before its role does not lead that term in the history`() throws
  {
    let lines = [
      Self.state("a", "leader", term: 1), Self.state("b", "leader", term: 2),
      Self.state("a", "leader", term: 2),
    ]
    let stepDown = #"{"event":"roleChanged","server":"a","role":"follower","after":{"currentTerm":2}}"#
    let result = try TextFiles(Self.trace(lines + [stepDown]), name: "t.ndjson").check()
    #expect(result.violations.isEmpty)
    #expect(result.diagnosis.statistics?.groups.first?.leaders.count == 2)
  }
}
