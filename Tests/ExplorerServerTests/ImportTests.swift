import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import ExplorerServer

@Suite("Opening a trace on the whiteboard")
struct ImportTests {
  private func load(_ bytes: [UInt8], mutation: String? = nil) throws -> Opening {
    let symbols = TraceSymbols()
    var input = try TraceInput(
      sources: [ByteSource(bytes: bytes, name: "t.ndjson")], options: ReadingOptions(), symbols: symbols)
    return try Opening(
      from: RecordedTrace.read(&input).whole, symbols: symbols, name: "t.ndjson", mutation: mutation)
  }

  private func sample(_ path: String) throws -> [UInt8] {
    Array(try PackageFile.text("samples/\(path)").utf8)
  }

  @Test(
    "A saved run is opened as a run with the same trace",
    arguments: TestScale.sample(
      [
        "scenario=first-election&at=11", "scenario=tutorial-bug&at=20",
        "features=pre-vote&steps=timeout.n2,duplicate.n2.n1,deliver-all,crash.n2",
        "servers=4&members=3&features=no-op,one-server&steps=timeout.n1,deliver-all,append.n1.n2,deliver-all,configure.n1.voters-n1-n2-n3-n4",
        "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver-all",
        "model=tutorial-election&steps=start.Node2.ElectionTimeout,finish.Node2.ElectionTimeout,crash.Node1",
      ], quick: 3))
  func roundTrip(address: String) throws {
    let saved = try Board(address: address)
    let opened = try Board(load(saved.trace.native).address)
    #expect(opened.trace.native == saved.trace.native)
    #expect(opened.violated == saved.violated)
  }

  @Test("A minimized counterexample is opened with the mutant that reproduces it")
  func minimized() throws {
    let opening = try load(sample("commit-old-term-minimized/small.ndjson"))
    #expect(opening.notice?.contains("The mutation commit-old-term reproduces it") == true)
    #expect(try Board(opening.address).violated.contains("CommitCurrentTerm"))
  }

  @Test("A mutant is preferred to Raft if only its trace has the same events", .long)
  func readsAreCompared() throws {
    let steps = "timeout.n1,deliver-all,command.n1,append.n1.n2,deliver-all,read.n1"
    let saved = try Board(address: "mutation=read-without-heartbeat&steps=\(steps)")
    let opening = try load(saved.trace.native)
    #expect(opening.address.base.contains("mutation=read-without-heartbeat"))
  }

  @Test("A trace that the model cannot re-execute is rejected at its first such line", .long)
  func rejected() throws {
    let saved = try Board(address: "mutation=vote-twice&steps=timeout.n1,timeout.n2,deliver.n1.n2").trace
      .native
    let wrongMutant = #expect(throws: WhiteboardError.self) { try load(saved, mutation: "commit-old-term") }
    #expect(wrongMutant?.description.contains("does not reproduce step 3 at t.ndjson:") == true)
    let subset = #expect(throws: WhiteboardError.self) {
      try load(sample("tutorial-minimized/leader-completeness.ndjson"))
    }
    #expect(subset?.description.contains("no run of the tutorial's specifications") == true)
  }
}
