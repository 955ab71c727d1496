import RaftTraceTestSupport
import Testing

@Suite("A counterexample whose first state already has entries")
struct BehaviorExcerptTests {
  /// The report on TLC's output, on one line.
  ///
  /// - Parameter states: each gives for a, b and c the role with the term, the terms of the log, and the commit index.
  private func report(_ states: [String]) throws -> String {
    let printed = states.enumerated().map { step, state in
      let servers = state.split(separator: " ").map {
        $0.split(separator: ":", omittingEmptySubsequences: false)
      }
      func variable(_ name: String, _ value: ([Substring]) -> String) -> String {
        let pairs = zip(["a", "b", "c"], servers).map { "\($0) :> \(value($1))" }
        return "/\\ \(name) = (\(pairs.joined(separator: " @@ ")))\n"
      }
      return [
        "State \(step + 1): <Next line 1, col 1 to line 2, col 2 of module M>\n",
        variable("state") { $0[0].hasPrefix("L") ? "Leader" : "Follower" },
        variable("currentTerm") { String($0[0].dropFirst()) },
        variable("log") { "<<\($0[1].map { "[term |-> \($0)]" }.joined(separator: ", "))>>" },
        variable("commitIndex") { String($0[2]) },
      ].joined()
    }
    let sandbox = try Sandbox()
    try sandbox.write("Error: Invariant Inv is violated.\n" + printed.joined(separator: "\n"), to: "MC.out")
    return try sandbox.run("raft-trace check MC.out").output.split(whereSeparator: \.isWhitespace)
      .joined(separator: " ")
  }

  @Test func `A later leader must have what the first state has committed`() throws {
    let text = try report(["F3:22:0 F3:11:1 F3::0", "L4:22:0 F3:11:1 F4::0"])
    #expect(text.hasPrefix("VIOLATES LeaderCompleteness – committed entry 1 is missing"), "\(text)")
  }

  @Test(arguments: [
    ["L2:2:1 F2:2:0 L3:3:0"], ["L2:2:0 F2:2:0 L3:3:0", "L2:2:1 F2:2:0 L3:3:0"], ["L2:12:2 F2:12:0 L3:133:0"],
  ])
  func `A leader of the first state was elected with the entries before its own`(states: [String]) throws {
    let text = try report(states)
    #expect(text.hasPrefix("VIOLATES LeaderCompleteness"), "\(text)")
  }

  @Test func `A later leader may lack what the first state has not committed`() throws {
    let text = try report(["F3:22:0 F3:11:0 F3::0", "L4:22:0 F3:11:0 F4::0"])
    #expect(text.hasPrefix("CONFORMS"), "\(text)")
  }

  @Test func `An entry keeps the predecessor that it has in the first state`() throws {
    let text = try report(["L3:11:0 F3:22:0", "L3:11:0 F3:12:0"])
    #expect(text.hasPrefix("VIOLATES LogMatching"), "\(text)")
  }

  @Test func `Of two properties that one step violates, the rule is that of the headline`() throws {
    let text = try report([
      "F3:12:0 L3:13:2 F3:13:0", "F4:12:0 L4:13:2 F3:13:0", "F4:12:2 L4:13:2 F3:13:0",
      "F4:12:2 L4:134:2 F3:13:0",
    ])
    #expect(text.hasPrefix("VIOLATES LeaderCompleteness"), "\(text)")
    #expect(text.contains("Rule: An entry committed in a term is in the log of every leader"), "\(text)")
    #expect(text.contains("Also violated: StateMachineSafety"), "\(text)")
  }
}
