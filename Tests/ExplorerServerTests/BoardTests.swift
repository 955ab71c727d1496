import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat
import Testing

@testable import ExplorerServer

@Suite("Stepping by hand")
struct BoardTests {
  static let election = "timeout.n1,deliver.n1.n2,deliver.n2.n1"

  @Test("Abbreviated names and shortcuts become full names")
  func names() throws {
    #expect(
      try Board(address: "steps=\(Self.election)").steps.map(\.name)
        == ["timeout.n1", "deliver.n1.n2.vote.t1", "deliver.n2.n1.granted.t1"])
    let board = try Board(address: "steps=timeout.n1,deliver-all")
    #expect(board.steps.count == 5)
    #expect(board.leaders == ["n1@1"])
  }

  @Test("A position shows an earlier state and keeps the later steps")
  func position() throws {
    let board = try Board(address: "steps=\(Self.election)&at=2")
    #expect(board.leaders.isEmpty)
    #expect(board.steps.count == 3)
    #expect(
      board.accounts.last?.effects == ["n2 moves to term 1, votes for n1 and sends “Vote granted” to n1"])
  }

  @Test("A duplicated message stays in flight, and a dropped one does not")
  func messages() throws {
    let steps = try Board(address: "steps=timeout.n1,duplicate.n1.n2,drop.n1.n3").buttons.map(\.step)
    #expect(
      steps.filter { $0.hasPrefix("deliver") } == ["deliver.n2.n1.granted.t1", "deliver.n1.n2.vote.t1"])
  }

  @Test("A disabled step says which precondition fails")
  func disabled() throws {
    func obstacle(_ step: String, _ address: String) throws -> String? {
      let buttons = try Board(address: address).buttons
      let button = try #require(buttons.first { $0.step == step })
      return button.obstacle
    }
    #expect(try obstacle("command.n2", "") == "requires role(n2) = leader; it is follower")
    #expect(try obstacle("command.n1", "steps=\(Self.election)") == nil)
    #expect(
      try obstacle("start.Node1.SendHeartbeat", "model=tutorial-election")
        == "requires self.mode == Mode.Leader; it is follower")
    #expect(
      try obstacle(
        "start.Node1.ElectionTimeout", "model=tutorial-replication&steps=start.Node0.ElectionTimeout")
        == "max_concurrent_actions is 1, and that many actions are running")
  }

  @Test("The tutorial's buttons show the next statements and the orders of a parallel loop")
  func tutorial() throws {
    let start = "model=tutorial-replication&steps=start.Node0.ElectionTimeout"
    #expect(
      try Board(address: start).buttons.flatMap(\.code) == ["candidate_term, votes = self.currentTerm, 1"])
    let loops = try Board(address: start + ",run").buttons.filter { $0.label.hasPrefix("Loop") }
    #expect(
      loops.map(\.label) == [
        "Loop: skip itself, then Node1", "Loop: skip itself, then Node2", "Loop: Node1", "Loop: Node2",
      ])
    #expect(loops.first?.code.last == "Node1: return True")
  }

  @Test("A thread can be run to its end at any node", arguments: ["Node0", "Node1", "Node2"])
  func finish(node: String) throws {
    let steps = "start.\(node).ElectionTimeout,finish.\(node).ElectionTimeout"
    let board = try Board(address: "model=tutorial-replication&steps=\(steps)")
    #expect(board.leaders == ["\(node)@1"])
  }

  @Test("A violation names the two contradicting facts, and a mutant's step its departure from Raft")
  func violation() throws {
    let board = try Board(address: "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver-all")
    let facts = try #require(board.properties.first { $0.status.summary.name == "ElectionSafety" }).facts
    #expect(facts.count == 2)
    #expect(Set(facts.map { $0.text.prefix(2) }) == ["n1", "n2"])
    #expect(facts.allSatisfy { board.steps[$0.step - 1].name.contains("granted") })
    #expect(board.steps[2].departure == "votedFor of n1 is n2; by Raft's rules it is n1")
    #expect(board.properties.allSatisfy { ($0.status.violation == nil) == $0.facts.isEmpty })
  }

  private static let committed = "\(election),command.n1,append.n1.n2,deliver.n1.n2,deliver.n2.n1"
  private static let transfer = "mutation=transfer-takes-commands&steps=\(election),transfer.n1.n3"

  @Test("The facts of a violation are about what its property is about")
  func subjectOfFacts() throws {
    func facts(_ property: String, _ address: String) throws -> [String] {
      let found = try Board(address: address).properties.first { $0.status.summary.name == property }
      return try #require(found).facts.map { "\($0.step) \($0.text)" }
    }
    #expect(
      try facts("TransferSafe", "\(Self.transfer),drop.n1.n3.vote,command.n1") == [
        "4 n1 is transferring its leadership to n3", "6 n1 accepts a client command: n1 appends entry 1",
      ])
    let steps = "\(Self.committed),append.n1.n3,deliver.n1.n3.append,read.n1,deliver.n3.n1"
    let read = try facts("ReadIndexRule", "mutation=read-counts-earlier-rounds&steps=\(steps)")
    #expect(read.first?.hasPrefix("10 n1 has a pending read at index 1") == true)
    #expect(read.last?.contains("does not answer heartbeat round 1") == true)
    #expect(read.last?.hasSuffix("serves a read") == true)
  }

  @Test("A mutant's departure from Raft names servers, not the model's tables")
  func departures() throws {
    let append = "append.n1.n3,deliver.n1.n3.append"
    let replies = "deliver.n3.n1.accepted.t1.1,deliver.n3.n1"
    let match = try Board(
      address: "mutation=match-regress&steps=\(Self.election),\(append),command.n1,\(append),\(replies)")
    #expect(match.steps.last?.departure?.contains("Index[n3] of n1 is ") == true)
    let read = try Board(address: "mutation=read-without-heartbeat&steps=\(Self.committed),read.n1")
    #expect(read.steps.last?.departure?.hasSuffix("no follower has confirmed") == true)
  }

  @Test("The board says when check would pass the saved run despite a violation")
  func escapesCheck() throws {
    let deposed = "mutation=match-kept-over-terms&steps=\(Self.committed),timeout.n2"
    #expect(try Board(address: "\(deposed),deliver.n2.n1").escapesCheck)
    #expect(try !Board(address: deposed).escapesCheck)
    #expect(try !Board(address: "\(Self.transfer),command.n1").escapesCheck)
    #expect(try !Board(address: "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver-all").escapesCheck)
  }

  @Test(
    "A bad address is rejected with its cause",
    arguments: [
      ("model=paxos", "Unknown model 'paxos'"), ("mutation=x", "Unknown mutation 'x'"),
      ("features=x", "Unknown feature 'x'"), ("scenario=x", "Unknown scenario 'x'"),
      ("servers=8", "from 1 to 7, not '8'"), ("servers=2&members=3", "from 1 to 2"),
      ("entries=0", "from 1 to 4"),
      ("model=tutorial-election&servers=3", "'servers' is unknown or does not apply"),
      ("model=tutorial-election&concurrent=5", "from 1 to 4"), ("at=1", "There is no step 1"),
      ("at=0&at=0", "given twice"), ("steps", "has no value"), ("steps=%f", "percent sign"),
      ("steps=timeout.n4", "Step 1, 'timeout.n4', cannot be taken: the model offers no such step"),
      ("steps=timeout", "could mean timeout.n1 or timeout.n2"), ("steps=%1b%ff", "'????'"),
      ("steps=crash.n1,command.n1", "Step 2, 'command.n1', cannot be taken: requires role(n1) = leader"),
    ])
  func badAddress(address: String, cause: String) { #expect(rejection(of: address)?.contains(cause) == true) }

  @Test("A run has a maximum length")
  func length() {
    let steps = Array(repeating: "crash.n1", count: BoardAddress.stepMaximum + 1).joined(separator: ",")
    #expect(rejection(of: "servers=1&steps=\(steps)")?.contains("Step 1001") == true)
  }

  static let setups: [ModelSetup] =
    MutationCatalogue.all.map { ModelSetup.raft(RaftSetup(mutation: $0)) }
    + TutorialSpecification.allCases.map { ModelSetup.tutorial(TutorialSetup($0, concurrency: 4)) }

  @Test("Any run of enabled buttons survives the trip through a URL, also beyond a violation", .long)
  func randomRuns() throws {
    for (seed, setup) in Self.setups.enumerated() {
      let steps = try Self.walk(setup.model, seed: UInt64(seed))
      let board = try Board(address: BoardAddress(setup: setup, steps: steps).text)
      #expect(board.address.setup == setup)
      #expect(board.steps.map(\.name) == steps)
    }
  }

  private static func walk(_ model: some SteppableModel, seed: UInt64) throws -> [String] {
    var run = ModelRun(model)
    var random = SeededRandom(seed: seed)
    for _ in 0..<30 {
      let enabled = model.actions(in: run.lastState).filter {
        model.obstacle(to: $0, in: run.lastState) == nil
      }
      let calm = enabled.filter { !["timeout", "crash", "drop", "abandon"].contains(model.verb(of: $0)) }
      let choices = calm.isEmpty || Int.random(in: 0..<8, using: &random) == 0 ? enabled : calm
      try run.append(choices[Int.random(in: choices.indices, using: &random)])
    }
    return run.names
  }

  @Test("Every file of the page is compiled into the program, as it is")
  func embeddedFiles() throws {
    let folder = "Sources/Support/WhiteboardAssets/Page"
    let names = Platform.names(in: "\(PackageFile.root)/\(folder)").filter { !$0.hasPrefix(".") }
    #expect(EmbeddedFiles.own.keys.sorted() == names.sorted())
    for name in names {
      #expect(try EmbeddedFiles.own[name] == Array(PackageFile.text("\(folder)/\(name)").utf8))
    }
  }
}
