import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Neutral transformations change no verdict on real logs, traces and samples")
struct TransformationTests {
  /// As many as the variable SEEDS says.
  private static let seeds = TestScale.seeds(full: 1)

  @Test("There are traces to change, faulty ones among them", .long)
  func sources() throws {
    #expect(TraceSource.all.count > 40)
    let verdicts = try TraceSource.all.map { try $0.read().check().verdict }
    #expect(Set(verdicts).isSuperset(of: [.conforms, .violates]))
  }

  @Test(
    "Traces of etcd's raft library are among them",
    .enabled(if: ExternalFolder.traces.isGiven, "\(ExternalFolder.traces.skipReason)"))
  func libraryTraces() { #expect(TraceSource.libraryTraces.count > 10) }

  @Test(
    "The order in which files are named changes no status", .long,
    arguments: TestScale.sample(TraceSource.all.filter { $0.paths.count > 1 }))
  func orderOfFiles(_ source: TraceSource) throws {
    let expected = statuses(try source.read().check())
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed)
      let trace = try TestTrace(paths: source.paths.shuffled(using: &random))
      #expect(statuses(trace.check()) == expected, "seed \(seed)")
    }
  }

  @Test(
    "The order of lines of different servers changes no status", arguments: TestScale.sample(TraceSource.all))
  func orderOfServers(_ source: TraceSource) throws {
    var trace = try source.read()
    let expected = statuses(trace.check())
    let histories = trace.histories
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed)
      trace.lines = merged(histories, by: &random)
      #expect(statuses(trace.check()) == expected, "seed \(seed)")
    }
  }

  @Test(
    "Clocks that are minutes apart change nothing, or put a violation in doubt",
    arguments: TestScale.sample(TraceSource.all))
  func clocks(_ source: TraceSource) throws {
    var trace = try source.read()
    let expected = trace.check()
    var random = SeededRandom(seed: 1)
    let minutes = trace.symbols.servers.map { _ in Int64.random(in: -30...30, using: &random) }
    for i in trace.lines.indices {
      let shift = minutes[Int(trace.lines[i].event.server.rawValue)] * 60_000_000_000
      trace.lines[i].event.time = trace.lines[i].event.time.map {
        WallTime(nanoseconds: $0.nanoseconds + shift)
      }
    }
    let report = trace.check()
    if case .undecidedRestart(let restart, _)? = report.reservation, case .unseen = restart.kind {
      #expect(expected.verdict != .conforms && report.verdict != .conforms)
      #expect(Set(report.violations).isSubset(of: expected.violations))
      return
    }
    #expect(statuses(report) == statuses(expected))
    #expect(report.properties.map(\.facts) == expected.properties.map(\.facts))
    #expect(report.violations == expected.violations)
  }

  @Test("Diagnostics that servers report change nothing", arguments: TestScale.sample(TraceSource.all))
  func troubles(_ source: TraceSource) throws {
    var trace = try source.read()
    let expected = trace.check()
    var random = SeededRandom(seed: 1)
    // These leave properties open or begin a lifetime: see DamagedLogTests and LifetimeTests.
    let significant: [Diagnostic.Topic] = [
      .trouble(.secondVote), .notice(.groupDeleted), .trouble(.newClusterForced), .trouble(.membershipForced),
    ]
    let topics = Diagnostic.Topic.allCases.filter { !significant.contains($0) }
    trace.lines = trace.lines.flatMap { line in
      var diagnostic = line
      diagnostic.event.kind = .reported(
        Diagnostic(
          random.element(of: topics), peer: .known(line.event.server),
          count: .known(1),
          index: .known(LogIndex(9))))
      diagnostic.event.observation = Observation()
      return random.isOnce(in: 3) ? [diagnostic, line] : [line]
    }
    let report = trace.check()
    #expect(report.properties.map(\.facts) == expected.properties.map(\.facts))
    #expect(report.violations == expected.violations && report.verdict == expected.verdict)
  }

  @Test(
    "Hiding what a conforming trace shows makes no violation",
    arguments: TestScale.sample(TraceSource.conforming), TestScale.sample(Hiding.Extent.allCases))
  func hiding(_ source: TraceSource, _ extent: Hiding.Extent) throws {
    try expectNoAlarms(source) { Hiding(extent, seed: $0) }
  }

  @Test(
    "Hiding fields, or all events of some kinds, makes no violation if the trace remains complete",
    arguments: TestScale.sample(TraceSource.conforming),
    TestScale.sample([Hiding.Extent.fields, .details, .kinds]))
  func hidingInCompleteTraces(_ source: TraceSource, _ extent: Hiding.Extent) throws {
    try expectNoAlarms(source) { Hiding(extent, seed: $0, keepsCompleteness: true) }
  }

  private func expectNoAlarms(
    _ source: TraceSource, _ hiding: (UInt64) -> Hiding, at location: SourceLocation = #_sourceLocation
  ) throws {
    let trace = try source.read()
    for seed in Self.seeds {
      var hiding = hiding(seed)
      let report = hiding.apply(to: trace).check()
      expectNoAlarm(report, "seed \(seed), rate \(hiding.rate)", sourceLocation: location)
    }
  }

  @Test(
    "Other names of servers change no status and no witness", arguments: TestScale.sample(TraceSource.all))
  func names(_ source: TraceSource) throws {
    let (plain, renamed) = try Renaming.twins(of: source.read())
    let expected = plain.check()
    let report = renamed.check()
    #expect(statuses(report) == statuses(expected))
    #expect(report.properties.map(\.facts) == expected.properties.map(\.facts))
    let witnesses = expected.violations.map { violation in
      violation.witnesses.map {
        Renaming.name(plain.symbols[$0.server]) + plain.symbols.describe($0.position)
      }
    }
    let found = report.violations.map { violation in
      violation.witnesses.map { renamed.symbols[$0.server] + renamed.symbols.describe($0.position) }
    }
    #expect(found == witnesses)
  }

  private func statuses(_ report: CheckReport) -> [String] {
    report.properties.map { "\($0.kind): \($0.status)" }
  }

  private func merged(_ histories: [[TestTrace.Line]], by random: inout SeededRandom)
    -> [TestTrace.Line]
  {
    var rest = histories.map { $0[...] }
    var result: [TestTrace.Line] = []
    while !rest.isEmpty {
      let i = Int.random(in: rest.indices, using: &random)
      let count = Int.random(in: 1...20, using: &random)
      result += rest[i].prefix(count)
      rest[i] = rest[i].dropFirst(count)
      if rest[i].isEmpty { rest.remove(at: i) }
    }
    return result
  }
}
