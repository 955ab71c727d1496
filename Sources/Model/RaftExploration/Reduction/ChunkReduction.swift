/// Runs `DeltaDebugging` and `CounterReduction` from the same start, and keeps the better result.
///
/// If the remaining elements can be executed in several ways, the results differ, and neither method is
/// always better.
package enum ChunkReduction {
  /// - Parameters:
  ///   - finish: reduces each method's result further, before the two are compared.
  ///   - isBetter: whether the first result is better than the second.
  package static func reduce<Problem>(
    _ reduction: inout Reduction<Problem>,
    finish: (inout Reduction<Problem>) -> Void = { OneByOne.reduce(&$0) },
    isBetter: ([Problem.Element], [Problem.Element]) -> Bool = { $0.count < $1.count }
  ) {
    let start = reduction.current
    let version = reduction.version
    DeltaDebugging.reduce(&reduction)
    finish(&reduction)
    guard reduction.version != version, !reduction.isStopped else { return }
    let first = reduction.current
    reduction.replace(with: start)
    CounterReduction.reduce(&reduction)
    finish(&reduction)
    if !isBetter(reduction.current, first) { reduction.replace(with: first) }
  }
}
