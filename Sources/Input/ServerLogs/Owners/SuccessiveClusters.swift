package import TraceEvents

/// The clusters that a file shows in sequence, as in a test run that creates one per test.
package struct SuccessiveClusters {
  /// The group of the latest cluster; nil before the first line that begins one.
  package private(set) var latest: GroupID?
  /// How often each name has occurred, because a test may run repeatedly.
  private var counts: [String: Int] = [:]

  package init() {}

  /// Records that all servers of the file belong to a new cluster from now on, and returns the name of its group.
  @discardableResult
  package mutating func begin(_ name: String, suffix: String = "", _ symbols: TraceSymbols) -> String {
    let count = counts[name, default: 0] + 1
    counts[name] = count
    let group = (count == 1 ? name : "\(name) \(count)") + suffix
    latest = symbols.group(group)
    return group
  }
}
