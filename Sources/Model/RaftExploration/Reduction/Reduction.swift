/// The state of a reduction: the sequence that is being shortened and the number of tests so far.
///
/// The passes share it. They replace `current` only with a sequence that has reproduced the failure, so the
/// reduction can stop at any time and still have a result.
package struct Reduction<Problem: ReductionProblem> {
  package typealias Element = Problem.Element

  private var problem: Problem
  /// The current sequence as it was executed, which may omit elements of the candidate that was tested.
  package private(set) var current: [Element]
  /// The number of times that `current` was replaced.
  package private(set) var version = 0
  package private(set) var callCount = 0
  /// The length of the shortest sequence so far.
  private var shortestCount: Int
  /// Whether `progress` has returned false, after which no candidate is tested.
  package private(set) var isStopped = false
  /// The name of the current pass, for progress reports.
  package var pass: StaticString = "start"
  /// The subsets of `current` that did not shorten it, each as a bit set of the kept elements.
  private var failures: Set<[UInt64]> = []
  private let progress: (MinimizationProgress) -> Bool

  /// Begins with the whole sequence.
  ///
  /// - Returns: nil if the sequence itself does not reproduce the failure.
  package init?(
    _ problem: Problem, start: [Element], progress: @escaping (MinimizationProgress) -> Bool = { _ in true }
  ) {
    self.problem = problem
    current = start
    shortestCount = start.count
    self.progress = progress
    guard shouldContinue() else { return }
    callCount = 1
    guard let executed = self.problem.attempt(start) else { return nil }
    replace(with: executed)
  }

  /// Tests a candidate without changing `current`.
  ///
  /// - Returns: the executed elements; nil if they do not reproduce the failure or the reduction is stopped.
  package mutating func attempt(_ candidate: [Element]) -> [Element]? {
    guard shouldContinue() else { return nil }
    callCount += 1
    return problem.attempt(candidate)
  }

  /// Reports progress and returns whether to continue; passes that run their own search call it too.
  package mutating func shouldContinue() -> Bool {
    if isStopped { return false }
    isStopped = !progress(MinimizationProgress(pass: pass, size: shortestCount, oracleCalls: callCount))
    return !isStopped
  }

  /// Replaces `current` with an unmodified result of `attempt`.
  package mutating func replace(with executed: [Element]) {
    current = executed
    shortestCount = min(shortestCount, executed.count)
    version += 1
    failures.removeAll(keepingCapacity: true)
  }

  /// Tests the sequence without the elements at these positions, unless that subset was tested before.
  ///
  /// - Returns: whether the failure remains, in which case `current` has lost at least those elements.
  package mutating func remove(_ isLeftOut: (Int) -> Bool) -> Bool {
    if isStopped { return false }
    var key = [UInt64](repeating: 0, count: (current.count + 63) / 64)
    var candidate: [Element] = []
    for (place, element) in current.enumerated() where !isLeftOut(place) {
      key[place / 64] |= 1 << UInt64(place % 64)
      candidate.append(element)
    }
    guard candidate.count < current.count, !failures.contains(key) else { return false }
    guard let executed = attempt(candidate), executed.count < current.count else {
      if !isStopped { failures.insert(key) }
      return false
    }
    replace(with: executed)
    return true
  }

  mutating func remove(_ places: Range<Int>) -> Bool { remove(places.contains) }

  /// Tries the sequence without each of its chunks, one after the other.
  ///
  /// In 72 random runs of mutants, sweeping from the front gave smaller results with fewer tests, because a
  /// step whose cause was removed is skipped. If such a step failed the candidate, the back would be better.
  ///
  /// - Returns: whether any could be left out.
  @discardableResult
  mutating func sweep(chunksOf size: Int) -> Bool {
    let before = version
    var begin = 0
    while begin < current.count, !isStopped {
      if !remove(begin..<min(begin + size, current.count)) { begin += size }
    }
    return version != before
  }
}
