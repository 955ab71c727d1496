import Foundation
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("Sequence diagrams in Mermaid's language")
struct SequenceDiagramMermaidTests {
  static func diagram(_ trace: SampleTrace, _ violations: [Finding] = []) -> SequenceDiagram {
    let selection = EventSelection(of: trace.events, for: .sequenceDiagram, violations: violations)
    return SequenceDiagram(selection, symbols: trace.symbols)
  }

  @Test("An election, a split vote with two leaders and a log conflict look as recorded")
  func goldens() throws {
    try expectGolden(Self.diagram(SampleTraces.election()).mermaid(), "election.mmd")
    let (trace, violations) = SampleTraces.splitVote()
    try expectGolden(Self.diagram(trace, violations).mermaid(), "split-vote.mmd")
    try expectGolden(Self.diagram(SampleTraces.logConflict()).mermaid(), "log-conflict.mmd")
  }

  @Test("Nothing that Mermaid could take for syntax is left", arguments: HostileText.all)
  func escaping(_ text: String) {
    let escaped = MermaidText.escaped(text)
    #expect(!escaped.isEmpty)
    let withoutCodes = escaped.replacing(/#[0-9]+;/, with: "")
    #expect(!withoutCodes.contains(/[;#<\n]|%%|\$\$|^:?(no)?wrap:/))
    let decoded = escaped.replacing(/#([0-9]+);/) { code in
      UInt32(code.1).flatMap { Unicode.Scalar($0) }.map { String($0) } ?? ""
    }
    #expect(decoded.filter(\.isLetter) == text.filter(\.isLetter))
  }

  @Test("Ordinary punctuation stays readable")
  func readable() {
    let text = "cause: n2.log:93 at 10:00:01.5 [a_b] 50% & \"x\" -> *y*"
    #expect(MermaidText.escaped(text) == text)
  }

  @Test("A name is its own ID where that is safe, and no two IDs are the same")
  func ids() {
    #expect(
      MermaidIDs.of(["etcd-0", "client 1", "a b", "a_b", "End-1", "a-x", "etcd-0", "_3", "日本"])
        == ["etcd-0", "client_1", "_3", "a_b", "End_1", "a_x", "etcd_0", "_8", "_9"])
  }

  @Test("Notes have their times and new dates, and a long wait is a note of its own")
  func times() {
    var trace = SampleTrace()
    let midnight: Int64 = 1_933_459_200
    trace.add("a", .roleChanged(.candidate), term: 1, seconds: midnight - 2)
    trace.add("a", .roleChanged(.leader), term: 1, seconds: midnight - 1)
    trace.add("b", .roleChanged(.leader), term: 2, seconds: midnight + 119)
    let text = Self.diagram(trace).mermaid()
    let notes = text.matches(of: /Note over ([\w,]+: )(?:.*<br\/>)?(.*)/).map { "\($0.1)\($0.2)" }
    #expect(
      notes.prefix(5) == [
        "a: 2031-04-08 23:59:58 UTC", "a: 23:59:59", "a,b: 2 min later",
        "b: 2031-04-09 00:01:59 UTC",
      ], "\(text)")
  }

  @Test("Text stays under 50,000 characters, keeps the proof and counts what it leaves out")
  func lengthLimit() {
    var trace = SampleTrace()
    let name = String(repeating: "#", count: 60)
    var position = trace.add("\(name)0", .roleChanged(.leader), term: 1)
    for i in 1..<400 {
      trace.add("\(name)\(i)", .serverNamed(trace.symbols.name(name)), term: 1)
      let vote = trace.vote("\(name)\(i)", for: "\(name)\(i - 1)", term: 1)
      if i == 200 { position = vote }
    }
    let violation = Finding(
      property: .electionSafety, group: GroupID(0), values: .twoLeaders(ServerID(0), ServerID(1), Term(1)),
      witnesses: [Witness(position: position, server: ServerID(200), statement: .becameLeader(Term(1)))])
    let selection = EventSelection(
      of: trace.events, for: .sequenceDiagram, maximum: 1_000, violations: [violation])
    let text = SequenceDiagram(selection, symbols: trace.symbols).mermaid()
    #expect(text.utf16.count < 50_000)
    #expect(text.contains("omitted from the middle"))
    #expect(text.contains("VIOLATES ElectionSafety"))
    #expect(text.components(separatedBy: "✗1 ").count == 3, "the witness and the proof name the line")
  }
}
