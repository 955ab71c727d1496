import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Re-executes a trace on the paper's model, and on each mutant if Raft does not explain it.
struct RaftImport {
  /// The first step of the schedule that some rules do not reproduce.
  private struct Mismatch: Error {
    let step: Int
    let reason: String
  }

  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let schedule: Schedule
  /// The size and features that the trace shows.
  private let base: RaftSetup

  init(_ trace: RecordedTrace, symbols: TraceSymbols) throws(WhiteboardError) {
    self.trace = trace
    self.symbols = symbols
    do {
      schedule = try ScheduleReader(trace, symbols: symbols).read()
    } catch {
      throw WhiteboardError(error.sentence(symbols))
    }
    let state = schedule.initialState
    var base = RaftSetup(serverCount: state.serverCount)
    base.options = schedule.options
    base.memberCount = max(1, state[ServerID(0)].membership.voters.count)
    self.base = base
    let empty = base.model.initialState
    for i in state.allServers where state[i].currentTerm != .zero || state[i].log != empty[i].log {
      let name = Sentences(symbols: symbols).name(schedule.servers[Int(i.rawValue)])
      throw WhiteboardError(
        "\(name) does not begin as the model's servers do: in term 0, with an empty log, and with the first servers as voters"
      )
    }
  }

  func run(mutation: String?) throws(WhiteboardError) -> ImportedRun {
    let candidates: [String?] = [mutation] + (mutation == nil ? MutationCatalogue.all.map { $0.name } : [])
    let expected =
      schedule.steps.count > BoardAddress.stepMaximum ? nil : Self.outcome(trace.check(symbols: symbols))
    var found: [(setup: RaftSetup, run: ModelRun<SteppableRaft>, isExact: Bool)] = []
    var furthest: Mismatch?
    for candidate in candidates {
      var setup = base
      setup.mutation = candidate
      do {
        let run = try execute(setup)
        let own = RunTrace(run)
        if let expected, Self.outcome(own.check()) != expected {
          // Every step matched, but the verdicts differ; `failure` recognizes this by the step number.
          furthest = Mismatch(step: schedule.steps.count, reason: "")
          continue
        }
        let isExact = hasSameStates(own)
        found.append((setup, run, isExact))
        // Correct Raft is tried first. If it matches exactly, no mutant is needed.
        if candidate == nil, isExact { break }
      } catch {
        if error.step > furthest?.step ?? -1 { furthest = error }
      }
    }
    let exact = found.filter { $0.isExact }
    let best = exact.isEmpty ? found : exact
    guard let first = best.first else { throw failure(furthest, mutation: mutation) }
    let mutations: [String] = first.setup.mutation == nil ? [] : best.compactMap { $0.setup.mutation }
    return ImportedRun(
      setup: .raft(first.setup), steps: first.run.names,
      remarks: remarks(mutations: mutations, isExact: first.isExact))
  }

  /// Takes the schedule's steps, and requires each outcome to be the trace's.
  private func execute(_ setup: RaftSetup) throws(Mismatch) -> ModelRun<SteppableRaft> {
    var run = ModelRun(SteppableRaft(setup))
    for (k, step) in schedule.steps.prefix(BoardAddress.stepMaximum).enumerated() {
      let before = run.lastState
      let action = Self.counterpart(of: step.action, in: before)
      do { try run.append(action) } catch { throw Mismatch(step: k, reason: error.description) }
      if let reason = Self.difference(step, before: before, after: run.lastState) {
        throw Mismatch(step: k, reason: reason)
      }
    }
    return run
  }

  /// The action with the model's own copy of its message.
  private static func counterpart(of action: Action, in state: ClusterState) -> Action {
    func own(_ packet: Packet) -> Packet {
      if state.network.contains(packet) { return packet }
      return state.network.packets.first { $0.resembles(packet) } ?? packet
    }
    switch action {
    case .receive(let packet, let again): return .receive(own(packet), again: again)
    case .lose(let packet): return .lose(own(packet))
    default: return action
    }
  }

  /// Whether the model's trace shows the same states event by event, including snapshots and reads, which steps do not compare.
  private func hasSameStates(_ own: RunTrace) -> Bool {
    guard own.events.count == trace.lines.count || schedule.steps.count > BoardAddress.stepMaximum else {
      return false
    }
    for (event, line) in zip(own.events, trace.lines) {
      var shown = line.event.observation
      // These fields hold numbers from each trace's own table of names.
      shown.votedFor = event.observation.votedFor
      shown.leader = event.observation.leader
      shown.configuration = event.observation.configuration
      if shown != event.observation { return false }
    }
    return true
  }

  /// The verdict and the violated properties, which must be equal for the trace and for the model's run.
  private static func outcome(_ report: CheckReport) -> [String] {
    (report.verdict == .violates ? ["violates"] : [])
      + Set(report.violations.map(\.name)).sorted()
  }

  /// How the outcome of a step differs from what the trace shows; nil if it does not.
  private static func difference(_ step: ScheduledStep, before: ClusterState, after: ClusterState) -> String?
  {
    if let i = step.action.server, let shown = step.shown {
      let model = after[i]
      let trace = shown.state
      let fields: [(field: ShownServer.Fields, name: String, isEqual: Bool)] = [
        (.currentTerm, "term", model.currentTerm == trace.currentTerm),
        (.votedFor, "vote", model.votedFor == trace.votedFor),
        (.role, "role", model.role == trace.role),
        (.log, "log", model.log.last == trace.log.last),
        (.commitIndex, "commit index", model.commitIndex == trace.commitIndex),
        (.lastApplied, "last applied index", model.lastApplied == trace.lastApplied),
      ]
      if let field = fields.first(where: { shown.known.contains($0.field) && !$0.isEqual }) {
        return "the model gives \(i.modelName) another \(field.name)"
      }
      if let membership = shown.membership, membership != model.membership {
        return "the model gives \(i.modelName) another configuration"
      }
    }
    guard let sent = step.sent else { return nil }
    let isFull = after.network.count == Network.capacity
    let inFlight = after.network.packets
    if let packet = sent.first(where: { !inFlight.contains(where: $0.resembles) }), !isFull {
      return "the model does not send \(PacketWords(packet).quotation)"
    }
    return inFlight.first { !before.network.contains($0) && !sent.contains(where: $0.resembles) }
      .map { "the model also sends \(PacketWords($0).quotation)" }
  }

  private func remarks(mutations: [String], isExact: Bool) -> [String] {
    var remarks: [String] = []
    if let first = mutations.first {
      let others = Array(mutations.dropFirst())
      remarks.append(
        "The mutation \(first) reproduces it"
          + (others.isEmpty
            ? "." : ", and so \(others.count == 1 ? "does" : "do") \(Numerals.list(others, "and"))."))
    }
    if !isExact { remarks.append("The model's trace differs from it in details.") }
    let sentences = Sentences(symbols: symbols)
    let renamed = schedule.servers.enumerated().compactMap { k, server -> String? in
      let name = ServerID(UInt32(k)).modelName
      return sentences.name(server) == name ? nil : "\(sentences.name(server)) is \(name)"
    }
    if !renamed.isEmpty { remarks.append("Here \(Numerals.list(renamed, "and")).") }
    if schedule.steps.count > BoardAddress.stepMaximum {
      remarks.append(
        "The other \(Numerals.count(schedule.steps.count - BoardAddress.stepMaximum, "step")) are omitted.")
    }
    return remarks
  }

  private func failure(_ mismatch: Mismatch?, mutation: String?) -> WhiteboardError {
    let subject =
      mutation.map { "the mutation \($0) does not reproduce" } ?? "neither Raft nor a mutant reproduces"
    guard let mismatch, mismatch.step < schedule.steps.count else {
      return WhiteboardError("\(subject) the violations that `check` finds in the trace")
    }
    let step = schedule.steps[mismatch.step]
    let line = schedule.steps[mismatch.step...].lazy.compactMap(\.lines.first).first
    let place =
      line.map { " at \(Sentences(symbols: symbols).location(trace.lines[$0].event.position))" } ?? ""
    return WhiteboardError(
      "\(subject) step \(mismatch.step + 1)\(place), where \(ActionWords.words(step.action)): \(mismatch.reason)"
    )
  }
}

extension Packet {
  /// Whether two messages are equal except for the payloads of their entries, which `minimize` keeps when it renames servers.
  fileprivate func resembles(_ other: Packet) -> Bool {
    guard source == other.source, destination == other.destination, prevLog == other.prevLog,
      PacketWords(self).name == PacketWords(other).name, entries.count == other.entries.count
    else { return false }
    for k in 0..<entries.count
    where entries[k].term != other.entries[k].term || entries[k].membership != other.entries[k].membership {
      return false
    }
    return true
  }
}
