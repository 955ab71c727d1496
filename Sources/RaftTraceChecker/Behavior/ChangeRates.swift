/// How often each variable of a behavior changes, which decides how much a change of it says.
package struct ChangeRates: Sendable {
  private var rates: [String: Double] = [:]
  /// The shared numbers that only rise, and the shared sequences that only grow.
  package private(set) var counters: Set<String> = []
  /// Those of them that change in nearly every step.
  private var noise: Set<String> = []

  package init(_ behavior: CheckedBehavior) {
    let steps = behavior.states.dropFirst()
    var counts: [String: Int] = [:]
    var others: Set<String> = []
    for step in steps {
      for variable in step.changedVariables { counts[variable, default: 0] += 1 }
      for difference in step.differences where !Self.onlyCounts(difference) {
        others.insert(difference.variable)
      }
    }
    rates = counts.mapValues { Double($0) / Double(steps.count) }
    counters = Set(counts.keys).subtracting(others)
    if steps.count >= 5 { noise = counters.filter { self[$0] >= 0.8 } }
  }

  /// The share of the steps that change a variable.
  package subscript(variable: String) -> Double { rates[variable] ?? 0 }

  /// The differences without the counters and histories, unless nothing else changes.
  package func telling(_ differences: [StateDifference]) -> [StateDifference] {
    let rest = differences.filter { !noise.contains($0.variable) }
    return rest.isEmpty ? differences : rest
  }

  /// Whether a shared number rises, or a shared sequence grows.
  private static func onlyCounts(_ difference: StateDifference) -> Bool {
    guard difference.owner == nil else { return false }
    if difference.kind == .element { return difference.key != nil && difference.old == nil }
    return difference.kind == .value && difference.gain > 0
  }
}
