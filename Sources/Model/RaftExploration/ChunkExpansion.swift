import RaftModel

/// The successors of one chunk of a frontier, and the judgements of the steps to them.
///
/// Chunks are expanded on several threads and merged in order, so that the result does not depend on the threads.
struct ChunkExpansion {
  /// The state after a step, which may have been visited before.
  struct Successor {
    var fingerprint: UInt64
    /// A bit for each condition of `system.sometimes` that the state meets, among those still unmet.
    var metConditions: UInt64
    var parent: UInt32
    /// The position of the step among the steps from the parent.
    var ordinal: UInt16
    /// The end of the state's encoding in `bytes`.
    fileprivate var end: Int
  }

  /// A step that breaks a property.
  struct Break {
    var property: Int
    var parent: UInt32
    var ordinal: UInt16
  }

  private(set) var successors: [Successor] = []
  private var bytes: [UInt8] = []
  private(set) var tally: PropertyTally
  /// The first violation of each property.
  private(set) var breaks: [Break] = []

  /// Callers in other modules reach this code unspecialized, so the usual systems are specialized here.
  @_specialize(where System == RaftModel)
  @_specialize(where System == RestrictedSystem<RaftModel>)
  init<System: TransitionSystem>(
    of states: Range<Int>, _ frontier: Frontier, in system: System, unbroken: [Int], conditionsToMeet: UInt64
  ) {
    tally = PropertyTally(of: unbroken)
    // Rough estimates per expanded state; the arrays grow if they are too small.
    successors.reserveCapacity(states.count * 8)
    bytes.reserveCapacity(states.count * 512)
    var room = StateBytes()
    var scratch = EncodingScratch()
    var state = system.initialState
    var successor = system.initialState
    for i in states {
      frontier.withState(i) { system.decode(&$0, into: &state) }
      let parent = UInt32(frontier.firstNumber + i)
      var ordinal: UInt16 = 0
      system.forEachSuccessor(of: state, using: &successor) { [state] action, next in
        system.judge(before: state, action, after: next, into: &tally)
        while breaks.count < tally.violated.count {
          breaks.append(Break(property: tally.violated[breaks.count], parent: parent, ordinal: ordinal))
        }
        room.removeAll()
        system.encode(next, into: &room, &scratch)
        let met = Self.conditions(among: conditionsToMeet, metBy: next, in: system)
        room.withBytes { bytes.append(contentsOf: $0) }
        successors.append(
          Successor(
            fingerprint: room.fingerprint, metConditions: met, parent: parent, ordinal: ordinal,
            end: bytes.count))
        ordinal += 1
      }
    }
  }

  private static func conditions<System: TransitionSystem>(
    among conditions: UInt64, metBy state: System.State, in system: System
  ) -> UInt64 {
    var rest = conditions
    var met = UInt64(0)
    while rest != 0 {
      let condition = rest.trailingZeroBitCount
      if system.meets(condition, state) { met |= 1 << UInt64(condition) }
      rest &= rest - 1
    }
    return met
  }

  /// Calls `body` with each successor and its encoding.
  @inline(__always)
  func forEachSuccessor(_ body: (Successor, UnsafeBufferPointer<UInt8>) -> Void) {
    bytes.withUnsafeBufferPointer { all in
      var begin = 0
      for successor in successors {
        body(successor, UnsafeBufferPointer(rebasing: all[begin..<successor.end]))
        begin = successor.end
      }
    }
  }
}
