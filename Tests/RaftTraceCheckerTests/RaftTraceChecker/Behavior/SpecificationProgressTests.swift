import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Replication progress and commit histories in specifications")
struct SpecificationProgressTests {
  /// The states in the form that the TLA+ Toolbox exports, one per line from line 2.
  private func check(_ states: [String]) throws -> CheckReport {
    let records = states.enumerated().map { number, variables in
      #"[_TEAction |-> [position |-> \#(number + 1), name |-> "Next", location |-> "?"], \#(variables)]"#
    }
    let text = "<<\n" + records.joined(separator: ",\n") + "\n>>\n"
    return try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "trace.txt")]).check()
  }

  private func rejected(_ states: [String]) throws -> [String] {
    let refutations = try #require(try check(states).conformance).departures
    return refutations.map { "\($0.position.line) \($0.name)" }
  }

  private static let cluster =
    "currentTerm |-> (a :> 1 @@ b :> 1), state |-> (a :> Leader @@ b :> Follower), "
    + "log |-> (a :> <<1, 1>> @@ b :> <<1, 1>>), "

  private static func functions(next: Int, match: Int) -> String {
    "nextIndex |-> (a :> (b :> \(next)) @@ b :> (a :> 1)), matchIndex |-> (a :> (b :> \(match)) @@ b :> (a :> 0))"
  }

  private static func shape(_ number: Int, next: Int, match: Int) -> String {
    [
      functions(next: next, match: match),
      "next_idx |-> [a |-> [b |-> \(next)], b |-> <<>>], match_idx |-> [a |-> [b |-> \(match)], b |-> <<>>]",
      "progress |-> (a :> (b :> [next |-> \(next), match |-> \(match)]) @@ b :> <<>>)",
    ][number]
  }

  @Test("The indices are read in their common shapes", arguments: 0..<3)
  func shapes(_ number: Int) throws {
    func states(_ indices: (Int, Int)...) -> [String] {
      indices.map { Self.cluster + Self.shape(number, next: $0.0, match: $0.1) }
    }
    #expect(try rejected(states((1, 0), (3, 1), (2, 1), (3, 2))) == [])
    #expect(try rejected(states((1, 0), (3, 2), (3, 1))) == ["4 matchDoesNotFall"])
    #expect(try rejected(states((1, 0), (2, 2))) == ["3 nextAboveMatch"])
  }

  @Test(
    "The indices may regress in raft.tla, and between the labels of PlusCal",
    arguments: [
      #"messages |-> ([mtype |-> RequestVoteRequest, mterm |-> 1, msource |-> a, mdest |-> b] :> 0)"#,
      #"messages |-> ([m_type |-> RequestVoteRequest, m_term |-> 1, m_source |-> a, m_dest |-> b] :> 0)"#,
      #"pc |-> (a :> "x" @@ b :> "x")"#,
    ])
  func regress(_ variable: String) throws {
    let indices = [(3, 2), (4, 2), (2, 2), (2, 1)].map { Self.functions(next: $0.0, match: $0.1) }
    #expect(try rejected(indices.map { Self.cluster + $0 + ", " + variable }) == [])
    #expect(try rejected(indices.map { Self.cluster + $0 }) == ["4 nextAboveMatch", "5 matchDoesNotFall"])
  }

  @Test("A nextIndex that counts from 0 is not compared")
  func zeroBased() throws {
    let indices = [(0, 0), (2, 2)].map { Self.functions(next: $0.0, match: $0.1) }
    #expect(try rejected(indices.map { Self.cluster + $0 }) == [])
  }

  @Test(
    "A history variable shows commits",
    arguments: TestScale.sample(
      ["<<1, 1>>", "<<1, 1, 1>>", "[index |-> 1, term |-> 1]", "[entry |-> <<1, 1>>, term |-> 1]"], quick: 2))
  func history(_ element: String) throws {
    func state(_ terms: String, _ roles: String, _ logs: String, _ committed: String) -> String {
      "currentTerm |-> <<\(terms)>>, state |-> <<\(roles)>>, log |-> <<\(logs)>>, committed |-> {\(committed)}"
    }
    func report(lastLog: String) throws -> CheckReport {
      let logs = "<<1>>, <<1>>, \(lastLog)"
      return try check([
        state("0, 0, 0", "Secondary, Secondary, Secondary", "<<>>, <<>>, <<>>", ""),
        state("1, 1, 1", "Primary, Secondary, Secondary", "<<>>, <<>>, <<>>", ""),
        state("1, 1, 1", "Primary, Secondary, Secondary", logs, ""),
        state("1, 1, 1", "Primary, Secondary, Secondary", logs, element),
        state("1, 2, 2", "Primary, Secondary, Primary", logs, element),
      ])
    }
    expectViolations([.leaderCompleteness], try report(lastLog: "<<>>"))
    expectViolations([], try report(lastLog: "<<1>>"))
  }

  /// Checks a run with a stale leader of term 1, in which 2 commits entry 1 in term 2 and then 3 is elected.
  private func report(staleLog: String, element: String, lastLog: String) throws -> CheckReport {
    func state(_ terms: String, _ roles: String, _ logs: String, _ committed: String = "") -> String {
      "currentTerm |-> <<\(terms)>>, state |-> <<\(roles)>>, log |-> <<\(logs)>>, committed |-> {\(committed)}"
    }
    let logs = "\(staleLog), <<2>>, \(lastLog)"
    return try check([
      state("0, 0, 0", "Secondary, Secondary, Secondary", "<<>>, <<>>, <<>>"),
      state("1, 1, 0", "Primary, Secondary, Secondary", "<<>>, <<>>, <<>>"),
      state("1, 1, 0", "Primary, Secondary, Secondary", "\(staleLog), <<>>, <<>>"),
      state("1, 2, 2", "Primary, Primary, Secondary", "\(staleLog), <<>>, <<>>"),
      state("1, 2, 2", "Primary, Primary, Secondary", logs),
      state("1, 2, 2", "Primary, Primary, Secondary", logs, element),
      state("1, 3, 3", "Primary, Secondary, Primary", logs, element),
    ])
  }

  @Test(
    "The logs decide whether a tuple begins with the index or the term", arguments: ["<<1, 2>>", "<<2, 1>>"])
  func tupleOrder(_ element: String) throws {
    expectViolations([.leaderCompleteness], try report(staleLog: "<<1>>", element: element, lastLog: "<<>>"))
    // Here the other order names an entry of the stale leader, which is not committed.
    expectViolations([], try report(staleLog: "<<1, 1>>", element: element, lastLog: "<<2>>"))
  }
}
