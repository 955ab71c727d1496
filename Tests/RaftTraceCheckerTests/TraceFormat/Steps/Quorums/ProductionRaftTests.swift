import RaftTraceTestSupport
import RaftTraceChecker
import Testing
import TraceFormat

@Suite("Membership, learners and reads in a recording of messages")
struct ProductionRaftTests {
  @Test(
    arguments: TestScale.sample(
      [
        ("compacted-previous-term-called-log-mismatch", "conforms"),
        ("known-departure-cannot-be-accepted", "voteIsKept"),
        ("overlapping-voter-changes-unseen", "changeWaitsForCommit"),
        ("pending-learner-blocks-voter-change", "conforms"),
        ("quorum-unchecked-if-membership-changes", "commitNeedsQuorum"),
        ("recorded-stale-read-conforms", "readNeedsQuorum"),
        ("reported-log-end-is-not-counted", "conforms"),
        ("void-findings-hide-a-real-one", "OneVotePerTerm"),
        ("later-leader-removes-a-voter", "commitNeedsQuorum"),
        ("use-recorded-before-proposal", "changeWaitsForCommit"),
        ("receipt-before-pre-vote", "conforms"),
        ("pre-candidate-in-first-state", "conforms"),
        ("change-retried-in-later-term", "changeWaitsForCommit"),
        ("inherited-joint-left-early", "changeWaitsForCommit"),
        ("new-server-after-wrong-commit", "commitNeedsQuorum"),
        ("sole-voter-adds-two", "changeWaitsForCommit"),
        ("two-voters-at-once-on-apply", "changeIsOneStep"),
        ("deposed-leader-answers-read", "readNeedsQuorum"),
        ("joint-rolled-back", "conforms"),
        ("replaced-configuration-kept", "configurationIsLatest"),
        ("read-counts-earlier-request", "readNeedsQuorum"),
      ], quick: 6))
  func `Each case gets its answer`(name: String, outcome: String) throws {
    #expect(try LibraryCase(name).outcome() == outcome)
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("'voters':['n1','n2','n3'],'learners':['n4']", ["n4"], "n2"),
        ("'voters':['n1','n2','n3','n4']", ["n2"], "n4"),
        ("'voters':['n2','n3']", ["n2"], "n3"),
        ("'voters':['n1','n4','n5'],'outgoingVoters':['n1','n2','n3']", ["n2", "n3"], "n4"),
        ("'voters':['n1','n4','n5'],'outgoingVoters':['n1','n2','n3']", ["n4", "n5"], "n2"),
      ], quick: 2))
  func `A commit needs a quorum of the configuration in use`(lists: String, few: [String], more: String)
    throws
  {
    for (followers, outcome) in [(few, "commitNeedsQuorum"), (few + [more], "conforms")] {
      var run = try LibraryCase.leading()
      run.change(to: lists, index: 2)
      for follower in followers { run.acknowledge(2, by: follower) }
      run.lead(last: 2, commit: 2)
      #expect(try run.outcome() == outcome)
      let counted = try run.check().conformance?.refutations.first?.causes.count {
        switch $0.statement {
        case .hearsAcknowledgement(_, let index): index == LogIndex(2)
        case .received(let reply): reply.body.reachedIndex == LogIndex(2)
        default: false
        }
      }
      #expect(counted == (followers == few ? few.count : nil))
    }
  }

  @Test func `Overlapping changes are found without their proposals`() throws {
    var run = try LibraryCase("overlapping-voter-changes-unseen")
    run.lines.removeAll { $0.contains("configurationProposed") }
    #expect(try run.outcome() == "changeWaitsForCommit")
  }

  @Test func `A leader commits before it changes voters, but may add a learner at once`() throws {
    for (lists, outcome) in [("", "changeNeedsOwnCommit"), ("],'learners':[", "conforms")] {
      var run = try LibraryCase.leading()
      run.lines = Array(run.lines.prefix(18))
      run.change(to: "'voters':['n1','n2','n3'\(lists.isEmpty ? "," : lists)'n4']", index: 2)
      #expect(try run.outcome() == outcome)
    }
  }

  @Test func `A lost term is no lost entry`() throws {
    let report = try LibraryCase("lost-term-called-lost-entries").check()
    #expect(report.verdict == .violates)
    #expect(report.damage == [])
  }

  @Test func `A stale read is proven only by a known order`() throws {
    var run = try LibraryCase("recorded-stale-read-conforms")
    run.replace(#","readMethod":"readIndex""#, with: "")
    #expect(try run.outcome() == "Linearizability")
    run.replace(#""isOrdered":true"#, with: #""isOrdered":false"#)
    #expect(try run.outcome() == "inconclusive")
    // n1 itself now sees w2 replace w1, and then w1 again.
    for (request, value) in [(2, "w2"), (3, "w1")] {
      run.add("clientCalled", "'client':'c2','request':\(request),'action':'read','key':'k'")
      run.add("clientReturned", "'client':'c2','request':\(request),'outcome':'succeeded','value':'\(value)'")
    }
    #expect(try run.outcome() == "Linearizability")
  }

  @Test func `A departure is allowed with its twin, and damage is not`() throws {
    let run = try LibraryCase("quorum-unchecked-if-membership-changes")
    for name in ["commitNeedsQuorum", "CommitQuorum"] {
      let report = try run.check(allowing: [name])
      #expect(report.verdict == .conforms)
      #expect(report.allowed.map(\.count) == [1])
    }
    #expect(try run.outcome(allowing: ["voteIsKept"]) == "commitNeedsQuorum")
    let stale = try LibraryCase("recorded-stale-read-conforms")
    #expect(try stale.outcome(allowing: ["readNeedsQuorum", "Linearizability"]) == "Linearizability")
  }

  @Test(arguments: [
    (#","configuration":{"voters":["n1","n2","n3"]}"#, "", "unknownConfiguration"),
    (#","n3"]"#, "]", "unrecordedChange"),
    (#""coverage":"whole","#, "", "undeclaredMessages"),
    (#""event":"start""#, #""event":"observed""#, "missingStart"),
    (#""to":"n2","#, "", "incompleteMessage"),
  ])
  func `Evidence that was not used is named`(text: String, replacement: String, reason: String) throws {
    var run = try LibraryCase.leading()
    #expect(try run.check().unusedEvidence == [])
    run.replace(text, with: replacement)
    #expect(try run.check().unusedEvidence.map(\.reason.rawValue) == [reason])
  }

  @Test(arguments: ["PreVoteRequest", "RequestVoteRequest"])
  func `A candidate that keeps its term must ask for pre-votes`(type: String) throws {
    var run = try LibraryCase.leading()
    run.add("observed", at: "n2", "'after':{'currentTerm':1,'role':'candidate','votedFor':'n1'}")
    run.add("messageSent", at: "n2", "'message':{'type':'\(type)','from':'n2','to':'n3','term':2}")
    #expect(try run.check().verdict == (type == "PreVoteRequest" ? .conforms : .violates))
  }
}
