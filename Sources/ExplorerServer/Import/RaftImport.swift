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
    var candidates: [String?] = [mutation]
    if mutation == nil { for type in MutationCatalogue.all { candidates.append(type.name) } }
    let expected =
      schedule.steps.count > BoardAddress.stepMaximum ? nil : Self.outcome(trace.check(symbols: symbols))
    var found: [(mutation: String?, run: ImportedRun)] = []
    var furthest: Mismatch?
    for candidate in candidates {
      var setup = base
      setup.mutation = candidate
      do {
        found.append((candidate, ImportedRun(setup: .raft(setup), steps: try execute(setup, expected))))
        if candidate == nil { break }
      } catch {
        if error.step > furthest?.step ?? -1 { furthest = error }
      }
    }
    guard var run = found.first?.run else { throw failure(furthest, mutation: mutation) }
    run.remarks = remarks(mutations: found.compactMap(\.mutation))
    return run
  }

  /// Takes the schedule's steps, and requires each outcome and the verdict to be the trace's.
  private func execute(_ setup: RaftSetup, _ expected: [String]?) throws(Mismatch) -> [String] {
    var run = ModelRun(SteppableRaft(setup))
    for (k, step) in schedule.steps.prefix(BoardAddress.stepMaximum).enumerated() {
      let before = run.lastState
      do { try run.append(step.action) } catch { throw Mismatch(step: k, reason: error.description) }
      if let reason = Self.difference(step, before: before, after: run.lastState) {
        throw Mismatch(step: k, reason: reason)
      }
    }
    if let expected, Self.outcome(RunTrace(run).check()) != expected {
      throw Mismatch(step: schedule.steps.count, reason: "`check` gives the model's run another verdict")
    }
    return run.names
  }

  private static func outcome(_ report: CheckReport) -> [String] {
    (report.verdict == .violates ? ["violates"] : [])
      + Set(report.violations.map(\.property.rawValue)).sorted()
  }

  /// How the outcome of a step differs from what the trace shows; nil if it does not.
  private static func difference(_ step: ScheduledStep, before: ClusterState, after: ClusterState) -> String?
  {
    if let i = step.action.server, let shown = step.shown {
      let (model, trace) = (after[i], shown.state)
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
    if let packet = sent.first(where: { !after.network.contains($0) }), !isFull {
      return "the model does not send “\(PacketWords(packet).title)” (\(PacketWords(packet).detail))"
    }
    return after.network.packets.first { !before.network.contains($0) && !sent.contains($0) }
      .map { "the model also sends “\(PacketWords($0).title)” (\(PacketWords($0).detail))" }
  }

  private func remarks(mutations: [String]) -> [String] {
    var remarks: [String] = []
    if let first = mutations.first {
      let others = Array(mutations.dropFirst())
      remarks.append(
        "The mutation \(first) reproduces it"
          + (others.isEmpty
            ? "." : ", and so \(others.count == 1 ? "does" : "do") \(Numerals.list(others, "and"))."))
    }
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
