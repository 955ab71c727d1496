import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A picture never contradicts what the rules know about a correct server")
struct OneStateTests {
  private static let clusters = "Tests/Clusters/Recordings"
  private static let correctRuns = "Tests/Fixtures/Verdict/CorrectRuns"
  /// etcd logs each change of term, so the rules know its terms.
  private static let logs = PackageFile.names(in: clusters) { $0.hasPrefix("etcd") }.map { name in
    PackageFile.names(in: "\(clusters)/\(name)") { $0.hasSuffix(".log.gz") }.map {
      "\(clusters)/\(name)/\($0)"
    }
  }

  @Test(arguments: TestScale.sample(logs))
  func serverLogs(paths: [String]) throws {
    #expect(try comparedStates(in: paths).contains { $0.vote.isKnown })
  }

  @Test func nativeTraces() throws {
    let names = PackageFile.names(in: Self.correctRuns) { $0.hasSuffix(".ndjson") }
    let states = try names.flatMap { try comparedStates(in: ["\(Self.correctRuns)/\($0)"]) }
    #expect(Set(states.map(\.role)).isSuperset(of: [.follower, .candidate, .leader]))
  }

  /// Expects the probable values to agree with the implied ones, wherever the rules know the term.
  private func comparedStates(in paths: [String]) throws -> [TrackedState] {
    let trace = try TestTrace(paths: paths.map { "\(PackageFile.root)/\($0)" })
    var states: [TrackedState] = []
    for history in trace.histories {
      var replay = Replay(symbols: trace.symbols)
      var carried = CarriedState()
      var shown = ShownState()
      for line in history {
        _ = replay.consider(
          line.event, slot: 0, carried: &carried, dialect: line.dialect, input: 0, isEarlierVote: false)
        carried.follow(line.event, dialect: line.dialect)
        shown.follow(line.event, dialect: line.dialect, symbols: trace.symbols)
        // The rules expect the effect of a message at once, and a picture waits for the line that shows it.
        // A process that ends may or may not have handled its last message.
        guard line.event.kind.name != .messageReceived, !shown.isStopped,
          let term = replay.implied(in: 0).term
        else { continue }
        states.append(replay.implied(in: 0))
        let place: Comment = "\(paths[line.input]):\(line.event.position.line)"
        #expect(shown.term.agrees(with: .exactly(term)), place)
        #expect(shown.role.agrees(with: Observed(replay.implied(in: 0).role)), place)
        #expect(shown.votedFor.agrees(with: replay.implied(in: 0).vote), place)
      }
    }
    return states
  }
}
