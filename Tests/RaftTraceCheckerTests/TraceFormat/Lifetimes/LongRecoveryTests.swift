import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Lifetimes in logs with more events than the owner stage holds")
struct LongRecoveryTests {
  /// The lines of an etcd server that starts empty, and then sees a leader for the given terms.
  private func lifetime(of server: Int, leader: (Int) -> Int, terms: ClosedRange<Int>) -> String {
    let start = "newRaft \(server) [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
    let elections = terms.flatMap { term in
      let step = leader(term) == server ? "became leader" : "became follower"
      return [
        "\(server) \(step) at term \(term)",
        "raft.node: \(server) elected leader \(leader(term)) at term \(term)",
      ]
    }
    return ([start] + elections).map { #"{"level":"info","logger":"raft","msg":"\#($0)"}"# + "\n" }.joined()
  }

  private func check(_ logs: [String]) throws -> CheckResult {
    let sources = logs.enumerated().map { ByteSource(bytes: Array($1.utf8), name: "n\($0 + 1).log") }
    return try TraceChecker.check(sources: sources, options: CheckOptions())
  }

  private let terms = 2...LifetimeStage<TraceInput.Batch>.heldMaximum / 4

  @Test("A wipe of all servers begins a lifetime, however many events come before and after it", .long)
  func wipe() throws {
    let logs = (1...3).map {
      lifetime(of: $0, leader: { $0 % 3 + 1 }, terms: terms)
        + lifetime(of: $0, leader: { ($0 + 1) % 3 + 1 }, terms: terms)
    }
    let result = try check(logs)
    #expect(result.verdict == .conforms)
    #expect(result.report.recording.lifetimes.later.map(\.origin) == [.wipe])
  }

  @Test("A log of the later lifetime that was checked with the earlier one proves nothing", .long)
  func lateDecision() throws {
    let later = (1...3).map { lifetime(of: $0, leader: { ($0 + 1) % 3 + 1 }, terms: terms) }
    let earlier = (1...3).map { lifetime(of: $0, leader: { $0 % 3 + 1 }, terms: terms) }
    #expect(try check([later[0], earlier[1] + later[1], earlier[2] + later[2]]).verdict == .inconclusive)
  }

  @Test("Warnings do not use up the look-ahead, and come out as they went in", .long)
  func warnings() {
    let symbols = TraceSymbols()
    let server = symbols.server("a")
    let peer = symbols.server("b")
    let file = symbols.file("a.log")
    let all = (1...2 * LifetimeStage<DirectSource>.heldMaximum).map { i in
      let report = Diagnostic(
        .trouble(i % 2 == 0 ? .slowApply : .peerUnreachable), peer: i % 3 == 0 ? .unknown : .known(peer),
        duration: .known(i == 5 ? .max : UInt64(i)))
      return TraceEvent(
        server: server, position: SourcePosition(file: file, line: UInt32(i)),
        kind: i % 100 == 1 ? .roleChanged(.follower) : .reported(report),
        time: i % 7 == 0 ? .unknown : .known(WallTime(nanoseconds: Int64(i) * 1_000_003)))
    }
    var stage = LifetimeStage<DirectSource>(symbols: symbols)
    stage.consider(items: [.note(.serverLogs)])
    var released: [TraceEvent] = []
    for start in stride(from: 0, to: all.count, by: 256) {
      var events = Array(all[start..<start + 256])
      _ = stage.add(&events, from: 0, in: DirectSource(dialect: SourceDialect()))
      _ = stage.next(into: &released)
    }
    #expect(released.count == 0)
    stage.finish()
    while stage.next(into: &released) != nil {}
    let isUnchanged = released == all
    #expect(isUnchanged)
  }

  @Test("A survivor whose log is read last still proves the violation", .long)
  func lateSurvivor() throws {
    let first = (1...3).map { lifetime(of: $0, leader: { _ in 1 }, terms: terms) }
    let second = (1...3).map { lifetime(of: $0, leader: { _ in 2 }, terms: 2...2) }
    let survivor = first[2] + second[2].drop { $0 != "\n" }.dropFirst()
    #expect(try check([first[0] + second[0], first[1] + second[1], survivor]).verdict == .violates)
  }
}
