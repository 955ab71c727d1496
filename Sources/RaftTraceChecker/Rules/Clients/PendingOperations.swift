import RaftExploration

/// The calls and returns of the definite operations that a search has not ordered yet, as a linked list in the order of time.
///
/// Operation `i` has the entries `2 * i` (its call) and `2 * i + 1` (its return).
struct PendingOperations {
  /// Identifies the set of operations that were removed; two sets have the same one with a probability of 2⁻¹²⁸.
  private(set) var fingerprint: UInt128 = 0
  /// The entry before the first and after the last.
  let end: Int

  private var successors: [Int]
  private var predecessors: [Int]
  private let keys: [UInt128]

  init(_ operations: [RegisterModel.Operation]) {
    end = 2 * operations.count
    func moment(_ entry: Int) -> Int {
      entry & 1 == 0 ? operations[entry / 2].called : operations[entry / 2].returned
    }
    let order = [end] + (0..<end).sorted { moment($0) < moment($1) } + [end]
    successors = Array(repeating: end, count: end + 1)
    predecessors = successors
    for (entry, next) in zip(order, order.dropFirst()) {
      successors[entry] = next
      predecessors[next] = entry
    }
    var random = SplitMix64(seed: 1)
    keys = operations.map { _ in UInt128(random.next()) << 64 | UInt128(random.next()) }
  }

  var first: Int { successors[end] }
  var isEmpty: Bool { first == end }

  func entry(after entry: Int) -> Int { successors[entry] }

  mutating func remove(_ operation: Int) {
    unlink(2 * operation)
    unlink(2 * operation + 1)
    fingerprint ^= keys[operation]
  }

  /// Undoes the latest `remove`.
  mutating func restore(_ operation: Int) {
    link(2 * operation + 1)
    link(2 * operation)
    fingerprint ^= keys[operation]
  }

  private mutating func unlink(_ entry: Int) {
    successors[predecessors[entry]] = successors[entry]
    predecessors[successors[entry]] = predecessors[entry]
  }

  private mutating func link(_ entry: Int) {
    successors[predecessors[entry]] = entry
    predecessors[successors[entry]] = entry
  }
}
