/// Finds a few operations of a register that are not linearizable by themselves and that prove the same of the whole history.
///
/// Every candidate is closed under `PossibleCauses`, so removing operations never makes a history harder to linearize.
package struct LinearizabilityProof {
  /// Asked before each candidate, with the size of the best proof so far and that of the candidate; false ends the work.
  package typealias Permission = (_ best: Int, _ candidate: Int) -> Bool

  /// The number of steps that the search may take on one candidate, besides a few for each operation.
  private static let candidateStepMaximum = 1 << 16

  private let register: Register
  private var causes: PossibleCauses

  /// The operations of the best proof so far, as indices into `register.calls`.
  private(set) var members: Set<Int>
  /// Whether each member was removed in turn, with what depends on it, and the rest was not a proof.
  package private(set) var isMinimal = false
  private var isStopped = false
  /// Whether the search gave up on a candidate in the current pass of `reduce`.
  private var hasUndecidedCandidate = false

  init(_ register: Register) {
    self.register = register
    causes = PossibleCauses(register)
    members = Set(register.calls.indices)
  }

  /// The operations of the proof, in the order of their calls.
  package var calls: [ClientCall] { members.sorted().map { register.calls[$0] } }

  /// Looks for a proof in ever wider windows around the moment at which the search of the whole history got stuck.
  ///
  /// - Returns: false if it found none, in which case `members` is still the whole history.
  mutating func findWindow(around moment: Int) -> Bool {
    let calls = register.calls
    let center = calls.partitioningIndex { $0.called > moment }
    let open = calls[..<center].indices.filter { !calls[$0].isIndefinite && calls[$0].returned >= moment }
    var radius = 4
    while true {
      let window = max(0, center - radius)..<min(calls.count, center + radius)
      if adopt(completed(open + window.filter { !calls[$0].isIndefinite })) { return true }
      if window.count == calls.count { return false }
      radius *= 2
    }
  }

  /// Removes operations until none can go, keeping the earliest answer that cannot be explained.
  package mutating func reduce(while allows: Permission) {
    dropLaterReads(allows)
    var size = max(members.count / 2, 1)
    while !isStopped {
      let count = members.count
      hasUndecidedCandidate = false
      let order = members.sorted()
      for end in stride(from: order.count, to: 0, by: -size) where !isStopped {
        let chunk = order[max(end - size, 0)..<end].filter(members.contains)
        if !chunk.isEmpty { adopt(causes.closedPart(of: members.subtracting(chunk)), allows) }
      }
      if size == 1, members.count == count {
        isMinimal = !isStopped && !hasUndecidedCandidate
        return
      }
      size = max(min(size, members.count) / 2, 1)
    }
  }

  /// The failed operations that the proof needs, because it depends on their failure and that is reported only later.
  package func neededFailures(among failures: [ClientCall]) -> [ClientCall] {
    let horizon = causes.horizon(of: members)
    let values = calls.compactMap(\.found)
    let bases = Set(values.flatMap(register.origins.bases(of:)))
    return failures.filter { failure in
      guard failure.called < horizon, failure.returned > horizon else { return false }
      guard let piece = failure.appended.flatMap({ register.texts[$0] }) else {
        return failure.written.map(bases.contains) ?? false
      }
      return values.contains { register.texts[$0]?.contains(piece) ?? false }
    }
  }

  /// Bisects for the first return at which the members are not linearizable, and removes the reads that return later.
  private mutating func dropLaterReads(_ allows: Permission) {
    let calls = register.calls
    let reads = members.filter { if case .read = calls[$0].effect { true } else { false } }
      .sorted { calls[$0].returned < calls[$1].returned }
    _ = reads.indices.partitioningIndex { adopt(members.subtracting(reads[$0...]), allows) }
  }

  /// The closure of some operations, with writers for the values that they find and no member writes.
  ///
  /// Without such a writer, a check of the proof alone would assume that a client outside the history wrote the value.
  private mutating func completed(_ places: [Int]) -> Set<Int> {
    let calls = register.calls
    var members = causes.closure(of: places)
    var examined: Set<PayloadHash> = []
    while true {
      var missing: [Int] = []
      for finder in members.sorted() {
        guard let value = calls[finder].found, examined.insert(value).inserted else { continue }
        let writers = Dictionary(grouping: causes.writers(ofValueFoundBy: finder)) {
          calls[$0].written ?? calls[$0].appended
        }
        for group in writers.values where !group.contains(where: members.contains) {
          missing.append(group.last { calls[$0].called < calls[finder].called } ?? group[0])
        }
      }
      if missing.isEmpty { return members }
      members = causes.closure(of: members.union(missing))
    }
  }

  /// Makes a closed set the best proof if it is not linearizable.
  @discardableResult
  private mutating func adopt(_ candidate: Set<Int>, _ allows: Permission = { _, _ in true }) -> Bool {
    isStopped = isStopped || !allows(members.count, candidate.count)
    guard !isStopped else { return false }
    var budget = Self.candidateStepMaximum + 16 * candidate.count
    switch register.part(candidate.sorted()).verdict(budget: &budget) {
    case .violated:
      members = candidate
      return true
    case .gaveUp: hasUndecidedCandidate = true
    case .linearizable, .hasUnseenWriter: break
    }
    return false
  }
}
