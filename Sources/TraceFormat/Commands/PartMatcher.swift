/// Pairs the values of two prints of a command, for a `CommandComparison`.
///
/// Each pass takes its pairs from the parts that the earlier ones have left, so the passes go from the most certain to the least. Mark a
/// difference as `.aligned` only if its values must be the same part of the command, because a single one can then be a violation.
struct PartMatcher {
  typealias Slot = CommandComparison.Slot
  typealias Difference = CommandComparison.Difference
  private typealias Partners = (CommandPart, CommandPart)

  private(set) var shared: [(slot: Slot, text: String)] = []
  private(set) var respellings: [(slot: Slot, texts: [String])] = []
  private(set) var differences: [Difference] = []
  let isElided: Bool

  /// The parts of each print that have no partner yet.
  private var left: [CommandPart]
  private var right: [CommandPart]
  private let leftKeys: Set<String>
  private let rightKeys: Set<String>
  private let hasOneOutline: Bool

  init(_ a: CommandParts, _ b: CommandParts) {
    isElided = a.isElided || b.isElided
    left = a.parts
    right = b.parts
    leftKeys = a.keys
    rightKeys = b.keys
    hasOneOutline = a.outline == b.outline
  }

  /// Whether the passes so far have found a common value; a sign is none.
  var sharesValue: Bool { shared.contains { $0.slot.kind != .symbol } }

  // MARK: - One layout

  mutating func matchInOrder() {
    for (a, b) in zip(left, right) {
      if a.isRelatedType(to: b) {
        differ(a, b, .respelled)
      } else if a.hasSameValue(as: b) {
        share(a, b)
      } else if a.isRespelled(as: b) {
        differ(a, b, .respelled)
      } else if a.isNested, Self.list(at: a.key, in: left) == Self.list(at: a.key, in: right) {
        differ(a, b, .reordered)
      } else {
        differ(a, b, mayStandForEachOther(a, b) ? .leftOver : .aligned)
      }
    }
  }

  private static func list(at key: String?, in parts: [CommandPart]) -> [String] {
    parts.filter { $0.isNested && $0.key == key }.map(\.text).sorted()
  }

  /// One word may be the hash or the encoding of another, and a field may hold a pointer.
  private func mayStandForEachOther(_ a: CommandPart, _ b: CommandPart) -> Bool {
    if left.count == 1 { return a.isLong != b.isLong }
    return a.mayBeAddress && b.mayBeAddress
  }

  // MARK: - Two layouts

  mutating func matchAcrossLayouts() {
    matchValues()
    matchNames()
    pairFields()
    // A print that leaves something out may have had a partner for the rest.
    guard !isElided else { return }
    dropDefaults()
    pairTypes()
    pairRenamedFields()
    pairValuesOfOneKind()
    pairRest()
  }

  private mutating func matchValues() {
    for (a, b) in takePairs(where: { $0.key == $1.key && $0.hasSameValue(as: $1) }) { share(a, b) }
    for (a, b) in takePairs(where: { $0.mayShareField(with: $1) && $0.hasSameValue(as: $1) }) { share(a, b) }
    for (a, b) in takePairs(where: { $0.mayShareField(with: $1) && $0.isRespelled(as: $1) }) {
      differ(a, b, .respelled)
    }
  }

  /// Matches the words of `key=x` with the keys of `{key: x}`.
  private mutating func matchNames() {
    let names = left.filter { $0.isName(among: rightKeys) } + right.filter { $0.isName(among: leftKeys) }
    shared += names.map { (Slot($0), $0.text) }
    left.removeAll { [rightKeys] in $0.isName(among: rightKeys) }
    right.removeAll { [leftKeys] in $0.isName(among: leftKeys) }
  }

  /// Pairs the values of each field that both prints have.
  private mutating func pairFields() {
    let pairs = takePairs { $0.key != nil && $0.key == $1.key && Self.areValues($0, $1) }
    for (a, b) in pairs {
      let hasTwoStructures = a.isNested != b.isNested
      let mayBeShortened = isElided && a.isNested
      differ(a, b, hasTwoStructures || mayBeShortened ? .uncertain : .aligned)
    }
    // A converted field is one difference, however many values it has: `datetime.date(2031, 1, 1)` and `'2031-01-01'`.
    let converted = Set(pairs.filter { $0.isNested != $1.isNested || $0.kind != $1.kind }.map(\.0.key))
    left.removeAll { converted.contains($0.key) }
    right.removeAll { converted.contains($0.key) }
  }

  /// An encoding may leave out a field with a default value: `{Op:put Key:x ClientId:0}` and `map[key:x op:put]`.
  private mutating func dropDefaults() {
    guard !shared.isEmpty, !leftKeys.isEmpty, !rightKeys.isEmpty else { return }
    left.removeAll(where: \.isDefault)
    right.removeAll(where: \.isDefault)
  }

  private mutating func pairTypes() {
    for (a, b) in takePairs(where: { $0.kind == .type && $1.kind == .type && $0.key == $1.key }) {
      differ(a, b, hasOneOutline ? .aligned : .leftOver)
    }
  }

  /// A key may be data, as in `{x: 1}`, or a name that the encoding changes.
  private mutating func pairRenamedFields() {
    let onlyLeft = leftKeys.subtracting(rightKeys)
    let onlyRight = rightKeys.subtracting(leftKeys)
    func areRenamed(_ a: CommandPart, _ b: CommandPart) -> Bool {
      guard let leftKey = a.key, let rightKey = b.key, Self.areValues(a, b) else { return false }
      return onlyLeft.contains(leftKey) && onlyRight.contains(rightKey)
    }
    let isOnlyRenaming = hasOneOutline && onlyLeft.count == 1 && onlyRight.count == 1
    let areVariables = onlyLeft.union(onlyRight).allSatisfy { $0.count <= 2 }
    let areData = isOnlyRenaming && (shared.isEmpty || areVariables)
    let alike = takePairs { areRenamed($0, $1) && $0.hasSameValue(as: $1) }
    let others = takePairs(where: areRenamed)
    for (a, b) in alike + others { noteRenaming(a, b, areKeysData: areData) }
  }

  /// The renaming has a slot of its own, so that its values are still compared.
  private mutating func noteRenaming(_ a: CommandPart, _ b: CommandPart, areKeysData: Bool) {
    let names = [a.key ?? "", b.key ?? ""].sorted()
    let field = names.joined(separator: "/")
    let keys = names.map { CommandPart(kind: .word, text: $0, key: field + " name") }
    differ(keys[0], keys[1], areKeysData ? .aligned : .leftOver)
    let values = [a, b].map { CommandPart(kind: $0.kind, text: $0.text, key: field) }
    if a.hasSameValue(as: b) {
      share(values[0], values[1])
    } else {
      differ(values[0], values[1], .leftOver)
    }
  }

  private mutating func pairValuesOfOneKind() {
    let leftValues = left.filter { $0.kind != .type }
    let rightValues = right.filter { $0.kind != .type }
    let isOnlyPair = leftValues.count == 1 && rightValues.count == 1 && sharesValue
    let mayBeEncoded = leftValues.contains(where: \.isLong) != rightValues.contains(where: \.isLong)
    let isOneNotation = hasOneOutline && !mayBeEncoded
    let relation: Difference.Relation = isOnlyPair || isOneNotation ? .aligned : .leftOver
    let pairs = takePairs { $0.kind == $1.kind && $0.kind != .type && $0.mayShareField(with: $1) }
    for (a, b) in pairs { differ(a, b, relation) }
  }

  /// Pairs values of two kinds, and then lists those that only one print has.
  private mutating func pairRest() {
    let values = takePairs { Self.areValues($0, $1) && $0.mayShareField(with: $1) }
    let typesAndWords = takePairs { Set([$0.kind, $1.kind]) == [.type, .word] }
    // Without keys, the 1 of `[put, 1]` matches either field of `{op: 1, value: 1}`.
    let onlyOneHasKeys = leftKeys.isEmpty != rightKeys.isEmpty
    let ambiguous = onlyOneHasKeys ? Set(shared.map(\.text)) : []
    for (a, b) in values + typesAndWords {
      differ(a, b, ambiguous.isDisjoint(with: [a.text, b.text]) ? .leftOver : .uncertain)
    }
    for part in left + right where part.kind != .type {
      if part.isDefault, sharesValue { continue }
      let relation: Difference.Relation = ambiguous.contains(part.text) ? .uncertain : .leftOver
      differences.append(Difference(part: part, other: nil, relation: relation))
    }
  }

  // MARK: - Pairs

  private static func areValues(_ a: CommandPart, _ b: CommandPart) -> Bool {
    a.kind != .type && b.kind != .type
  }

  /// Removes the pairs of parts that fit, each with the first partner that it finds.
  private mutating func takePairs(where fit: (CommandPart, CommandPart) -> Bool) -> [Partners] {
    var pairs: [Partners] = []
    var unpaired: [CommandPart] = []
    for part in left {
      if let partner = right.firstIndex(where: { fit(part, $0) }) {
        pairs.append((part, right.remove(at: partner)))
      } else {
        unpaired.append(part)
      }
    }
    left = unpaired
    return pairs
  }

  private mutating func share(_ a: CommandPart, _ b: CommandPart) {
    let slot = b.kind == .type ? Slot(b, beside: a) : Slot(a, beside: b)
    shared.append((slot, min(a.text, b.text)))
    if a.kind != .number, a.text != b.text { respellings.append((slot, [a.text, b.text])) }
  }

  private mutating func differ(_ a: CommandPart, _ b: CommandPart, _ relation: Difference.Relation) {
    differences.append(Difference(part: a, other: b, relation: relation))
    if relation == .respelled { respellings.append((Slot(a, beside: b), [a.text, b.text])) }
  }
}

extension CommandPart {
  /// False only for two values whose fields have different names.
  fileprivate func mayShareField(with other: CommandPart) -> Bool {
    key.agrees(with: other.key) || kind == .type || other.kind == .type
  }

  /// Whether it is a word outside any field that spells one of the other print's keys.
  fileprivate func isName(among keys: Set<String>) -> Bool {
    kind == .word && key == nil && keys.contains(Self.folded(text))
  }
}
