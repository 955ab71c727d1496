import RaftExploration
import RaftModel
import TraceFormat

/// Executes a schedule in the model, skipping the steps that are not enabled.
///
/// Removing a step changes the terms and indices of later messages, so a receiving step takes whatever its original sending step
/// sends now. In 90 random runs of mutants with many messages in flight, this ended with at most 20 steps, against up to 108 when
/// matching by similarity alone. If the sending step is removed or unknown, the identical message is taken, or else the oldest
/// with the same sender, receiver and type, preferably of the same term.
///
/// A step departs from Raft only as the original trace does under the same conditions (`ObservedFaults`). Otherwise it is
/// taken without its deviation, or skipped if the mutation itself causes the departure.
struct Rerun {
  var rules: RerunRules
  let initialState: ClusterState
  /// The servers that take part; no message reaches another.
  let servers: [ServerID]
  /// Whether a leader lowers nextIndex as far as in the trace, because rejections carried hints.
  let goesBack: Bool

  /// An executed step: the scheduled one, the message that it actually handled, and the states around it.
  struct Executed {
    /// The scheduled step, updated with the messages that it handled and sent in this execution.
    var wanted: ScheduledStep
    /// Before the step, only the handled message is in flight; after it, the messages that it sent.
    var step: ModelStep
    var sent: [Packet]
    /// Whether it was executed as traced instead of by the rules.
    var deviates: Bool
    /// How it departs from Raft; nil if it does not, or if the rules allow any departure.
    var fault: StepFault?
  }

  func run(_ steps: [ScheduledStep]) -> [Executed] {
    var execution = Execution(self)
    for step in steps where step.action.server.map(servers.contains) ?? true { execution.take(step) }
    return execution.executed
  }

  /// A run in progress, with any number of messages in flight.
  struct Execution {
    private let rules: RerunRules
    private let goesBack: Bool
    private var state: ClusterState
    /// In the order in which they were sent.
    private var inFlight: [Packet] = []
    private(set) var executed: [Executed] = []
    /// Maps the messages that steps sent in the previous execution to those that they send now.
    private var successors: [(earlier: Packet, now: Packet)] = []
    private var monitor: FaultMonitor

    /// The outcome of an action that may be taken.
    private struct Result {
      var after: ClusterState
      var sent: [Packet] = []
      var deviates = false
      var finding: FaultMonitor.Finding?
    }

    init(_ rerun: Rerun) {
      rules = rerun.rules
      goesBack = rerun.goesBack
      state = rerun.initialState
      inFlight = state.network.packets
      state.network = Network()
      monitor = FaultMonitor(options: rules.model.rules.options, initialState: state)
    }

    mutating func take(_ wanted: ScheduledStep) {
      guard let action = counterpart(of: wanted.action) else { return }
      if case .lose(let packet) = action {
        inFlight.removeAll { $0 == packet }
        finish(wanted, action, Result(after: state))
        return
      }
      defer { state.network = Network() }
      if let received = action.received { state.network.send(received) }
      goBack(as: wanted)
      guard let result = result(of: action, by: rules, deviation: wanted.deviation) else { return }
      if case .receive(let packet, again: false) = action { inFlight.removeAll { $0 == packet } }
      inFlight += result.sent.filter { !inFlight.contains($0) }
      note(result.sent, insteadOf: wanted.sentLast)
      finish(wanted, action, result)
    }

    /// Returns nil if the action is not enabled, or departs from Raft in a way that the original trace does not show.
    private func result(of action: Action, by rules: RerunRules, deviation: StepDeviation?) -> Result? {
      var after = state
      guard let deviates = rules.take(action, deviation: deviation, in: &after) else { return nil }
      let sent = after.network.packets.filter { $0 != action.received }
      guard let observed = rules.observedFaults else {
        return Result(after: after, sent: sent, deviates: deviates)
      }
      let finding = monitor.examine(ScheduledStep(action, leadingTo: after, sent: sent))
      if let fault = finding.fault, !observed.contains(fault) {
        var plain = rules
        plain.learned = [:]
        return deviates ? result(of: action, by: plain, deviation: nil) : nil
      }
      let followsRaft = finding.fault == nil && rules.model.rules is Raft
      return Result(after: after, sent: sent, deviates: deviates && !followsRaft, finding: finding)
    }

    /// Lowers nextIndex as far as in the trace.
    ///
    /// Raft §5.3: a rejection can name the first index of the conflicting term, which saves round trips.
    private mutating func goBack(as wanted: ScheduledStep) {
      guard goesBack, wanted.deviation == nil,
        case .sendAppendEntries(from: let i, to: let j) = wanted.action,
        let previous = wanted.sent?.first?.prevLog.index, state[i].role == .leader,
        previous.next < state[i].nextIndex[j], previous >= state[i].matchIndex[j]
      else { return }
      state[i].nextIndex[j] = previous.next
    }

    private mutating func finish(_ wanted: ScheduledStep, _ action: Action, _ result: Result) {
      var wanted = wanted
      wanted.action = action
      wanted.sentLast = result.sent
      executed.append(
        Executed(
          wanted: wanted, step: ModelStep(before: state, action: action, after: result.after),
          sent: result.sent,
          deviates: result.deviates, fault: result.finding?.fault))
      if let finding = result.finding { monitor.advance(finding) }
      state = result.after
    }

    /// The action, with its message replaced by the matching one in flight; nil if there is none.
    private func counterpart(of action: Action) -> Action? {
      switch action {
      case .receive(let packet, let again): available(packet).map { .receive($0, again: again) }
      case .lose(let packet): inFlight.contains(packet) ? action : nil
      default: action
      }
    }

    /// Pairs the messages that a step sent last time with those it sends now, by type, receiver and order.
    private mutating func note(_ sent: [Packet], insteadOf earlier: [Packet]) {
      for (place, packet) in earlier.enumerated() {
        let rank = earlier[..<place].count { $0.isAddressed(as: packet) }
        let alike = sent.filter { $0.isAddressed(as: packet) }
        if rank < alike.count { successors.append((packet, alike[rank])) }
      }
    }

    /// The message that the original sending step sends now; if that step is unknown or removed, the most similar one.
    private func available(_ wanted: Packet) -> Packet? {
      if let successor = successors.last(where: { $0.earlier == wanted })?.now {
        return inFlight.contains(successor) ? successor : nil
      }
      if inFlight.contains(wanted) { return wanted }
      if let same = inFlight.first(where: { $0.isSame(as: wanted) }) { return same }
      let alike = inFlight.filter { $0.isAddressed(as: wanted) }
      return alike.first { $0.term == wanted.term } ?? alike.first
    }
  }
}

extension Packet {
  /// Whether it has the same type, sender and receiver.
  fileprivate func isAddressed(as other: Packet) -> Bool {
    kind == other.kind && source == other.source && destination == other.destination
  }
}
