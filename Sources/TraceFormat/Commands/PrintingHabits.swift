/// What the entries of a run show about the way in which its program prints commands.
///
/// It only counts: `CommandStage` shows it the copies of each entry, and `PairJudge` draws the conclusions. Every table is bounded, and
/// what an entry adds to a nearly full one must not depend on the order of a dictionary. `CommandStageTests` has the known forms.
struct PrintingHabits {
  typealias Slot = CommandComparison.Slot
  typealias Difference = CommandComparison.Difference

  /// What two prints of one entry prove, from the least to the most.
  enum Finding: Comparable {
    case sameCommand, printing, doubt, otherCommand
  }

  /// Two copies of one entry.
  struct Pair {
    let comparison: CommandComparison
    /// The writers of each copy.
    let writers: [CommandWriters]
    /// Whether they have one text.
    let isVerbatim: Bool

    var allWriters: CommandWriters { writers[0].union(writers[1]) }
  }

  /// A place and a manner in which prints differ.
  struct Way: Hashable {
    let slots: Set<Slot>
    let lacksValue: Bool
    let isRespelling: Bool
    var isAligned: Bool

    init(_ difference: Difference) {
      slots = Set(difference.slots)
      lacksValue = difference.lacksValue
      isRespelling = difference.relation == .respelled
      isAligned = difference.isOtherValue
    }
  }

  private static let slotMaximum = 4096
  private static let exampleMaximum = 64

  /// The entries whose values differ in each way.
  private(set) var tallies: [Way: DifferenceTally] = [:]
  /// For two notations, how many more entries differ between them than agree.
  private(set) var outlineLeads: [Set<String>: Int] = [:]
  /// The entries of which all copies have one value in a slot.
  private(set) var agreements = Agreements<Slot>()
  /// The same for the entries of which another writer has the slot in another form.
  private(set) var partialAgreements = Agreements<Slot>()
  /// The fields of the entries that have one text wherever they are in one notation.
  private(set) var verbatimFields = Agreements<TextEdit.Field>()
  /// The shapes of the entries that no writer prints as a hash.
  private(set) var legibleShapes = Agreements<String>()
  /// The entries whose texts differ in each field.
  private(set) var edits: [TextEdit.Field: DifferenceTally] = [:]
  /// The entries of which one copy may be the hash of another.
  private(set) var digests = DifferenceTally()
  /// The first values that the copies of an entry spell alike.
  private(set) var agreedValues: [Slot: Set<String>] = [:]
  /// The first values that the copies of an entry spell in two ways.
  private(set) var respelledValues: [Slot: Set<String>] = [:]

  /// - Parameter pairs: the copies of one entry, each with every other, and with itself if it has several writers.
  mutating func learn(from pairs: [Pair], at place: CommandStage.Place) {
    let comparisons = pairs.map(\.comparison)
    count(agreementsOf: pairs)
    count(differencesOf: comparisons, at: place)
    count(outlinesOf: comparisons)
    count(editsOf: comparisons, at: place)
    count(verbatimFieldsOf: pairs)
    count(shapesOf: pairs, at: place)
  }

  func finding(for pair: Pair) -> Finding { PairJudge(pair: pair, habits: self).finding }

  // MARK: - Values

  private mutating func count(agreementsOf pairs: [Pair]) {
    let differences = pairs.flatMap(\.comparison.differences)
    let respellings = pairs.flatMap(\.comparison.respellings)
    let otherValues = differences.filter { $0.relation != .leftOver && $0.isOfOneKind }
    let disputed = Set(otherValues.flatMap(\.slots) + respellings.map(\.slot))
    let varying = Set(differences.flatMap(\.slots).map(\.name))
    var agreeing: [Slot: CommandWriters] = [:]
    for pair in pairs {
      let differing = Set(pair.comparison.differences.flatMap(\.slots).map(\.name))
      for (slot, text) in pair.comparison.shared {
        guard !disputed.contains(slot), !differing.contains(slot.name) else { continue }
        agreeing[slot, default: []].formUnion(pair.allWriters)
        if !varying.contains(slot.name) { Self.keep([text], at: slot, in: &agreedValues) }
      }
    }
    agreements.add(agreeing.filter { !varying.contains($0.key.name) })
    partialAgreements.add(agreeing.filter { varying.contains($0.key.name) })
    for (slot, texts) in respellings { Self.keep(texts, at: slot, in: &respelledValues) }
  }

  private static func keep(_ texts: [String], at slot: Slot, in table: inout [Slot: Set<String>]) {
    let hasRoom = table[slot].map { $0.count < exampleMaximum } ?? (table.count < slotMaximum)
    if hasRoom { table[slot, default: []].formUnion(texts) }
  }

  private mutating func count(differencesOf comparisons: [CommandComparison], at place: CommandStage.Place) {
    var examples: [Way: [DifferenceTally.Example]] = [:]
    for (number, comparison) in comparisons.enumerated() {
      let context = comparison.shared.filter { $0.slot.kind != .type }.map(\.text).sorted()
      for difference in comparison.differences {
        let example = DifferenceTally.Example(values: difference.values, context: context, pair: number)
        examples[Way(difference), default: []].append(example)
      }
    }
    // All ways of an entry fit or none, so that the order of a dictionary decides nothing.
    let hasRoom = tallies.count < Self.slotMaximum
    for (way, examples) in examples where hasRoom || tallies[way] != nil {
      tallies[way, default: DifferenceTally()].add(examples, at: place)
    }
  }

  private mutating func count(outlinesOf comparisons: [CommandComparison]) {
    let mixed = Dictionary(grouping: comparisons.filter { !$0.hasOneOutline }, by: \.outlines)
    let hasRoom = outlineLeads.count < Self.slotMaximum
    for (outlines, alike) in mixed where hasRoom || outlineLeads[outlines] != nil {
      let agrees = alike.contains(where: \.differences.isEmpty)
      outlineLeads[outlines, default: 0] += agrees ? -1 : 1
    }
  }

  // MARK: - Texts

  private mutating func count(editsOf comparisons: [CommandComparison], at place: CommandStage.Place) {
    let edited = comparisons.compactMap(\.edit?.field).uniqued
    for field in edited where edits[field] != nil || edits.count < Self.slotMaximum {
      edits[field, default: DifferenceTally()].addEntry(at: place)
    }
  }

  private mutating func count(verbatimFieldsOf pairs: [Pair]) {
    let differsInOneNotation = pairs.contains { $0.comparison.hasOneNotation && !$0.isVerbatim }
    guard !differsInOneNotation else { return }
    var fields: [TextEdit.Field: CommandWriters] = [:]
    for pair in pairs where pair.isVerbatim {
      let print = pair.comparison.prints[0]
      for token in print.tokens {
        let field = TextEdit.Field(shape: print.shape, key: token.key)
        fields[field, default: []].formUnion(pair.allWriters)
      }
    }
    verbatimFields.add(fields)
  }

  private mutating func count(shapesOf pairs: [Pair], at place: CommandStage.Place) {
    let hasDigest = pairs.contains { $0.comparison.digestedShape != nil }
    guard !hasDigest else { return digests.addEntry(at: place) }
    var shapes: [String: CommandWriters] = [:]
    for pair in pairs {
      for print in pair.comparison.prints { shapes[print.shape, default: []].formUnion(pair.allWriters) }
    }
    legibleShapes.add(shapes)
  }
}

extension DifferenceTally {
  /// Counts an entry whose values do not matter.
  fileprivate mutating func addEntry(at place: CommandStage.Place) {
    add([Example(values: [], context: [], pair: 0)], at: place)
  }
}
