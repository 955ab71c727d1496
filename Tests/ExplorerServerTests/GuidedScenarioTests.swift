import RaftModel
import Testing

@testable import ExplorerServer

@Suite("Guided scenarios end as their commentary says")
struct GuidedScenarioTests {
  /// The board after a number of beats, or at the end.
  private func board(_ scenario: GuidedScenario, beats: Int? = nil) throws -> Board {
    let steps = scenario.beats.prefix(beats ?? scenario.beats.count).flatMap(\.steps)
    let board = try Board(BoardAddress(setup: scenario.setup, steps: steps))
    #expect(scenario.countFollowed(by: board.steps.map(\.name)) == steps.count)
    return board
  }

  @Test func firstElection() throws {
    let end = try board(.firstElection)
    #expect(end.leaders == ["n1@1"])
    #expect(end.logs == [[1], [1], []])
    #expect(end.servers.map(\.commitIndex) == [1, 0, 0])
    #expect(end.violated.isEmpty)
  }

  @Test func splitVote() throws {
    let split = try board(.splitVote, beats: 10)
    #expect(split.servers.map(\.vote) == ["n1", "n1", "n4", "n4"])
    #expect(split.leaders.isEmpty)
    #expect(try board(.splitVote).leaders == ["n4@2"])
  }

  @Test func figure7() throws {
    let leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
    let figure = try Board(address: "scenario=figure-7")
    #expect(
      figure.logs == [
        leader, [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4], leader + [6], leader + [7, 7],
        [1, 1, 1, 4, 4, 4, 4],
        [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
      ])
    let end = try board(.figure7)
    #expect(end.logs == Array(repeating: leader + [8], count: 7))
    #expect(end.servers[0].commitIndex == 11)
    #expect(end.violated.isEmpty)
  }

  @Test func figure8() throws {
    let c = try board(.figure8, beats: 8)
    #expect(c.logs == [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]])
    #expect(c.servers.allSatisfy { $0.commitIndex < 2 })
    let d = try board(.figure8)
    #expect(d.logs == Array(repeating: [1, 3], count: 5))
    #expect(d.violated.isEmpty)
  }

  @Test func figure8Committed() throws {
    #expect(try board(.figure8Committed, beats: 9).servers[0].commitIndex == 3)
    let end = try board(.figure8Committed)
    #expect(end.leaders.isEmpty)
    #expect(end.violated.isEmpty)
  }

  @Test func figure8WithoutRule() throws {
    #expect(try board(.figure8WithoutRule, beats: 7).servers[0].commitIndex == 2)
    let end = try board(.figure8WithoutRule)
    let facts = end.properties.first { $0.status.summary.name == "LeaderCompleteness" }?.facts ?? []
    #expect(facts.first?.text == "n1 commits up to entry 2 (term 2)")
    #expect(facts.last?.text.hasPrefix("n5 becomes leader in term 5") == true)
  }

  @Test func tutorialBug() throws {
    let call = try board(.tutorialBug, beats: 16)
    #expect(call.accounts.last?.effects == ["Node0 calls AppendEntries on Node1 with term 2"])
    #expect(call.servers[0].role == "follower")
    #expect(call.violated.isEmpty)
    #expect(try board(.tutorialBug).violated == ["LeaderAppendOnly"])
  }
}
