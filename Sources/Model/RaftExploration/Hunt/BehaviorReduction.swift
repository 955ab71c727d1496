import RaftModel
import TraceEvents

/// Shortens a run that violates an invariant by removing the steps that a violation does not need.
///
/// Removing steps shifts the terms and indices of later messages. A step whose message is no longer in flight
/// therefore receives the most similar message that is.
struct BehaviorReduction: ReductionProblem {
  /// A run that ends with its first violation.
  struct Broken {
    var invariant: PropertySummary
    var reason: String
    var behavior: Behavior

    var actions: [Action] { behavior.steps.map(\.action) }
  }

  private let model: RaftModel

  init(_ model: RaftModel) { self.model = model }

  /// The reduced run; nil if the run violates no invariant.
  ///
  /// The result may violate a different invariant, because any shorter counterexample is useful.
  func reduce(_ actions: [Action]) -> [Action]? {
    guard var reduction = Reduction(self, start: actions) else { return nil }
    repeat { DeltaDebugging.reduce(&reduction) } while removeCopies(&reduction)
    return reduction.current
  }

  /// Replaces duplicating deliveries with plain ones if a violation remains, and returns whether it did.
  private func removeCopies(_ reduction: inout Reduction<BehaviorReduction>) -> Bool {
    let version = reduction.version
    for i in reduction.current.indices {
      guard i < reduction.current.count, case .receive(let packet, again: true) = reduction.current[i] else {
        continue
      }
      var candidate = reduction.current
      candidate[i] = .receive(packet)
      if let executed = reduction.attempt(candidate) { reduction.replace(with: executed) }
    }
    return reduction.version != version
  }

  func attempt(_ candidate: [Action]) -> [Action]? { replay(candidate)?.actions }

  /// Takes the actions that can be taken, up to the first step that breaks an invariant; nil where none does.
  func replay(_ actions: [Action]) -> Broken? {
    var behavior = Behavior(initialState: model.initialState)
    for wanted in actions {
      let before = behavior.lastState
      guard let action = counterpart(of: wanted, in: before) else { continue }
      var after = before
      do { try model.take(action, in: &after) } catch { continue }
      behavior.append(action, after)
      if let (invariant, reason) = model.firstViolation(before: before, action, after: after) {
        return Broken(invariant: invariant, reason: reason, behavior: behavior)
      }
    }
    return nil
  }

  /// The action, with its message replaced by the most similar one in flight if needed; nil if there is none.
  private func counterpart(of action: Action, in state: ClusterState) -> Action? {
    guard case .receive(let wanted, let again) = action, !state.network.contains(wanted) else {
      return action
    }
    var best: (packet: Packet, distance: UInt64)?
    for packet in state.network.packets {
      guard packet.kind == wanted.kind, packet.source == wanted.source,
        packet.destination == wanted.destination
      else { continue }
      // A different term weighs most, then a different `flag`, then each index of difference.
      let distance =
        Self.distance(packet.term.rawValue, wanted.term.rawValue) * 16
        + Self.distance(packet.lastNewIndex.rawValue, wanted.lastNewIndex.rawValue)
        + (packet.flag == wanted.flag ? 0 : 8)
      if best.map({ distance < $0.distance }) ?? true { best = (packet, distance) }
    }
    return best.map { .receive($0.packet, again: again) }
  }

  private static func distance(_ a: UInt64, _ b: UInt64) -> UInt64 { a < b ? b - a : a - b }
}
