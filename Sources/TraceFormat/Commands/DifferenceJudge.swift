/// Decides whether one value in which two prints of an entry differ is due to printing.
///
/// A difference is a fault if the same writers agree on that part of other entries. It is due to printing if it recurs and they never
/// agree there, unless it is between two values in one notation. In each function, the first case that applies decides.
struct DifferenceJudge {
  typealias Finding = PrintingHabits.Finding

  private let difference: CommandComparison.Difference
  private let pair: PrintingHabits.Pair
  private let habits: PrintingHabits
  /// The entries that differ in the same way.
  private let tally: DifferenceTally
  /// For each slot of the difference, the number of entries in which these writers agree there; values of one kind have one slot.
  private let agreedBySlot: [Int]
  private let agreedCount: Int

  init(_ difference: CommandComparison.Difference, in pair: PrintingHabits.Pair, _ habits: PrintingHabits) {
    self.difference = difference
    self.pair = pair
    self.habits = habits
    tally = habits.tallies[PrintingHabits.Way(difference)] ?? DifferenceTally()
    agreedBySlot = Set(difference.slots).map { habits.agreements.count(of: $0, in: pair) }
    agreedCount = agreedBySlot.reduce(0, +)
  }

  var finding: Finding {
    switch difference.relation {
    case .respelled: findingForRespelling
    case .reordered: .doubt
    case .uncertain: differingCount > 1 ? .printing : .doubt
    case .aligned, .leftOver: findingForValues
    }
  }

  // MARK: - What the other entries show

  private var comparison: CommandComparison { pair.comparison }
  /// The number of entries that differ in this way, including this one.
  private var differingCount: Int { max(tally.entryCount, 1) }
  private var agreesElsewhere: Bool { agreedCount > 0 }
  /// Whether these two values stand against each other in several commands, and more often than the writers agree.
  private var recurs: Bool { tally.recurrences(of: difference.values) > agreedCount }
  /// Whether the writers agree elsewhere, and some entry has one of these values in all its copies.
  private var hasAgreedValue: Bool { agreesElsewhere && hasValue(among: habits.agreedValues) }
  /// Whether every entry differs in this way, and there are several.
  private var alwaysDiffers: Bool { differingCount > 1 && !agreesElsewhere }

  private func hasValue(among known: [CommandComparison.Slot: Set<String>]) -> Bool {
    difference.slots.contains { known[$0]?.isDisjoint(with: difference.values) == false }
  }

  // MARK: - Spellings and translations

  private var findingForRespelling: Finding {
    if hasAgreedValue { return .otherCommand }
    if !agreesElsewhere || recurs { return .sameCommand }
    // One type may arrive under a longer name:
    //
    //     leader:    Get(k='x')  PutCommand(k='y')
    //     follower:  Get(k='x')  PutCommandDto(k='y')
    return difference.part.kind == .type ? .doubt : .otherCommand
  }

  private var findingForValues: Finding {
    if isAmongRespelledNames { return findingForOtherName }
    if recurs, mayBeTranslation { return findingForTranslation }
    return difference.isOfOneKind ? findingForOtherValue : findingForOtherKind
  }

  /// Whether it is between two names, in a slot in which the writers never spell a name alike.
  private var isAmongRespelledNames: Bool {
    let areNames = difference.parts.allSatisfy { $0.kind == .word || $0.kind == .type }
    guard areNames, !difference.lacksValue else { return false }
    return difference.slots.contains { slot in
      habits.respelledValues[slot] != nil && habits.agreements.count(of: slot, in: pair) == 0
    }
  }

  /// `Remove` may arrive as `DELETE`, but not if it arrives as `REMOVE` elsewhere.
  private var findingForOtherName: Finding {
    if hasValue(among: habits.respelledValues) { return recurs ? .doubt : .otherCommand }
    return recurs ? .printing : .doubt
  }

  /// Whether one value may be another notation's name for the other.
  private var mayBeTranslation: Bool {
    guard difference.isOtherValue else { return true }
    let isPlainNumber = agreesElsewhere && difference.part.kind == .number
    return !comparison.hasOneLayout && !isPlainNumber && !hasAgreedValue
  }

  private var findingForTranslation: Finding {
    let shouldAgree = difference.isOtherValue || comparison.hasOneNotation
    return agreesElsewhere && shouldAgree ? .doubt : .printing
  }

  // MARK: - Two values of one kind

  private var findingForOtherValue: Finding {
    if isOwnValueOfEachServer { return findingForOwnValue }
    guard difference.isAligned else { return findingForUnalignedValue }
    // The clocks of two servers agree now and then:
    //
    //     leader:    {k: x, t: 1700000000}  {k: y, t: 1700000001}
    //     follower:  {k: x, t: 1700000000}  {k: y, t: 1700000002}
    if mayBeClock, comparison.sharesValue { return .doubt }
    if agreesElsewhere { return .otherCommand }
    if isAlignedByChance { return .printing }
    if differingCount == 1 || othersAgreeInThisForm { return .otherCommand }
    return findingWithoutAgreement
  }

  private var areLong: Bool { difference.parts.allSatisfy(\.isLong) }
  private var mayBeClock: Bool { difference.other.map(difference.part.mayBeClock) == true }
  /// Whether each server may have filled in the value by itself.
  private var mayBeLocal: Bool { mayBeClock || difference.parts.allSatisfy(\.mayBeAddress) }

  /// Whether three copies mostly have three values here, and the values or the other entries suggest that this is no fault.
  private var isOwnValueOfEachServer: Bool {
    let mostlyVaries = tally.variedCount > agreedCount && 2 * tally.variedCount >= differingCount
    guard mostlyVaries else { return false }
    let differsOnlyInPart = alwaysDiffers && comparison.sharesValue
    return areLong || mayBeLocal || differsOnlyInPart
  }

  private var findingForOwnValue: Finding {
    let isExplained = mayBeLocal || !comparison.hasOneLayout
    let isSupported = differingCount > 1 || comparison.sharesValue
    return isExplained && isSupported ? .printing : .doubt
  }

  private var findingForUnalignedValue: Finding {
    if differingCount <= agreedCount { return .otherCommand }
    return alwaysDiffers ? .printing : .doubt
  }

  /// Whether the values of this slot line up in fewer entries than those in which they do not.
  private var isAlignedByChance: Bool {
    guard !comparison.hasOneLayout else { return false }
    var unaligned = PrintingHabits.Way(difference)
    unaligned.isAligned = false
    return (habits.tallies[unaligned]?.entryCount).isKnownAbove(differingCount)
  }

  /// Whether these writers agree at least as often as they differ, if the writers with another form are left out.
  private var othersAgreeInThisForm: Bool {
    comparison.hasOneOutline
      && habits.partialAgreements.count(of: difference.slots[0], in: pair) >= differingCount
  }

  /// No entry shows that this part is the same everywhere, so only legible values in one style are a fault.
  private var findingWithoutAgreement: Finding {
    let isOnlyNumber = difference.part.kind == .number && !comparison.sharesValue
    let isOpaque = areLong && !isOnlyNumber
    let hasOneCase = difference.part.isCapitalized == difference.other?.isCapitalized
    let hasOneStyle = comparison.hasOneOutline && hasOneCase
    guard hasOneStyle, !isOpaque, !tally.hasDistinctEntries else { return .doubt }
    return .otherCommand
  }

  // MARK: - Values of two kinds, or a missing value

  private var findingForOtherKind: Finding {
    if contradictsCode { return .otherCommand }
    let isException = differingCount == 1 ? agreesElsewhere : agreedCount > differingCount
    if isException, !mayBeRareEncoding { return .otherCommand }
    return alwaysDiffers ? .printing : .doubt
  }

  /// Whether the other entries give each name a number, and this one has another, as the last does here.
  ///
  ///     leader:    op=PUT  op=PUT  op=DEL  op=PUT
  ///     follower:  op=1    op=1    op=2    op=2
  private var contradictsCode: Bool {
    let hasType = difference.parts.contains { $0.kind == .type }
    guard !difference.lacksValue, !hasType else { return false }
    return tally.contradicts(difference.values)
  }

  /// Only a field that both prints name may hold a rare value that the encoding changes.
  private var mayBeRareEncoding: Bool {
    let keepsBothKinds = !difference.lacksValue && agreedBySlot.allSatisfy { $0 > 0 }
    return difference.isAligned && comparison.sharesValue && !keepsBothKinds
  }
}
