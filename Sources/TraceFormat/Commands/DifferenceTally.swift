/// The entries whose prints differ in one way.
struct DifferenceTally {
  /// A difference between two copies of an entry.
  struct Example {
    let values: Set<String>
    /// The values that the copies share.
    let context: [String]
    /// Tells the pairs of copies apart.
    let pair: Int
  }

  /// The entries with one pair of values.
  private struct Uses {
    let firstContext: [String]
    var count = 0
    /// Whether they are not all one command.
    var isVaried = false
  }

  private static let exampleMaximum = 64

  private(set) var entryCount = 0
  /// The number of entries of which three copies have three values.
  private(set) var variedCount = 0
  /// Whether the shared values tell the entries apart.
  private(set) var hasDistinctEntries = false
  /// The first entries, so that a later copy does not make one count twice.
  private var places: Set<CommandStage.Place> = []
  private var firstContext: [String]?
  private var uses: [Set<String>: Uses] = [:]

  /// Counts the differences of one entry.
  mutating func add(_ examples: [Example], at place: CommandStage.Place) {
    guard let context = examples.first?.context, !places.contains(place) else { return }
    if places.count < Self.exampleMaximum { places.insert(place) }
    entryCount += 1
    let hasThreeCopies = Set(examples.map(\.pair)).count > 2
    if hasThreeCopies, Set(examples.flatMap(\.values)).count > 2 { variedCount += 1 }
    if firstContext.isKnownToDiffer(from: context) { hasDistinctEntries = true }
    firstContext = firstContext ?? context
    for values in examples.map(\.values).uniqued where uses[values] != nil || uses.count < Self.exampleMaximum
    {
      var known = uses[values] ?? Uses(firstContext: context)
      known.count += 1
      if known.firstContext != context { known.isVaried = true }
      uses[values] = known
    }
  }

  /// The number of entries with a pair of values; 0 unless they are several commands.
  func recurrences(of values: Set<String>) -> Int { uses[values].map { $0.isVaried ? $0.count : 0 } ?? 0 }

  /// Whether the other entries show a code, such as the numbers of an enum, that a pair of values contradicts.
  func contradicts(_ values: Set<String>) -> Bool {
    let others = uses.filter { $0.key != values }
    let isCode = others.count > 1 && Set(others.keys.joined()).count == 2 * others.count
    return isCode && uses[values]?.count == 1
      && others.contains { $0.value.isVaried && !$0.key.isDisjoint(with: values) }
  }
}
