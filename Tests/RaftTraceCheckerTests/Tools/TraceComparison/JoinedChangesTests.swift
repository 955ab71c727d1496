import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("States and the changes that lead to them are the same run")
struct JoinedChangesTests {
  private static let beginning = """
    a 0 follower - 0 0 [] restart; b 0 follower - 0 0 [] restart
    c 1 follower - 0 0 []; c 1 follower - 1 0 [1]
    a 1 candidate a 0 0 []; b 1 follower a 0 0 []; a 1 leader a 0 0 []; a 1 leader a 0 0 [11]

    """
  private static let run = StateForms(beginning + "b 1 follower a 0 0 [11]; a 1 leader a 2 0 [11]")

  private func compare(_ a: [String], _ b: [String]) throws -> ComparisonReport {
    let sides = try Sides(a: a, b: b).map { lines in
      let symbols = TraceSymbols()
      let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "run.jsonl")
      var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
      var trace = ComparedTrace(symbols: symbols)
      input.forEachBatch { events, batch in
        for event in events { trace.append(event, dialect: batch.dialect) }
      }
      return trace
    }
    return TraceComparison(a: sides.a, b: sides.b).report()
  }

  @Test(arguments: TestScale.seeds(full: 12))
  func `The forms of a simulated run are equal, and those of two runs differ`(seed: UInt64) throws {
    let model = RaftModel(rules: Raft(), serverCount: 3)
    let run = StateForms(of: model, seed: seed)
    let other = StateForms(of: model, seed: seed + 1_000).lines(as: .whole)
    for changes in [run.lines(as: .changes), run.bareChanges] {
      #expect(try compare(run.lines(as: .whole), changes).verdict == .same)
      #expect(try compare(changes, run.lines(as: .printed)).verdict == .same)
      #expect(try compare(other, changes).verdict == .differ)
    }
  }

  @Test func `The report says which trace has the changes`() throws {
    let states = Self.run.lines(as: .whole)
    #expect(try compare(states, Self.run.bareChanges).joinedSide == .b)
    #expect(try compare(Self.run.bareChanges, states).joinedSide == .a)
    #expect(try compare(states, states).joinedSide == nil)
  }

  @Test(arguments: [
    // An entry has another term.
    "b 1 follower a 0 0 [21]; a 1 leader a 2 0 [11]",
    // An append, or a commit, is missing.
    "b 1 follower a 0 0 [1]; a 1 leader a 2 0 [11]", "a 1 leader a 2 0 [11]", "b 1 follower a 0 0 [11]",
    // The commit goes too far, or the run goes on.
    "b 1 follower a 0 0 [11]; a 1 leader a 3 0 [11]",
    "b 1 follower a 0 0 [11]; a 1 leader a 2 0 [11]; b 1 follower a 0 0 [1]",
  ])
  func `A change that leads to no state is a difference`(end: String) throws {
    let other = StateForms(Self.beginning + end)
    #expect(try compare(Self.run.lines(as: .whole), other.lines(as: .changes)).verdict == .differ)
    #expect(try compare(Self.run.lines(as: .whole), other.bareChanges).verdict == .differ)
  }

  @Test func `The difference is at the line of the change`() throws {
    let other = StateForms(Self.beginning + "b 1 follower a 0 0 [12]; a 1 leader a 2 0 [11]")
    let report = try compare(Self.run.lines(as: .whole), other.lines(as: .changes))
    let divergence = try #require(report.servers[report.first[0]].divergence)
    #expect(divergence.event.map { $0?.position.line } == Sides(a: 9, b: 9))
    #expect(report.divergences.count == 1)
  }
}
