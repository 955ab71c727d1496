import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// What specifications do that Raft's words do not foresee, as TLC prints it.
@Suite("Third-party specifications")
struct SpecificationAlarmTests {
  /// Checks states of two servers; each is given by the values of all variables.
  private func check(_ states: [[(name: String, value: String)]]) throws -> CheckReport {
    let text = states.enumerated().map { number, variables in
      let head =
        number == 0 ? "State 1: <Initial predicate>" : "State \(number + 1): <Next line 9 of module M>"
      return ([head] + variables.map { "/\\ \($0.name) = \($0.value)" }).joined(separator: "\n")
    }.joined(separator: "\n\n")
    let error = "Error: Invariant I is violated.\nError: The behavior up to this point is:\n"
    return try TestTrace(sources: [ByteSource(bytes: Array((error + text + "\n").utf8), name: "t.out")])
      .check()
  }

  private func alarms(_ report: CheckReport) -> Int {
    report.violations.count + (report.conformance?.departures.count ?? 0)
  }

  @Test(
    "A vote that stays in its variable in the next term is no vote in that term", arguments: [true, false])
  func oldVote(showsMessages: Bool) throws {
    func state(_ term: Int, _ votes: String, role: String) -> [(String, String)] {
      [
        ("currentTerm", "(a :> \(term) @@ b :> \(term))"), ("votedFor", votes),
        ("state", "(a :> \(role) @@ b :> Follower)"), ("log", "(a :> <<>> @@ b :> <<>>)"),
      ] + (showsMessages ? [("messages", "{}")] : [])
    }
    let report = try check([
      state(1, "(a :> Nil @@ b :> Nil)", role: "Follower"),
      state(1, "(a :> Nil @@ b :> a)", role: "Follower"),
      state(2, "(a :> Nil @@ b :> a)", role: "Follower"), state(2, "(a :> Nil @@ b :> b)", role: "Follower"),
    ])
    guard showsMessages else { return expectNoAlarm(report) }
    // No message asked for the first vote.
    #expect(report.violated == [] && report.conformance?.refutations.map(\.position.line) == [10])
  }

  @Test("A server that begins with a commit index above 0 has restarted when it falls to 0")
  func restart() throws {
    func state(_ commit: Int, _ restarts: Int) -> [(String, String)] {
      [
        ("currentTerm", "(a :> 1 @@ b :> 1)"), ("state", "(a :> Follower @@ b :> Follower)"),
        ("log", "(a :> <<[term |-> 1]>> @@ b :> <<[term |-> 1]>>)"),
        ("commitIndex", "(a :> \(commit) @@ b :> 1)"), ("messages", "{}"), ("restarts", "\(restarts)"),
      ]
    }
    #expect(alarms(try check([state(1, 0), state(0, 1)])) == 0)
  }

  @Test("Without messages, a server that leads the next term at once has been elected in one step")
  func election() throws {
    func state(_ term: Int) -> [(String, String)] {
      [
        ("currentTerm", "(a :> \(term) @@ b :> \(term))"), ("state", "(a :> Primary @@ b :> Secondary)"),
        ("log", "(a :> <<1>> @@ b :> <<1>>)"),
      ]
    }
    #expect(alarms(try check([state(1), state(2)])) == 0)
  }

  @Test("Servers may be records")
  func records() throws {
    let a = "[host |-> h1, disk |-> 0]"
    let b = "[host |-> h2, disk |-> 0]"
    let report = try check([
      [
        ("currentTerm", "(\(a) :> 1 @@ \(b) :> 1)"), ("state", "(\(a) :> Follower @@ \(b) :> Leader)"),
        ("log", "(\(a) :> <<>> @@ \(b) :> <<>>)"),
      ]
    ])
    #expect(report.servers.count == 2)
  }
}
