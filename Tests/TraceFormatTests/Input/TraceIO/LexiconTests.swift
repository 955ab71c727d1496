import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A name means the same in states, events, messages and models")
struct LexiconTests {
  /// Each input has the names in capitals, and the value 7 in the field that is renamed.
  private static let inputs = [
    "states": """
    {"node":"a","TERM":7,"role":"leader","log":[7,7,7,7,7,7,7,7],"COMMIT":8}
    """,
    "events": """
    {"event":"became leader","node":"a","TERM":7}
    {"event":"commit advanced","node":"a","TERM":7,"COMMIT":8}
    """,
    "messages": """
    S1 sends to S2 AppendEntries {TERM:7 LeaderId:1 PrevLogIndex:8 PrevLogTerm:7 Entries:[] COMMIT:8}
    """,
    "Maelstrom": """
    {"src":"a","dest":"b","body":{"type":"append_entries","TERM":7,"prev_log_index":8,"prev_log_term":7,"entries":[],"COMMIT":8}}
    """,
    "model": """
    Error: The behavior up to this point is:
    State 1: <Initial predicate>
    /\\ TERM = (a :> 7)
    /\\ state = (a :> "Leader")
    /\\ log = (a :> <<\(Array(repeating: "[term |-> 7]", count: 8).joined(separator: ", "))>>)
    /\\ COMMIT = (a :> 8)

    """,
  ]

  private func read(_ input: String, term: String, commit: String, stating fields: [Lexicon.Statement] = [])
    throws -> [String]
  {
    let text = try #require(Self.inputs[input]).replacing("TERM", with: term).replacing(
      "COMMIT", with: commit)
    var table = FormatTable(states: SpecMapping.standard.stating(fields))
    table.records = RecordOptions(fields: fields)
    var trace = try TraceInput(
      sources: [ByteSource(bytes: Array((text + "\n").utf8), name: "run.log")], table: table,
      symbols: TraceSymbols())
    var all: [String] = []
    trace.forEachBatch { events, _ in all += events.map { "\($0.kind) \($0.observation)" } }
    return all
  }

  @Test(
    arguments: TestScale.sample(inputs.keys.sorted()),
    [("current_term", "commit_idx"), ("CurrTerm", "CommittedIndex"), ("term_number", "commit")])
  func `Renamed fields give the same events`(input: String, names: (term: String, commit: String)) throws {
    let usual = try read(input, term: "currentTerm", commit: "commitIndex")
    #expect(try read(input, term: names.term, commit: names.commit) == usual)
    #expect(try read(input, term: "currentTerm", commit: "horizon") != usual)
  }

  @Test(arguments: inputs.keys.sorted())
  func `Stated fields give the same events`(input: String) throws {
    let fields = try ["term=era", "commit=horizon"].map { try #require(Lexicon.Statement($0)) }
    #expect(
      try read(input, term: "era", commit: "horizon", stating: fields)
        == read(input, term: "currentTerm", commit: "commitIndex"))
  }

  @Test(arguments: ["mlastLogTerm", "last_log_term", "LastTerm", "args.last_log_term_number", "_lastLogTerm"])
  func `A name is compared by its words`(name: String) {
    #expect(Lexicon().sense(of: name)?.meaning == .lastTerm)
  }

  @Test(arguments: [
    ("Role.LEADER", Role.leader), ("StateFollower", .follower), ("State::PreCandidate", .preCandidate),
    ("C", .candidate),
    ("NOT_LEADER", nil), ("RetiredLeader", nil), ("state", nil),
  ])
  func `A constant names a role`(constant: String, role: Role?) {
    #expect(Lexicon.role(constant: constant) == role)
  }
}
