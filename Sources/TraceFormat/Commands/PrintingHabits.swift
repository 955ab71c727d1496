/// What the entries of a run show about the way in which its program prints commands.
///
/// A difference between two copies of an entry is a fault if the same writers agree on that part of other entries. It is due to
/// printing if it recurs and they never agree there, unless it is between two values in one notation.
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
  private struct Way: Hashable {
    let slots: Set<Slot>
    let lacksValue: Bool
    let isRespelling: Bool
    var isAligned: Bool

    init(_ difference: Difference) {
      slots = Set(difference.slots)
      lacksValue = difference.other == nil
      isRespelling = difference.relation == .respelled
      isAligned = difference.relation == .aligned && difference.isOfOneKind
    }
  }

  private static let slotMaximum = 4096
  private static let exampleMaximum = 64

  private var tallies: [Way: DifferenceTally] = [:]
  /// For two notations, how many more entries differ between them than agree.
  private var outlineLeads: [Set<String>: Int] = [:]
  private var agreements = Agreements<Slot>()
  /// The same for the entries of which another writer has the slot in another form.
  private var partialAgreements = Agreements<Slot>()
  /// The fields of the entries that have one text wherever they are in one notation.
  private var verbatimFields = Agreements<TextEdit.Field>()
  /// The shapes of the entries that no writer prints as a hash.
  private var legibleShapes = Agreements<String>()
  private var edits: [TextEdit.Field: DifferenceTally] = [:]
  private var digests = DifferenceTally()
  /// The first values that the copies of an entry spell alike, and the first that they spell in two ways.
  private var agreedValues: [Slot: Set<String>] = [:]
  private var respelledValues: [Slot: Set<String>] = [:]

  /// - Parameter pairs: the copies of one entry, each with every other, and with itself if it has several writers.
  mutating func learn(from pairs: [Pair], at place: CommandStage.Place) {
    count(agreementsOf: pairs)
    count(differencesOf: pairs.map(\.comparison), at: place)
    count(textsOf: pairs, at: place)
  }

  private mutating func count(agreementsOf pairs: [Pair]) {
    let differences = pairs.flatMap(\.comparison.differences)
    let respellings = pairs.flatMap(\.comparison.respellings)
    let otherValues = differences.filter { $0.relation != .leftOver && $0.isOfOneKind }
    let disputed = Set(otherValues.flatMap(\.slots) + respellings.map(\.slot))
    let varying = Set(differences.flatMap(\.slots).map(\.name))
    var agreeing: [Slot: CommandWriters] = [:]
    for pair in pairs {
      let differing = Set(pair.comparison.differences.flatMap(\.slots).map(\.name))
      for (slot, text) in pair.comparison.shared
      where !disputed.contains(slot) && !differing.contains(slot.name) {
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

  private mutating func count(textsOf pairs: [Pair], at place: CommandStage.Place) {
    let entry = [DifferenceTally.Example(values: [], context: [], pair: 0)]
    let edited = pairs.compactMap(\.comparison.edit?.field).uniqued
    for field in edited where edits[field] != nil || edits.count < Self.slotMaximum {
      edits[field, default: DifferenceTally()].add(entry, at: place)
    }
    var fields: [TextEdit.Field: CommandWriters] = [:]
    var shapes: [String: CommandWriters] = [:]
    for pair in pairs {
      for print in pair.comparison.prints { shapes[print.shape, default: []].formUnion(pair.allWriters) }
      guard pair.isVerbatim else { continue }
      let print = pair.comparison.prints[0]
      for token in print.tokens {
        fields[TextEdit.Field(shape: print.shape, key: token.key), default: []].formUnion(pair.allWriters)
      }
    }
    if !pairs.contains(where: { $0.comparison.hasOneNotation && !$0.isVerbatim }) {
      verbatimFields.add(fields)
    }
    if pairs.contains(where: { $0.comparison.digestedShape != nil }) {
      digests.add(entry, at: place)
    } else {
      legibleShapes.add(shapes)
    }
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
    let mixed = Dictionary(grouping: comparisons.filter { !$0.hasOneOutline }, by: \.outlines)
    let hasRoomForOutlines = outlineLeads.count < Self.slotMaximum
    for (outlines, alike) in mixed where hasRoomForOutlines || outlineLeads[outlines] != nil {
      outlineLeads[outlines, default: 0] += alike.contains(where: \.differences.isEmpty) ? -1 : 1
    }
  }

  func finding(for pair: Pair) -> Finding {
    if let shape = pair.comparison.digestedShape, legibleShapes.count(of: shape, in: pair) == 0 {
      return digests.entryCount > 1 ? .printing : .doubt
    }
    let differences = pair.comparison.differences
    let onlyAddsValues = differences.allSatisfy { $0.other == nil }
    // An agreement on `noop` does not show how longer commands are printed.
    if let edit = pair.comparison.edit, onlyAddsValues, verbatimFields.count(of: edit.field, in: pair) == 0 {
      return finding(for: edit, in: pair)
    }
    let findings = differences.map { finding(for: $0, in: pair) }
    let hasHabit = findings.contains(.printing) || outlineLeads[pair.comparison.outlines] ?? 0 > 1
    // Beside a known change of form, a value without a certain partner raises no doubt of its own.
    let weighed = zip(differences, findings).map { difference, finding in
      finding == .doubt && hasHabit && difference.relation != .aligned ? .printing : finding
    }
    let ofText = pair.comparison.edit.map { finding(for: $0, in: pair) } ?? .sameCommand
    return (weighed + [ofText, pair.comparison.isElided ? .printing : .sameCommand]).max() ?? .sameCommand
  }

  private func finding(for edit: TextEdit, in pair: Pair) -> Finding {
    let mayBeHabit = !edit.swapsSigns && edits[edit.field]?.entryCount ?? 0 > 1
    guard verbatimFields.count(of: edit.field, in: pair) > 0 else { return mayBeHabit ? .printing : .doubt }
    // One kind of command may change its form while the others do not.
    return mayBeHabit ? .doubt : .otherCommand
  }

  private func finding(for difference: Difference, in pair: Pair) -> Finding {
    let comparison = pair.comparison
    let tally = tallies[Way(difference)] ?? DifferenceTally()
    let agreed = Set(difference.slots).map { agreements.count(of: $0, in: pair) }
    let total = agreed.reduce(0, +)
    let recurs = tally.recurrences(of: difference.values) > total
    let wasAgreed = total > 0 && difference.hasValue(among: agreedValues)
    switch difference.relation {
    case .respelled:
      if wasAgreed { return .otherCommand }
      if total == 0 || recurs { return .sameCommand }
      return difference.part.kind == .type ? .doubt : .otherCommand
    case .reordered: return .doubt
    case .uncertain: return tally.entryCount > 1 ? .printing : .doubt
    case .aligned, .leftOver: break
    }
    if isAmongRespelledNames(difference, in: pair) {
      // `Remove` may arrive as `DELETE`, but not if it arrives as `REMOVE` elsewhere.
      if difference.hasValue(among: respelledValues) { return recurs ? .doubt : .otherCommand }
      return recurs ? .printing : .doubt
    }
    let isOtherValue = difference.relation == .aligned && difference.isOfOneKind
    let cannotBeName = wasAgreed || total > 0 && difference.part.kind == .number
    if recurs, !(isOtherValue && (comparison.hasOneLayout || cannotBeName)) {
      return total > 0 && (isOtherValue || comparison.hasOneNotation) ? .doubt : .printing
    }
    return difference.isOfOneKind
      ? finding(forOtherValue: difference, in: pair, tally, agreed: agreed[0])
      : finding(forOtherKind: difference, in: pair, tally, agreed: agreed)
  }

  /// Whether it is between two names, in a slot in which the writers never spell a name alike.
  private func isAmongRespelledNames(_ difference: Difference, in pair: Pair) -> Bool {
    let areNames =
      difference.other != nil && difference.parts.allSatisfy { $0.kind == .word || $0.kind == .type }
    return areNames
      && difference.slots.contains { respelledValues[$0] != nil && agreements.count(of: $0, in: pair) == 0 }
  }

  private func finding(
    forOtherValue difference: Difference, in pair: Pair, _ tally: DifferenceTally, agreed: Int
  )
    -> Finding
  {
    let comparison = pair.comparison
    let count = max(tally.entryCount, 1)
    let isAligned = difference.relation == .aligned
    let isLong = difference.parts.allSatisfy(\.isLong)
    let mayBeClock = difference.other.map(difference.part.mayBeClock) == true
    let mayBeLocal = mayBeClock || difference.parts.allSatisfy(\.mayBeAddress)
    let isOwnValue = tally.variedCount > agreed && 2 * tally.variedCount >= count
    if isOwnValue, isLong || mayBeLocal || agreed == 0 && count > 1 && comparison.sharesValue {
      let isExplained = mayBeLocal || !comparison.hasOneLayout
      return isExplained && (count > 1 || comparison.sharesValue) ? .printing : .doubt
    }

    // The clocks of two servers agree now and then.
    if mayBeClock, isAligned, comparison.sharesValue { return .doubt }
    if agreed > 0, isAligned || count <= agreed { return .otherCommand }
    guard isAligned else { return count > 1 && agreed == 0 ? .printing : .doubt }
    let agreedInThisForm = partialAgreements.count(of: difference.slots[0], in: pair)
    var unaligned = Way(difference)
    unaligned.isAligned = false
    // The values may line up by chance in one entry.
    if !comparison.hasOneLayout, agreed == 0, tallies[unaligned]?.entryCount ?? 0 > count {
      return .printing
    }
    if count == 1 || comparison.hasOneOutline && agreedInThisForm >= count { return .otherCommand }

    // No entry shows that this part is the same everywhere.
    let isOpaque = isLong && (comparison.sharesValue || difference.part.kind != .number)
    let hasOneStyle =
      comparison.hasOneOutline && difference.part.isCapitalized == difference.other?.isCapitalized
    return hasOneStyle && !isOpaque && !tally.hasDistinctEntries ? .otherCommand : .doubt
  }

  private func finding(
    forOtherKind difference: Difference, in pair: Pair, _ tally: DifferenceTally, agreed: [Int]
  )
    -> Finding
  {
    let comparison = pair.comparison
    let count = max(tally.entryCount, 1)
    let total = agreed.reduce(0, +)
    let lacksValue = difference.other == nil
    let hasType = difference.parts.contains { $0.kind == .type }
    if !lacksValue, !hasType, tally.contradicts(difference.values) { return .otherCommand }
    let keepsBothKinds = !lacksValue && agreed.allSatisfy { $0 > 0 }
    // Only a field that both prints name may hold a rare value that the encoding changes.
    let isBeyondEncoding = keepsBothKinds || difference.relation != .aligned || !comparison.sharesValue
    let isException = count == 1 ? total > 0 : total > count
    if isException, isBeyondEncoding { return .otherCommand }
    return count > 1 && total == 0 ? .printing : .doubt
  }
}

extension CommandComparison.Difference {
  fileprivate var isOfOneKind: Bool { part.kind == other?.kind }
  fileprivate var values: Set<String> { Set(parts.map(\.text)) }

  fileprivate func hasValue(among known: [CommandComparison.Slot: Set<String>]) -> Bool {
    slots.contains { known[$0]?.isDisjoint(with: values) == false }
  }
}
