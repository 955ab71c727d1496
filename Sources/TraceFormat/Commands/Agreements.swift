/// The number of entries on whose parts all of some writers agree.
struct Agreements<Part: Hashable> {
  private static var partMaximum: Int { 4096 }
  private static var writersMaximum: Int { 64 }

  private var counts: [Part: [CommandWriters: Int]] = [:]

  /// Counts one entry.
  ///
  /// All of its parts fit or none, so that the order of a dictionary decides nothing.
  mutating func add(_ agreeing: [Part: CommandWriters]) {
    let isFull = counts.count >= Self.partMaximum
    for (part, writers) in agreeing {
      let hasRoom = counts[part].map { $0[writers] != nil || $0.count < Self.writersMaximum } ?? !isFull
      if hasRoom { counts[part, default: [:]][writers, default: 0] += 1 }
    }
  }

  /// The number of entries in which writers of both copies agree on a part.
  func count(of part: Part, in pair: PrintingHabits.Pair) -> Int {
    let fitting = counts[part]?.filter { agreeing, _ in
      pair.writers.allSatisfy { !$0.isDisjoint(with: agreeing) }
    }
    return fitting?.values.reduce(0, +) ?? 0
  }
}
