/// The clusters that a file shows one after the other, as a test run does that makes one for each test.
struct SuccessiveClusters {
  /// The group of the latest one; nil in front of the first line that begins one.
  private(set) var latest: GroupID?
  /// How often each name was given; a test may run again and again.
  private var counts: [String: Int] = [:]

  /// Takes note that all servers of the file are of a new cluster from now on.
  mutating func begin(_ name: NameID?, _ symbols: TraceSymbols) {
    let name = name.map { symbols[$0] } ?? "cluster"
    let count = counts[name, default: 0] + 1
    counts[name] = count
    latest = symbols.group(count == 1 ? name : "\(name) \(count)")
  }
}
