import RaftTraceTestSupport
import Testing

@Suite("A specification without a variable for the membership", .long)
struct HiddenMembershipTests {
  /// The first word of the report on a behavior in which n1 leads with only its own vote.
  private func verdict(after action: String, gone: String) throws -> Substring {
    let steps = [
      ("Initial predicate", "Follower", 1, "Nil", "{}"), (action, "Follower", 1, "Nil", "{}"),
      ("Timeout", "Candidate", 2, "n1", "{n1}"), ("BecomeLeader", "Leader", 2, "n1", "{n1}"),
    ]
    let states = zip(1..., steps).map { number, step in
      """
      State \(number): <\(step.0)>
      /\\ state = (n1 :> \(step.1) @@ n2 :> Follower @@ n3 :> Follower)
      /\\ currentTerm = (n1 :> \(step.2) @@ n2 :> 1 @@ n3 :> 1)
      /\\ votedFor = (n1 :> \(step.3) @@ n2 :> Nil @@ n3 :> Nil)
      /\\ votesGranted = (n1 :> \(step.4) @@ n2 :> {} @@ n3 :> {})
      /\\ gone = \(number == 1 ? "{}" : gone)


      """
    }
    let sandbox = try Sandbox()
    try sandbox.write("Error: The behavior up to this point is:\n" + states.joined(), to: "MC.out")
    return try sandbox.run("raft-trace check MC.out").output.prefix { $0.isLetter }
  }

  @Test(arguments: ["Tick", "RemoveServer"])
  func aStepThatChangesTheMembershipEndsTheCheckOfQuorums(action: String) throws {
    #expect(try verdict(after: action, gone: "{}") == "VIOLATES")
    #expect(try verdict(after: action, gone: "{n2, n3}") != "VIOLATES")
  }
}
