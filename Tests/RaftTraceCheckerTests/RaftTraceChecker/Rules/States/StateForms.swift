import RaftExploration
import RaftModel
import RaftTraceChecker
import TraceFormat

/// The states of a run in three forms, which agree line by line.
struct StateForms {
  enum Form: CaseIterable {
    case printed
    /// A native trace with the whole log in each state.
    case whole
    /// A native trace in which a line appends or removes entries, and shows the rest of the state.
    case changes
  }

  struct State {
    let server: String
    let term: Int
    let role: String
    let vote: String?
    let commit: Int
    let applied: Int
    /// The terms of the entries.
    let log: [Int]
    let isStart: Bool
  }

  /// What must not depend on the form.
  struct Answer: Equatable {
    let verdict: Verdict
    /// The property of the first violation, and the rule of the first wrong or suspected step.
    let property: String?
    let rule: String?
    let markedLine: Int?
  }

  private static let table = FormatTable()

  private let states: [State]

  /// Each record is a server, its term, role, vote, commit index, applied index and log, and perhaps `restart`.
  init(_ records: String) {
    states = records.split { $0 == ";" || $0.isNewline }.map { record in
      let parts = record.split(separator: " ").map(String.init)
      return State(
        server: parts[0], term: Int(parts[1]) ?? 0, role: parts[2], vote: parts[3] == "-" ? nil : parts[3],
        commit: Int(parts[4]) ?? 0, applied: Int(parts[5]) ?? 0, log: parts[6].compactMap(\.wholeNumberValue),
        isStart: parts.count > 7)
    }
  }

  /// A simulated run of a model without snapshots, with frequent elections and restarts.
  init(of model: RaftModel, seed: UInt64) {
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = 250
    options.timeout = 0.02
    options.restart = 0.02
    var simulator = Simulator(model, options)
    var states = model.initialState.allServers.map { State(of: $0, model.initialState[$0], isStart: true) }
    while let step = simulator.next() {
      guard let server = step.action.server else { continue }
      states.append(State(of: server, step.after[server], isStart: step.action == .restart(server)))
    }
    self.states = states
  }

  /// - Parameter isConverted: whether to check what `convert` writes with the same options.
  func answer(as form: Form, declaringEveryStep: Bool, isConverted: Bool = false) throws -> Answer {
    var reading = ReadingOptions(table: Self.table)
    reading.assumesWholeLogs = declaringEveryStep
    reading.declaresEveryStep = declaringEveryStep
    var source = ByteSource(bytes: Array(lines(as: form).map { $0 + "\n" }.joined().utf8), name: "run.jsonl")
    if isConverted {
      source = try Self.converted(source, reading)
      reading = ReadingOptions(table: Self.table)
    }
    let result = try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    let step = result.report.conformance?.refutations.first ?? result.report.suspicion?.faulty.refutation
    let marked =
      result.diagnosis.story?.told.steps.first { $0.part == .wrongStep }?.position ?? step?.position
    return Answer(
      verdict: result.verdict, property: result.report.violations.first?.name,
      rule: step?.nearMisses.first?.rule.name, markedLine: marked.map { Int($0.line) })
  }

  private static func converted(_ source: ByteSource, _ reading: ReadingOptions) throws -> ByteSource {
    let symbols = TraceSymbols()
    var input = try TraceInput(sources: [source], options: reading, symbols: symbols)
    var writer: NativeTraceWriter?
    input.forEachBatch { events, batch in
      writer = writer ?? NativeTraceWriter(symbols: symbols, dialect: batch.dialect)
      writer?.write(events, in: batch)
    }
    writer?.finish()
    return ByteSource(bytes: writer?.takeBytes() ?? [], name: "converted.ndjson")
  }

  private func lines(as form: Form) -> [String] {
    var logs: [String: [Int]] = [:]
    return states.map { state in
      let earlier = logs.updateValue(state.log, forKey: state.server)
      if form == .printed { return state.printed }
      guard form == .changes, !state.isStart, let earlier else { return state.whole }
      return state.change(from: earlier)
    }
  }
}

extension StateForms.State {
  fileprivate init(of server: ServerID, _ state: ServerState, isStart: Bool) {
    let indices = sequence(first: state.log.firstIndex, next: \.next)
    let entries = indices.prefix { state.log[$0] != nil }.compactMap { state.log[$0] }
    self.init(
      server: "n\(server.rawValue + 1)", term: Int(state.currentTerm.rawValue),
      role: state.role == .preCandidate ? "candidate" : "\(state.role)",
      vote: state.votedFor.map { "n\($0.rawValue + 1)" }, commit: Int(state.commitIndex.rawValue),
      applied: Int(min(state.lastApplied, state.commitIndex).rawValue),
      log: entries.map { Int($0.term.rawValue) },
      isStart: isStart)
  }

  private var quotedVote: String { vote.map { "\"\($0)\"" } ?? "null" }

  fileprivate var printed: String {
    #"{"node":"\#(server)","event":"\#(isStart ? "restart" : "step")","term":\#(term),"role":"\#(role)","#
      + #""vote":\#(quotedVote),"commit":\#(commit),"applied":\#(applied),"log":\#(entries(after: 0))}"#
  }

  fileprivate var whole: String {
    native(isStart ? #""start""# : #""observed""#, log: #""log":\#(entries(after: 0))"#)
  }

  fileprivate func change(from earlier: [Int]) -> String {
    let end = #""lastLogIndex":\#(log.count),"lastLogTerm":\#(log.last ?? 0)"#
    let kept = zip(earlier, log).prefix { $0 == $1 }.count
    if kept < log.count { return native(#""entriesAppended","entries":\#(entries(after: kept))"#, log: end) }
    return native(kept < earlier.count ? #""logTruncated","index":\#(kept + 1)"# : #""observed""#, log: end)
  }

  private func native(_ event: String, log: String) -> String {
    #"{"server":"\#(server)","event":\#(event),"after":{"currentTerm":\#(term),"role":"\#(role)","#
      + #""votedFor":\#(quotedVote),"commitIndex":\#(commit),"lastApplied":\#(applied),"snapshotIndex":0,\#(log)}}"#
  }

  private func entries(after count: Int) -> String {
    "[\(log.indices.dropFirst(count).map { #"{"index":\#($0 + 1),"term":\#(log[$0])}"# }.joined(separator: ","))]"
  }
}
