import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import ExplorerServer

@Suite("Reasons, faults and Play on the whiteboard")
struct FaultTests {
  private static let elected = "timeout.n1,deliver-all"
  private static let committed = "\(elected),command.n1,append.n1.n2,deliver-all"

  /// Lets the cluster run by itself for some steps, or until nothing can happen.
  private func play(_ setup: ModelSetup, after names: [String] = [], count: Int) throws -> [String] {
    func play(_ model: some SteppableModel) throws -> [String] {
      var run = try ModelRun(model, steps: names)
      for _ in 0..<count {
        guard let name = run.automaticStep else { break }
        try run.append(model.action(named: name, in: run.lastState).action)
      }
      return run.names
    }
    return try play(setup.model)
  }

  @Test(
    "A step names the condition that decided it",
    arguments: [
      ("timeout.n1", "n1 has 1 of 3 votes, which is not yet a majority"),
      ("timeout.n1,deliver.n1.n2,deliver.n2.n1", "n1 has 2 of 3 votes, which is a majority"),
      (
        "timeout.n1,timeout.n2,deliver.n1.n2", "n2 refuses, because it has already voted for itself in term 1"
      ),
      ("timeout.n1,timeout.n2,timeout.n2,deliver.n1.n2", "term 1 is older than its own term 2"),
      (
        "\(committed),timeout.n3,deliver.n3.n2",
        "its log is more up-to-date: it ends with entry 1 of term 1, and n3's is empty"
      ),
      ("\(elected),command.n1", "Entry 1 is not committed yet, because n1 knows of it on only 1 of 3 voters"),
      (committed, "Entry 1 is committed, because 2 of 3 voters have it"),
      (
        "\(committed),timeout.n2,deliver-all,append.n2.n3,deliver.n2.n3",
        "n3 rejects the request, because it has no entry 1"
      ),
      (
        "\(committed),timeout.n2,deliver-all,append.n2.n1,deliver-all",
        "not committed although 2 of 3 voters have it, because it is of term 1"
      ),
      (
        "\(elected),command.n1,timeout.n2,deliver-all,command.n2,append.n2.n1,deliver.n2.n1",
        "it deletes that entry"
      ),
      ("stop.n3,timeout.n1,drop.n1.n3", "It cannot arrive, because n3 is down"),
    ])
  func reasons(_ steps: String, _ words: String) throws {
    let reason = try #require(try Board(address: "steps=\(steps)").accounts.last?.reason)
    #expect(reason.contains(words), "\(reason)")
  }

  @Test("A mutant's wrong step is explained by what Raft would have done")
  func mutant() throws {
    let board = try Board(address: "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver.n1.n2")
    #expect(board.accounts.last?.reason?.hasPrefix("In correct Raft: n2 refuses") == true)
  }

  @Test("Deliver all accounts for each of its steps, and for every server that changed")
  func move() throws {
    let board = try Board(BoardAddress(FormFields(parsing: "steps=\(Self.elected)")), origin: 1)
    #expect(board.accounts.count == 4 && board.accounts.allSatisfy { $0.reason != nil })
    #expect(
      board.changes == ["n1 becomes leader"] + ["n2", "n3"].map { "\($0) moves to term 1 and votes for n1" })
  }

  @Test("A stopped server and a partition withhold steps until they end")
  func faults() throws {
    #expect(rejection(of: "steps=stop.n2,timeout.n2")?.contains("n2 is down") == true)
    #expect(rejection(of: "steps=resume.n2")?.contains("n2 is running") == true)
    #expect(
      rejection(of: "steps=partition.n1,timeout.n1,deliver.n1.n2")?.contains("separates n1 from n2") == true)
    #expect(
      rejection(of: "steps=partition.n1,timeout.n1,heal,deliver.n1.n2,stop.n2,resume.n2,timeout.n2") == nil)
    #expect(try Board(address: "steps=partition.n1,\(Self.elected)").leaders.isEmpty)
    #expect(try Board(address: "steps=partition.n1,partition.n2,\(Self.elected)").leaders == ["n1@1"])
    #expect(rejection(of: "model=tutorial-election&steps=heal") != nil)
  }

  @Test("The saved trace starts a stopped server only when it is resumed, and conforms")
  func trace() throws {
    let steps = "\(Self.committed),append.n1.n3,stop.n1,drop.n1.n3,timeout.n2,deliver-all,resume.n1"
    let board = try Board(address: "steps=\(steps)")
    let start = try #require(board.trace.events.last { $0.kind == .start })
    #expect(board.trace.step(at: start.position) == board.steps.count)
    #expect(board.trace.check().verdict == .conforms)
  }

  @Test(
    "Play elects a leader and commits, replaces a partitioned leader, and repairs its log",
    arguments: ["", "pre-vote,check-quorum,snapshots"])
  func playing(_ features: String) throws {
    var fields = try FormFields(parsing: "features=\(features)")
    let setup = try ModelSetup(&fields)
    func board(_ steps: [String]) throws -> Board { try Board(BoardAddress(setup: setup, steps: steps)) }
    let first = try play(setup, count: 40)
    #expect(try board(first).leaders == ["n1@1"] && board(first).servers.allSatisfy { $0.commitIndex > 0 })
    let cut = try play(setup, after: first + ["partition.n1"], count: 60)
    #expect(try board(cut).servers[1].commitIndex > board(first).servers[1].commitIndex)
    let healed = try board(play(setup, after: cut + ["heal"], count: 80))
    #expect(healed.leaders.count == 1 && healed.violated.isEmpty)
    #expect(try healed.servers[0].commitIndex >= board(cut).servers[1].commitIndex)
  }

  @Test("Play runs every model, and each of Raft's steps has a reason", .long)
  func everyModel() throws {
    for setup in BoardTests.setups + [.raft(RaftSetup(serverCount: 1)), .raft(RaftSetup(serverCount: 7))] {
      let board = try Board(BoardAddress(setup: setup, steps: play(setup, count: 24)), origin: 0)
      #expect(board.steps.count > 2, "\(setup)")
      #expect(
        zip(board.steps, board.accounts).allSatisfy { $0.departure != nil || $1.reason?.isEmpty == false },
        "\(setup)")
    }
  }
}
