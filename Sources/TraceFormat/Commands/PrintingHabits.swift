/// What the entries of a run show about the way in which its program prints commands.
///
/// A difference between two copies of an entry is a fault if the same writers agree on that part of other entries. It is due to
/// printing if it recurs, and they never agree there.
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
  /// The number of entries on which all of some writers agree, by slot.
  private var agreements: [Slot: [CommandWriters: Int]] = [:]
  /// The same for the entries of which another writer has the slot in another form.
  private var partialAgreements: [Slot: [CommandWriters: Int]] = [:]

  /// - Parameter pairs: the copies of one entry, each with every other, and with itself if it has several writers.
  mutating func learn(from pairs: [Pair], at place: CommandStage.Place) {
    let differences = pairs.flatMap(\.comparison.differences)
    let disputed = Set(differences.filter { $0.relation != .leftOver && $0.isOfOneKind }.flatMap(\.slots))
    let varying = Set(differences.flatMap(\.slots).map(\.name))
    var agreeing: [Slot: CommandWriters] = [:]
    for pair in pairs {
      let differing = Set(pair.comparison.differences.flatMap(\.slots).map(\.name))
      for (slot, _) in pair.comparison.shared where !disputed.contains(slot) && !differing.contains(slot.name)
      {
        for writers in pair.writers { agreeing[slot, default: []].formUnion(writers) }
      }
    }
    for (slot, writers) in agreeing.sorted(by: { $0.key.name < $1.key.name }) {
      if varying.contains(slot.name) {
        Self.count(writers, at: slot, in: &partialAgreements)
      } else {
        Self.count(writers, at: slot, in: &agreements)
      }
    }
    count(differencesOf: pairs.map(\.comparison), at: place)
  }

  private static func count(
    _ writers: CommandWriters, at slot: Slot, in table: inout [Slot: [CommandWriters: Int]]
  ) {
    let hasRoom =
      table[slot].map { $0[writers] != nil || $0.count < exampleMaximum } ?? (table.count < slotMaximum)
    if hasRoom { table[slot, default: [:]][writers, default: 0] += 1 }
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
    let differences = pair.comparison.differences
    let findings = differences.map { finding(for: $0, in: pair) }
    let hasHabit = findings.contains(.printing) || outlineLeads[pair.comparison.outlines] ?? 0 > 1
    // Beside a known change of form, a value without a certain partner raises no doubt of its own.
    let weighed = zip(differences, findings).map { difference, finding in
      finding == .doubt && hasHabit && difference.relation != .aligned ? .printing : finding
    }
    return (weighed + [pair.comparison.isElided ? .printing : .sameCommand]).max() ?? .sameCommand
  }

  private func finding(for difference: Difference, in pair: Pair) -> Finding {
    let tally = tallies[Way(difference)] ?? DifferenceTally()
    let agreed = Set(difference.slots).map { Self.count(of: agreements[$0], between: pair.writers) }
    let recurs = tally.recurrences(of: difference.values) > agreed.reduce(0, +)
    switch difference.relation {
    case .respelled: return agreed == [0] || recurs ? .sameCommand : .otherCommand
    case .uncertain: return tally.entryCount > 1 ? .printing : .doubt
    case .aligned, .leftOver:
      if recurs { return .printing }
      return difference.isOfOneKind
        ? finding(forOtherValue: difference, in: pair, tally, agreed: agreed[0])
        : finding(forOtherKind: difference, in: pair, tally, agreed: agreed)
    }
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
    let isOwnValue = tally.variedCount > agreed && 2 * tally.variedCount >= count
    if isOwnValue, isLong { return count > 1 || comparison.sharesValue ? .printing : .doubt }
    if isOwnValue, count > 1, comparison.sharesValue { return .printing }

    // The clocks of two servers agree now and then.
    let mayBeTime = isLong && count > agreed && tally.hasDistinctEntries
    if agreed > 0, isAligned ? !mayBeTime : count <= agreed { return .otherCommand }
    guard isAligned else { return count > 1 && agreed == 0 ? .printing : .doubt }
    let agreedInThisForm = Self.count(of: partialAgreements[difference.slots[0]], between: pair.writers)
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

  /// The number of entries on which writers of both copies agree.
  private static func count(of agreements: [CommandWriters: Int]?, between writers: [CommandWriters]) -> Int {
    agreements?.filter { agreeing, _ in writers.allSatisfy { !$0.isDisjoint(with: agreeing) } }.values.reduce(
      0, +) ?? 0
  }
}

extension CommandComparison.Difference {
  fileprivate var isOfOneKind: Bool { part.kind == other?.kind }
  fileprivate var values: Set<String> { Set(parts.map(\.text)) }
}
