import RaftTraceTestSupport
import Testing

@testable import TraceFormat

@Suite("What a model checker's file says about its behavior")
struct CheckerFileTests {
  private static let place = "line 7, col 2 to line 9, col 4 of module M"
  private static let states = #"""
    State 1: <Initial predicate>
    /\ currentTerm = (a :> 0 @@ b :> 0)
    /\ state = (a :> Follower @@ b :> Follower)

    State 2: <Stand(a,{a, b}) \#(place)>
    /\ currentTerm = (a :> 1 @@ b :> 0)
    /\ state = (a :> Candidate @@ b :> Follower)

    """#
  private static let quint = """
    An example execution:

    [State 0] { r::currentTerm: Map("a" -> 0, "b" -> 0), r::state: Map("a" -> Follower, "b" -> Follower), r::x: {  } }

    [State 1]
    {
      mbt::actionTaken: "stand",
      mbt::nondetPicks: { i: Some("a"), j: None },
      r::currentTerm: Map("a" -> 1, "b" -> 0),
      r::state:
        Map("a" -> Candidate, "b" -> Follower),
      r::x: { y: Set((true, [-1])) }
    }

    [violation] Found an issue (9ms).
      ❌ quiet

    """
  private static let apalache = #"""
    -------- MODULE counterexample --------
    EXTENDS main

    (* Initial state *)
    State0 == main_r_currentTerm = "a" :> 0 @@ "b" :> 0 /\ main_r_x = [ x \in {} |-> x ]
        /\ main_r_state = ("a" :> Variant("Follower", [tag |-> "UNIT"])) @@ "b" :> Variant("Follower", [tag |-> "UNIT"])

    (* Transition 0 to State1 *)
    State1 ==
      main_r_currentTerm
          = SetAsFun({ <<"a", 1>>, <<"b", 0>> })
        /\ main_r_x = SetAsFun({})
        /\ main_r_state = SetAsFun({ <<"a", Variant("Candidate", [tag |-> "UNIT"])>>,
          <<"b", Variant("Follower", [tag |-> "UNIT"])>> })

    (* The formula *)
    InvariantViolation == main_r_currentTerm["a"] > 0
    ========
    """#

  private func read(_ text: String) throws -> CheckedBehavior {
    let reading = try StateFixtures.read(text)
    #expect(reading.errors == [])
    #expect(reading.kind == .model)
    return try #require(reading.behaviors[TraceSymbols.defaultGroup])
  }

  @Test(
    "TLC's failures",
    arguments: [
      ("Error: Invariant Safe is violated.", CheckedBehavior.Failure(.invariant, name: "Safe")),
      ("Action property Grows is violated.", .init(.actionProperty, name: "Grows")),
      (
        "Error: Action property line 1, col 2 to line 3, col 4 of module M is violated.",
        .init(.actionProperty)
      ),
      ("Error: Deadlock reached.", .init(.deadlock)),
      ("Error: The first argument of Assert evaluated to FALSE; the second argument was:", .init(.assertion)),
    ])
  func failures(line: String, failure: CheckedBehavior.Failure) throws {
    #expect(
      try read("\(line)\n\(Self.states)Error: Invariant Other is violated.\n\(Self.states)").failure
        == failure)
  }

  @Test("An initial state that violates an invariant has no header")
  func initialState() throws {
    let state = Self.states.split(separator: "\n")[1...2].joined(separator: "\n")
    let behavior = try read("Error: Invariant Safe is violated by the initial state:\n\(state)\n")
    #expect(behavior.failure?.name == "Safe" && behavior.states.map(\.number) == [1])
  }

  @Test("TLC's text and JSON give the same actions and endings")
  func endings() throws {
    let loop = CheckedBehavior.Ending.loop(toState: 1, .init("Reset", module: "M", line: 7))
    #expect(try read(Self.states + "State 3: Stuttering\n").ending == .stuttering)
    #expect(try read(Self.states + "Back to state 1: <Reset \(Self.place)>\n").ending == loop)
    #expect(try read(Self.states + "1: Back to state: <Reset \(Self.place)>\n").ending == loop)
    let first = #"[1,{"currentTerm":{"a":0,"b":0},"state":{"a":"Follower","b":"Follower"}}]"#
    let second = #"[2,{"currentTerm":{"a":1,"b":0},"state":{"a":"Candidate","b":"Follower"}}]"#
    let place = #""location":{"beginLine":7,"module":"M"}"#
    let stand = #"{"name":"Stand",\#(place),"parameters":["i","q"],"context":{"q":["a","b"],"i":"a"}}"#
    let json = try read(
      #"{"action":[[\#(first),\#(stand),\#(second)],[\#(second),{"name":"Reset",\#(place)},\#(first)]]}"#)
    #expect(json.ending == loop)
    #expect(try json.states.map(\.action) == read(Self.states).states.map(\.action))
  }

  @Test("Quint's output and Apalache's module give the states that TLC's text gives")
  func otherCheckers() throws {
    let (quint, apalache, tlc) = try (read(Self.quint), read(Self.apalache), read(Self.states))
    for behavior in [quint, apalache] {
      #expect(behavior.states.map(\.servers) == tlc.states.map(\.servers))
      #expect(behavior.states.map(\.number) == [0, 1])
    }
    #expect(quint.checker == "Quint" && quint.failure == .init(.invariant, name: "quiet"))
    #expect(quint.states.last?.action == .init("stand", arguments: ["i=a"]))
    #expect(apalache.checker == "Apalache" && apalache.failure == .init(.invariant))
    #expect(apalache.states.last?.changedVariables == ["currentTerm", "state"])
  }

  @Test("A state that is cut off or nested too deeply is an error")
  func damaged() throws {
    let deep = "[State 0] " + String(repeating: "{ a: Set(", count: 5000)
    for text in [String(Self.quint.prefix(230)), String(Self.apalache.dropLast(100)), deep] {
      #expect(try StateFixtures.read(text).errors.count == 1)
    }
  }

  @Test("A native trace keeps the whole behavior, within the schema")
  func native() throws {
    let text =
      "Error: Temporal property Live was violated.\n\(Self.states)Back to state 1: <Reset \(Self.place)>\n"
    let reading = try StateFixtures.read(text)
    var writer = NativeTraceWriter(symbols: reading.symbols, dialect: reading.dialect)
    writer.write(items: [.note(.kind(.model, isDeclared: false))])
    writer.write(reading.events)
    writer.write(behaviors: reading.behaviors)
    let trace = String(decoding: writer.takeBytes(), as: UTF8.self)
    #expect(try read(trace) == read(text))
    let schema = try JSONSchema(try PackageFile.text("Documentation/trace-format.schema.json"))
    let lines = trace.split(separator: "\n").map(String.init)
    for line in lines { #expect(schema.accepts(try JSONValue(line)), "\(line)") }
    #expect(try StateFixtures.read(trace + lines[lines.count - 1]).errors.count == 1)
  }
}
