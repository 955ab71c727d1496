/// The values that two prints of a command share, and those in which they differ.
///
/// A name that only one of them shows is no difference, and neither is a missing default value.
struct CommandComparison {
  /// The field or the position of a value, with its kind.
  struct Slot: Hashable {
    let name: String
    let kind: CommandPart.Kind

    init(_ part: CommandPart, beside other: CommandPart? = nil) {
      name = part.key ?? other?.key ?? "#\(min(part.place, other?.place ?? .max))"
      kind = part.kind
    }
  }

  struct Difference {
    enum Relation {
      /// The values certainly stand for the same part of the command.
      case aligned
      /// They are what is left when the others are matched.
      case leftOver
      /// One field has two structures, such as a date and its text, or an equal value may have taken a part's partner.
      case uncertain
      /// They differ only in letter case, or in the ending of a type.
      case respelled
      /// A list in a field has the same values in another order, as a set may.
      case reordered
    }

    let part: CommandPart
    /// Nil if the other print lacks the value.
    let other: CommandPart?
    let relation: Relation

    var parts: [CommandPart] { [part] + other.asList }
    var slots: [Slot] { [Slot(part, beside: other)] + other.map { Slot($0, beside: part) }.asList }
  }

  private(set) var shared: [(slot: Slot, text: String)] = []
  /// The names that are shared in two spellings, such as `Put` and `PUT`.
  private(set) var respellings: [(slot: Slot, texts: [String])] = []
  private(set) var differences: [Difference] = []
  private(set) var edit: TextEdit?
  /// The shape of one print, if the other may be its hash.
  private(set) var digestedShape: String?
  let prints: [CommandParts]
  let outlines: Set<String>
  /// Whether the prints have the same brackets and keys.
  let hasOneNotation: Bool
  /// Whether they also have as many values, so that these are compared in order.
  let hasOneLayout: Bool
  /// Whether a print leaves something out.
  let isElided: Bool

  /// The parts of each print that have no partner yet.
  private var left: [CommandPart]
  private var right: [CommandPart]

  /// Compares the readings of the two that fit best.
  init(_ first: [CommandParts], _ second: [CommandParts]) {
    var best = CommandComparison(first[0], second[0])
    for (i, a) in first.enumerated() {
      for (j, b) in second.enumerated() where i + j > 0 && best.distance > 0 {
        let candidate = CommandComparison(a, b)
        if candidate.distance < best.distance { best = candidate }
      }
    }
    self = best
    if hasOneNotation, !isElided {
      edit = TextEdit(prints[0], prints[1], haveSameValues: differences.isEmpty)
    }
    if !sharesValue, !differences.isEmpty, first[0].mayBeDigest != second[0].mayBeDigest {
      digestedShape = first[0].mayBeDigest ? second[0].shape : first[0].shape
    }
  }

  private init(_ a: CommandParts, _ b: CommandParts) {
    prints = [a, b]
    outlines = [a.outline, b.outline]
    isElided = a.isElided || b.isElided
    left = a.parts
    right = b.parts
    hasOneNotation = a.outline == b.outline && a.brackets == b.brackets && a.keys == b.keys
    hasOneLayout =
      hasOneNotation
      && a.parts.elementsEqual(b.parts) { $0.key == $1.key && ($0.kind == .type) == ($1.kind == .type) }
    guard !hasOneLayout else {
      compareInOrder()
      return
    }
    matchValues()
    matchNames(a.keys, b.keys)
    pairFields()
    if !isElided { pairRest(keys: a.keys, b.keys) }
  }

  var hasOneOutline: Bool { outlines.count == 1 }

  /// Whether the prints have a value in common.
  var sharesValue: Bool { shared.contains { $0.slot.kind != .symbol } }

  private var distance: Int { differences.reduce(0) { $0 + ($1.part.kind == $1.other?.kind ? 2 : 3) } }

  private mutating func compareInOrder() {
    let isSingle = left.count == 1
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
        // One word may be the hash or the encoding of another, and a field may hold a pointer.
        let mayStandFor = isSingle ? a.isLong != b.isLong : a.mayBeAddress && b.mayBeAddress
        differ(a, b, mayStandFor ? .leftOver : .aligned)
      }
    }
  }

  private static func list(at key: String?, in parts: [CommandPart]) -> [String] {
    parts.filter { $0.isNested && $0.key == key }.map(\.text).sorted()
  }

  private mutating func matchValues() {
    for (a, b) in takePairs(where: { $0.key == $1.key && $0.hasSameValue(as: $1) }) { share(a, b) }
    for (a, b) in takePairs(where: { Self.mayBeOneField($0, $1) && $0.hasSameValue(as: $1) }) { share(a, b) }
    for (a, b) in takePairs(where: { Self.mayBeOneField($0, $1) && $0.isRespelled(as: $1) }) {
      differ(a, b, .respelled)
    }
  }

  private static func mayBeOneField(_ a: CommandPart, _ b: CommandPart) -> Bool {
    a.key == b.key || a.key == nil || b.key == nil || a.kind == .type || b.kind == .type
  }

  /// Matches the words of `key=x` with the keys of `{key: x}`.
  private mutating func matchNames(_ leftKeys: Set<String>, _ rightKeys: Set<String>) {
    func isName(_ part: CommandPart, among keys: Set<String>) -> Bool {
      part.kind == .word && part.key == nil && keys.contains(CommandPart.folded(part.text))
    }
    let names = left.filter { isName($0, among: rightKeys) } + right.filter { isName($0, among: leftKeys) }
    shared += names.map { (Slot($0), $0.text) }
    left.removeAll { isName($0, among: rightKeys) }
    right.removeAll { isName($0, among: leftKeys) }
  }

  /// Pairs the values of each field that both prints have.
  private mutating func pairFields() {
    let pairs = takePairs { $0.key != nil && $0.key == $1.key && $0.kind != .type && $1.kind != .type }
    for (a, b) in pairs {
      let isConverted = a.isNested != b.isNested || isElided && a.isNested
      differ(a, b, isConverted ? .uncertain : .aligned)
    }
    let converted = Set(pairs.filter { $0.isNested != $1.isNested || $0.kind != $1.kind }.map(\.0.key))
    left.removeAll { converted.contains($0.key) }
    right.removeAll { converted.contains($0.key) }
  }

  private mutating func pairRest(keys leftKeys: Set<String>, _ rightKeys: Set<String>) {
    if !shared.isEmpty, !leftKeys.isEmpty, !rightKeys.isEmpty {
      left.removeAll(where: \.isDefault)
      right.removeAll(where: \.isDefault)
    }
    for (a, b) in takePairs(where: { $0.kind == .type && $1.kind == .type && $0.key == $1.key }) {
      differ(a, b, hasOneOutline ? .aligned : .leftOver)
    }
    pairRenamedFields(keys: leftKeys, rightKeys)
    let values = [left, right].map { $0.filter { $0.kind != .type } }
    let isOnlyPair = values.allSatisfy { $0.count == 1 } && sharesValue
    let isOneNotation =
      hasOneOutline && values[0].contains(where: \.isLong) == values[1].contains(where: \.isLong)
    for (a, b) in takePairs(where: { $0.kind == $1.kind && $0.kind != .type && Self.mayBeOneField($0, $1) }) {
      differ(a, b, isOnlyPair || isOneNotation ? .aligned : .leftOver)
    }
    let mixed =
      takePairs { $0.kind != .type && $1.kind != .type && Self.mayBeOneField($0, $1) }
      + takePairs { Set([$0.kind, $1.kind]) == [.type, .word] }
    // Without keys, the 1 of `[put, 1]` matches either field of `{op: 1, value: 1}`.
    let repeated = leftKeys.isEmpty == rightKeys.isEmpty ? [] : Set(shared.map(\.text))
    for (a, b) in mixed {
      differ(a, b, repeated.isDisjoint(with: [a.text, b.text]) ? .leftOver : .uncertain)
    }
    for part in left + right where part.kind != .type && !(part.isDefault && sharesValue) {
      let relation: Difference.Relation = repeated.contains(part.text) ? .uncertain : .leftOver
      differences.append(Difference(part: part, other: nil, relation: relation))
    }
  }

  /// A key may be data, as in `{x: 1}`, or a name that the encoding changes.
  private mutating func pairRenamedFields(keys leftKeys: Set<String>, _ rightKeys: Set<String>) {
    let onlyLeft = leftKeys.subtracting(rightKeys)
    let onlyRight = rightKeys.subtracting(leftKeys)
    func areRenamed(_ a: CommandPart, _ b: CommandPart) -> Bool {
      a.key.map(onlyLeft.contains) == true && b.key.map(onlyRight.contains) == true && a.kind != .type
        && b.kind != .type
    }
    let isOnlyRenaming = hasOneOutline && onlyLeft.count == 1 && onlyRight.count == 1
    let areVariables = onlyLeft.union(onlyRight).allSatisfy { $0.count <= 2 }
    let areData = isOnlyRenaming && (shared.isEmpty || areVariables)
    let alike = takePairs { areRenamed($0, $1) && $0.hasSameValue(as: $1) }
    for (a, b) in alike + takePairs(where: areRenamed) {
      let names = [a.key ?? "", b.key ?? ""].sorted()
      // The renaming has a slot of its own, so that its values are still compared.
      let field = names.joined(separator: "/")
      let keys = names.map { CommandPart(kind: .word, text: $0, key: field + " name") }
      differ(keys[0], keys[1], areData ? .aligned : .leftOver)
      let values = [a, b].map { CommandPart(kind: $0.kind, text: $0.text, key: field) }
      if a.hasSameValue(as: b) {
        share(values[0], values[1])
      } else {
        differ(values[0], values[1], .leftOver)
      }
    }
  }

  /// Removes the pairs of parts that fit, each with the first partner that it finds.
  private mutating func takePairs(where fit: (CommandPart, CommandPart) -> Bool) -> [(
    CommandPart, CommandPart
  )] {
    var pairs: [(CommandPart, CommandPart)] = []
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
