import RaftExploration
import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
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

  /// True knowledge that a native trace may have beyond its states.
  enum Addition: CaseIterable {
    /// Each state is written twice.
    case repetitions
    /// A crash precedes each restart.
    case crashes
    /// The line of a state with a new role says that the role has changed.
    case roleChanges
    /// Each change of role, vote and commit has a line of its own, before or after the state that shows it.
    case earlierActions
    case laterActions

    var namesRoles: Bool { self != .repetitions && self != .crashes }
  }

  struct State {
    let server: String
    let term: Int
    let role: String
    let vote: String?
    let commit: Int
    let applied: Int
    /// The terms of the entries after the snapshot.
    let log: [Int]
    let isStart: Bool
    var snapshotIndex = 0
    var snapshotTerm = 0
  }

  /// What must not depend on the form.
  struct Answer: Equatable {
    let verdict: Verdict
    /// The name after VIOLATES.
    let name: String?
    let properties: Set<String>
    /// The rule of the first wrong or suspected step.
    let rule: String?
    let markedLine: Int?
  }

  private static let table = FormatTable()

  private var states: [State]

  /// Each record is a server, its term, role, vote, commit index, applied index and log, and perhaps `restart`.
  ///
  /// The entries before the bracket of a log are in a snapshot.
  init(_ records: String) {
    states = records.split { $0 == ";" || $0.isNewline }.map { record in
      let parts = record.split(separator: " ").map(String.init)
      let compacted = parts[6].prefix { $0 != "[" }.compactMap(\.wholeNumberValue)
      let listed = parts[6].drop { $0 != "[" }.compactMap(\.wholeNumberValue)
      return State(
        server: parts[0], term: Int(parts[1]) ?? 0, role: parts[2], vote: parts[3] == "-" ? nil : parts[3],
        commit: Int(parts[4]) ?? 0, applied: Int(parts[5]) ?? 0, log: listed,
        isStart: parts.count > 7, snapshotIndex: compacted.count, snapshotTerm: compacted.last ?? 0)
    }
  }

  /// A simulated run of a model, with frequent elections and restarts.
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

  /// Those after which some step still has a state alone; otherwise the trace would record only changes of role.
  var additions: [Addition] {
    var latest: [String: State] = [:]
    let hasOtherStep = states.contains { state in
      guard let earlier = latest.updateValue(state, forKey: state.server), !state.isStart else {
        return false
      }
      let changes = state.term != earlier.term || state.log != earlier.log || state.commit != earlier.commit
      return changes && state.role == earlier.role && state.role != "candidate"
    }
    return Addition.allCases.filter { $0 != .roleChanges || hasOtherStep }
  }

  /// The run as a program shows it that prints each restart, and about every third of its other states.
  func sampled(seed: UInt64) -> StateForms {
    var random = SeededRandom(seed: seed)
    var sample = self
    sample.states = states.filter { $0.isStart || random.isOnce(in: 3) }
    return sample
  }

  /// - Parameter isConverted: whether to check what `convert` writes with the same options.
  func answer(as form: Form, declaringEveryStep: Bool, isConverted: Bool = false) throws -> Answer {
    try Self.answer(to: lines(as: form), declaringEveryStep: declaringEveryStep, isConverted: isConverted)
  }

  /// The answer to the native trace with whole logs, and with more knowledge.
  func answer(with addition: Addition, declaringEveryStep: Bool) throws -> Answer {
    var latest: [String: State] = [:]
    let lines = states.flatMap { $0.lines(with: addition, after: latest.updateValue($0, forKey: $0.server)) }
    return try Self.answer(to: lines, declaringEveryStep: declaringEveryStep, isConverted: false)
  }

  private static func answer(to lines: [String], declaringEveryStep: Bool, isConverted: Bool) throws -> Answer
  {
    var reading = ReadingOptions(table: Self.table)
    reading.assumesWholeLogs = declaringEveryStep
    reading.declaresEveryStep = declaringEveryStep
    var source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "run.jsonl")
    if isConverted {
      source = try Self.converted(source, reading)
      reading = ReadingOptions(table: Self.table)
    }
    let result = try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    let step = result.report.conformance?.refutations.first ?? result.report.suspicion
    let marked =
      result.diagnosis.story?.told.steps.first { $0.part == .wrongStep }?.position ?? step?.position
    return Answer(
      verdict: result.verdict, name: result.diagnosis.story.map(result.report.name),
      properties: Set(result.report.violations.map(\.name)),
      rule: step?.breaches.first?.name, markedLine: marked.map { Int($0.line) })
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

  /// A native trace in which each line has one action, and no other value than the term.
  var actions: [String] {
    var latest: [String: State] = [:]
    return states.flatMap { state in
      let earlier = latest.updateValue(state, forKey: state.server)
      guard let earlier, !state.isStart, earlier.snapshotIndex == state.snapshotIndex else {
        return [state.whole]
      }
      return state.allActions(after: earlier)
    }
  }

  func lines(as form: Form) -> [String] {
    var latest: [String: State] = [:]
    return states.map { state in
      let earlier = latest.updateValue(state, forKey: state.server)
      if form == .printed { return state.printed }
      guard form == .changes, !state.isStart, let earlier else { return state.whole }
      let keepsSnapshot =
        (earlier.snapshotIndex, earlier.snapshotTerm) == (state.snapshotIndex, state.snapshotTerm)
      return keepsSnapshot ? state.change(from: earlier.log) : state.whole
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
      isStart: isStart, snapshotIndex: Int(state.log.snapshot.position.index.rawValue),
      snapshotTerm: Int(state.log.snapshot.position.term.rawValue))
  }

  private var quotedVote: String { vote.map { "\"\($0)\"" } ?? "null" }

  fileprivate var printed: String {
    #"{"node":"\#(server)","event":"\#(isStart ? "restart" : "step")","term":\#(term),"role":"\#(role)","#
      + #""vote":\#(quotedVote),"commit":\#(commit),"applied":\#(applied),"#
      + #""snapshotIndex":\#(snapshotIndex),\#(wholeLog)}"#
  }

  private var wholeLog: String { #""snapshotTerm":\#(snapshotTerm),"log":\#(entries(after: 0))"# }

  fileprivate var whole: String { native(isStart ? #""start""# : #""observed""#, log: wholeLog) }

  fileprivate func lines(with addition: StateForms.Addition, after earlier: Self?) -> [String] {
    switch addition {
    case .repetitions: return [whole, native(#""observed""#, log: wholeLog)]
    case .crashes:
      return isStart && earlier != nil ? [#"{"server":"\#(server)","event":"crash"}"#, whole] : [whole]
    case .roleChanges:
      guard let earlier, !isStart, changesRole(after: earlier) else { return [whole] }
      return [native(#""roleChanged","role":"\#(role)""#, log: wholeLog)]
    case .earlierActions: return actions(after: earlier) + [whole]
    case .laterActions: return [whole] + actions(after: earlier)
    }
  }

  private func changesRole(after earlier: Self) -> Bool {
    let campaignsAgain = role == "candidate" && vote == server && term > earlier.term
    return role != earlier.role || campaignsAgain
  }

  private func actions(after earlier: Self?) -> [String] {
    guard let earlier, !isStart else { return [] }
    var events: [String] = []
    if changesRole(after: earlier) { events.append(#""roleChanged","role":"\#(role)""#) }
    if let vote, vote != server, vote != earlier.vote {
      events.append(#""voteGranted","candidate":"\#(vote)","term":\#(term)"#)
    }
    if commit > earlier.commit { events.append(#""committed","index":\#(commit)"#) }
    return events.map { #"{"server":"\#(server)","event":\#($0),"after":{"currentTerm":\#(term)}}"# }
  }

  fileprivate func allActions(after earlier: Self) -> [String] {
    let kept = zip(earlier.log, log).prefix { $0 == $1 }.count
    var events: [String] = []
    let votesForPeer = vote != nil && vote != server
    if term > earlier.term, !changesRole(after: earlier), !votesForPeer {
      events.append(#""roleChanged","role":"\#(role)","after":{"currentTerm":\#(term)}"#)
    }
    if let vote, vote != server, vote == earlier.vote, term > earlier.term {
      events.append(#""voteGranted","candidate":"\#(vote)","term":\#(term)"#)
    }
    if kept < earlier.log.count { events.append(#""logTruncated","index":\#(snapshotIndex + kept + 1)"#) }
    for place in log.indices.dropFirst(kept) {
      events.append(
        #""entriesAppended","entries":[{"index":\#(snapshotIndex + place + 1),"term":\#(log[place])}]"#)
    }
    let others = actions(after: earlier)
    let commits = others.filter { $0.contains("committed") }
    return others.dropLast(commits.count) + events.map { #"{"server":"\#(server)","event":\#($0)}"# }
      + commits
  }

  fileprivate func change(from earlier: [Int]) -> String {
    let end = #""lastLogIndex":\#(snapshotIndex + log.count),"lastLogTerm":\#(log.last ?? snapshotTerm)"#
    let kept = zip(earlier, log).prefix { $0 == $1 }.count
    if kept < log.count { return native(#""entriesAppended","entries":\#(entries(after: kept))"#, log: end) }
    guard kept < earlier.count else { return native(#""observed""#, log: end) }
    return native(#""logTruncated","index":\#(snapshotIndex + kept + 1)"#, log: end)
  }

  private func native(_ event: String, log: String) -> String {
    #"{"server":"\#(server)","event":\#(event),"after":{"currentTerm":\#(term),"role":"\#(role)","#
      + #""votedFor":\#(quotedVote),"commitIndex":\#(commit),"lastApplied":\#(applied),"#
      + #""snapshotIndex":\#(snapshotIndex),\#(log)}}"#
  }

  private func entries(after count: Int) -> String {
    let listed = log.indices.dropFirst(count).map {
      #"{"index":\#(snapshotIndex + $0 + 1),"term":\#(log[$0])}"#
    }
    return "[\(listed.joined(separator: ","))]"
  }
}
