import RaftModel
import RaftTraceChecker
import Testing
import TraceFormat
import TraceRendering

// The code of the DocC guide. `GuideTests` compares the two texts.

func isSafe(_ paths: [String]) throws -> Bool {
  let result = try TraceChecker.check(paths: paths)
  return result.verdict == .conforms && result.wasReadToEnd
}

struct Server {
  let name: String
  var term: UInt64 = 0
  var votedFor: String?
  var role = Role.follower
}

struct Recorder {
  private let symbols = TraceSymbols()
  private var writer: NativeTraceWriter

  init() {
    var dialect = SourceDialect()
    dialect.isOrdered = true
    dialect.durability = .atOnce
    writer = NativeTraceWriter(symbols: symbols, dialect: dialect)
  }

  /// Records an event, with the server's state after it.
  mutating func record(_ kind: EventKind, at server: Server) {
    var state = Observation()
    state.currentTerm = .known(Term(server.term))
    state.votedFor = .known(server.votedFor.map { symbols.server($0) })
    state.role = .known(server.role)
    // With line 0, a report cites the event's own line in the trace.
    let position = SourcePosition(file: symbols.file("run.ndjson"), line: 0)
    writer.write(
      TraceEvent(server: symbols.server(server.name), position: position, kind: kind, observation: state))
  }

  mutating func takeBytes() -> [UInt8] { writer.takeBytes() }
}

struct Cluster {
  private var servers = ["n1", "n2", "n3"].map { Server(name: $0) }
  var recorder = Recorder()

  init() {
    for server in servers { recorder.record(.start, at: server) }
  }

  /// Runs an election in which the candidate reaches one other server.
  mutating func elect(_ candidate: Int, voter: Int) {
    let name = servers[candidate].name
    let term = servers[candidate].term + 1
    servers[candidate] = Server(name: name, term: term, votedFor: name, role: .candidate)
    recorder.record(.campaignStarted, at: servers[candidate])

    let mayVote = servers[voter].term < term || servers[voter].term == term && servers[voter].votedFor == nil
    guard mayVote else { return }
    servers[voter] = Server(name: servers[voter].name, term: term, votedFor: name)
    recorder.record(.observed, at: servers[voter])

    servers[candidate].role = .leader
    recorder.record(.roleChanged(.leader), at: servers[candidate])
  }

  mutating func restart(_ server: Int) {
    // The bug: votedFor is not loaded.
    servers[server] = Server(name: servers[server].name, term: servers[server].term)
    recorder.record(.start, at: servers[server])
  }
}

func check(_ bytes: [UInt8]) throws -> CheckResult {
  try TraceChecker.check(sources: [ByteSource(bytes: bytes, name: "run.ndjson")])
}

@Test func electionsAreSafe() throws {
  var cluster = Cluster()
  cluster.elect(0, voter: 1)
  cluster.elect(1, voter: 2)

  let result = try check(cluster.recorder.takeBytes())
  #expect(result.verdict == .conforms && result.wasReadToEnd, "\(ReportText(result).text)")
}

func faultyRun() -> [UInt8] {
  var cluster = Cluster()
  for _ in 1...10 {
    cluster.elect(0, voter: 1)
    cluster.elect(1, voter: 0)
  }
  cluster.elect(1, voter: 2)
  cluster.restart(2)
  cluster.elect(0, voter: 2)
  return cluster.recorder.takeBytes()
}

func read(_ bytes: [UInt8], symbols: TraceSymbols) throws -> RecordedTrace {
  let source = ByteSource(bytes: bytes, name: "run.ndjson")
  var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
  return RecordedTrace.read(&input).whole
}

func draw(_ bytes: [UInt8]) throws -> String {
  let result = try check(bytes)
  let trace = try read(bytes, symbols: result.symbols)
  return SequenceDiagram(trace, checkedAs: result).mermaid()
}

/// Returns a smaller trace with the same violation, or nil if there is no violation.
func minimize(_ bytes: [UInt8]) throws -> [UInt8]? {
  let symbols = TraceSymbols()
  let trace = try read(bytes, symbols: symbols)
  let report = trace.check(symbols: symbols)
  guard let target = ViolationTarget.all(of: report).first else { return nil }

  var minimizer = Minimizer(trace, symbols: symbols, target: target, report: report)
  minimizer.keepsDamage = true
  guard let small = minimizer.run()?.result else { return nil }

  var writer = NativeTraceWriter(symbols: symbols, dialect: small.dialects[0])
  small.write(to: &writer)
  return writer.takeBytes()
}

func problems(in logs: [String]) throws -> [String] {
  let result = try TraceChecker.check(paths: logs)
  return result.readErrors.map { "\($0)" } + result.violations.map { "\($0.name) \($0.locations)" }
}

struct CommitsTooMuch: RaftRules {
  var options = ModelOptions()

  func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].commitIndex = max(state[i].commitIndex, request.leaderCommit)
  }
}

/// Returns the name of the first invariant that the mutant violates.
func huntMutant() -> String? {
  let model = RaftModel(rules: CommitsTooMuch(), serverCount: 4, memberCount: 3)
  return Hunt(model).run().find?.invariant.name
}
