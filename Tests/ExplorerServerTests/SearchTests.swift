import RaftModel
import Testing

@testable import ExplorerServer

@Suite("Break it for me")
struct SearchTests {
  private func prepare(_ address: String, for target: String? = nil) throws -> Search {
    try Search(from: BoardAddress(FormFields(parsing: address)), target: target, seconds: 120)
  }

  private func result(_ address: String, for target: String? = nil) throws -> Search.Status {
    let search = try prepare(address, for: target)
    search.run()
    return search.status
  }

  @Test("The breadth-first search finds a shortest counterexample from the current position")
  func shortest() throws {
    #expect(try result("mutation=vote-twice", for: "guarantees").steps.count == 6)
    let found = try result(
      "mutation=vote-twice&steps=timeout.n2,timeout.n3,crash.n3&at=2", for: "ElectionSafety")
    #expect(found.steps.count == 4)
    #expect(found.text.contains("shortest"))
    let steps = (["timeout.n2", "timeout.n3"] + found.steps).joined(separator: ",")
    #expect(try Board(address: "mutation=vote-twice&steps=\(steps)").leaders == ["n2@1", "n3@1"])
  }

  @Test("A property that is already violated is not searched for again")
  func alreadyViolated() throws {
    let address = "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver.n1.n2"
    #expect(try result(address).text.contains("violates OneVotePerTerm") == false)
    #expect(throws: WhiteboardError.self) { try prepare(address, for: "OneVotePerTerm") }
    #expect(throws: WhiteboardError.self) { try prepare(address, for: "NoSuchProperty") }
  }

  @Test("A random search does not call its result shortest")
  func random() {
    let outcome = SearchStage(randomWalks: VoteTwice.model).run(["OneVotePerTerm"]) { _ in true }
    #expect(outcome.actions != nil)
    #expect(!outcome.sentence.contains("shortest"))
  }

  @Test("Only an exhaustive search calls the states safe")
  func exhaustive() {
    let model = RaftModel(bounds: .small, serverCount: 1)
    let stage = SearchStage(breadthFirst: model, bounds: ["small"])
    #expect(stage.run(["ElectionSafety"]) { _ in true }.sentence.contains("properties hold"))
    #expect(stage.run(["ElectionSafety"]) { _ in false }.sentence.contains("proves nothing"))
  }

  @Test("The tutorial's bug is found from the middle of its scenario")
  func tutorial() throws {
    let found = try result("scenario=tutorial-bug&at=16", for: "LeaderAppendOnly")
    #expect(found.steps.count == 4)
  }

  @Test("A cancelled search has no result")
  func cancelled() throws {
    let search = try prepare("mutation=vote-twice")
    search.cancel()
    search.run()
    #expect(search.status.phase == .cancelled)
    #expect(search.status.steps.isEmpty)
  }
}
