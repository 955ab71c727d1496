import RaftModel
import TraceEvents

/// A state that a walk reached, with the actions that lead to it from the initial state.
struct HuntPlace: Sendable {
  var state: ClusterState
  var actions: [Action]
}

/// The coverage of a hunt: the *situations* (kinds of steps) that its walks have met, and where.
///
/// Bugs often need several rare events in sequence. As in coverage-guided fuzzing, a walk that starts just
/// after a rare event reaches the next one sooner than a walk from the initial state.
struct HuntAtlas: Sendable {
  /// For each situation, the number of walks that met it.
  private var walkCounts: [UInt64: Int] = [:]
  /// For each situation, the state just after its first occurrence.
  private var places: [(situation: UInt64, place: HuntPlace)] = []

  func isNew(_ situation: UInt64) -> Bool { walkCounts[situation] == nil }

  mutating func record(_ outcome: HuntWalk.Outcome) {
    for (situation, place) in outcome.discoveries where walkCounts[situation] == nil {
      walkCounts[situation] = 0
      places.append((situation, place))
    }
    for situation in outcome.situations { walkCounts[situation, default: 0] += 1 }
  }

  /// Draws four places at random and returns the one with the rarest situation; nil if there are none yet.
  func place(_ random: inout SplitMix64) -> HuntPlace? {
    guard !places.isEmpty else { return nil }
    var best = random.below(places.count)
    for _ in 0..<3 {
      let other = random.below(places.count)
      if walkCounts[places[other].situation]! < walkCounts[places[best].situation]! { best = other }
    }
    return places[best].place
  }

  /// A key that classifies a step by its action, its message, and the server's state before and after it.
  static func situation(before: ClusterState, _ action: Action, after: ClusterState) -> UInt64 {
    var key = SituationKey()
    guard let i = action.server else { return 0 }
    let old = before[i]
    let new = after[i]
    key.add(action.kindNumber, below: 64)
    if case .receive(let packet, let again) = action {
      let index = packet.prevLog.index
      key.add(again)
      key.add(packet.voteGranted)
      key.add(packet.term, comparedWith: old.currentTerm)
      key.add(index, comparedWith: old.log.snapshot.position.index)
      key.add(index, comparedWith: old.commitIndex)
      key.add(index, comparedWith: old.log.lastIndex)
      key.add(packet.lastNewIndex, comparedWith: old.log.lastIndex)
      key.add(old.log.term(at: index) == packet.prevLog.term)
      key.add(packet.entries.isEmpty)
      key.add(packet.round > 0)
      let other = before[packet.source]
      key.add(other.log.lastIndex, comparedWith: old.log.lastIndex)
      key.add(other.membership == old.membership)
      key.add(index, comparedWith: old.matchIndex[packet.source])
    }
    key.add(Int(old.role.rawValue), below: 5)
    key.add(Int(new.role.rawValue), below: 5)
    key.add(new.log.lastIndex, comparedWith: old.log.lastIndex)
    key.add(new.log.lastTerm == old.log.lastTerm)
    key.add(new.log.snapshot == old.log.snapshot)
    key.add(new.commitIndex, comparedWith: old.commitIndex)
    key.add(new.votedFor == old.votedFor)
    key.add(old.log.membershipIndex, comparedWith: old.commitIndex)
    key.add(old.membership.isJoint)
    key.add(old.membership.voters.contains(i))
    key.add(old.membership.learners.contains(i))
    key.add(new.membership == old.membership)
    key.add(old.log.snapshot.position.index > .zero)
    key.add(old.log.count > 0)
    key.add(new.log.count > 0)
    key.add(new.log.membershipIndex > .zero)
    key.add(old.read.isPending)
    key.add(old.transferTarget != nil)
    key.add(old.extra != 0)
    return key.value
  }
}

/// Combines small numbers as the digits of a mixed-radix number, which wraps on overflow.
private struct SituationKey {
  private(set) var value: UInt64 = 0

  mutating func add(_ number: Int, below bound: UInt64) { value = value &* bound &+ UInt64(number) }

  mutating func add(_ isTrue: Bool) { add(isTrue ? 1 : 0, below: 2) }

  mutating func add<T: Comparable>(_ a: T, comparedWith b: T) { add(a < b ? 0 : a == b ? 1 : 2, below: 3) }
}
