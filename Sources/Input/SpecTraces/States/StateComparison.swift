package import TraceEvents

/// Compares two states of any specification leaf by leaf.
///
/// TLC prints records, and sets that it has not normalized, in varying order. Such values count as equal.
package struct StateComparison {
  /// The names that index functions, such as those of servers; other words are fields.
  private let indices: Set<String>
  private var path: [String] = []
  private var differences: [StateDifference] = []

  /// Sequences are aligned only if the product of the lengths that differ is at most this; otherwise they are replaced.
  private static let alignmentMaximum = 1 << 20

  /// - Parameter variables: a first state. A key that two of its variables have is an index.
  package init(first variables: [String: SpecValue]) {
    var seen: Set<String> = []
    indices = Set(variables.values.flatMap(\.fieldNames).filter { !seen.insert($0).inserted })
  }

  /// The differences by variable, in alphabetical order; a variable that `new` lacks counts as unchanged.
  package func differences(from old: [String: SpecValue], to new: [String: SpecValue]) -> [StateDifference] {
    new.sorted { $0.key < $1.key }.flatMap { differences(of: $0.key, from: old[$0.key], to: $0.value) }
  }

  package func differences(of variable: String, from old: SpecValue?, to new: SpecValue) -> [StateDifference]
  {
    var comparison = self
    comparison.compare(old, new, at: variable)
    return comparison.differences
  }

  private mutating func compare(_ old: SpecValue?, _ new: SpecValue?, at selector: String) {
    guard old != new else { return }
    path.append(selector)
    defer { path.removeLast() }
    guard let old, let new else { return add(.value, old: old, new: new) }
    switch (old, new) {
    case (.set(let before), .set(let after)): compare(sets: before, after)
    case (.sequence(let before), .sequence(let after)): compare(sequences: before, after)
    default:
      guard let before = old.pairs, let after = new.pairs, !isAnotherRecord(old, new) else {
        return add(.value, old: old, new: new)
      }
      compare(functions: before, after)
    }
  }

  /// Whether a record is replaced by one of another kind, such as a message of another type, whose fields do not correspond.
  private func isAnotherRecord(_ old: SpecValue, _ new: SpecValue) -> Bool {
    if let tag = old.variant?.tag, let other = new.variant?.tag { return tag != other }
    let before = old.pairs ?? []
    let after = new.pairs ?? []
    return (isRecord(before) || isRecord(after)) && Set(before.map(\.key)) != Set(after.map(\.key))
  }

  private func isRecord(_ pairs: [SpecValue.Pair]) -> Bool {
    pairs.contains { pair in
      guard case .text(let name) = pair.key, name.utf8.count > 1, !indices.contains(name) else {
        return false
      }
      return name.utf8.allSatisfy { $0.isLetter || $0 == UInt8(ascii: "_") }
    }
  }

  private mutating func compare(sets old: [SpecValue], _ new: [SpecValue]) {
    let had = Set(old)
    let has = Set(new)
    let lost = old.filter { !has.contains($0) }
    let gained = new.filter { !had.contains($0) }
    let reordered = Set(lost.map(\.canonical)).intersection(gained.map(\.canonical))
    for value in lost where !reordered.contains(value.canonical) { add(.element, old: value, new: nil) }
    for value in gained where !reordered.contains(value.canonical) { add(.element, old: nil, new: value) }
  }

  private mutating func compare(sequences old: [SpecValue], _ new: [SpecValue]) {
    let start = zip(old, new).prefix { $0.isEquivalent(to: $1) }.count
    let end = zip(old[start...].reversed(), new[start...].reversed()).prefix { $0.isEquivalent(to: $1) }.count
    let before = Array(old[start..<old.count - end])
    let after = Array(new[start..<new.count - end])
    var removals = Array(before.indices)
    var insertions = Array(after.indices)
    if (2...Self.alignmentMaximum).contains(before.count * after.count) {
      let edits = after.map(\.canonical).difference(from: before.map(\.canonical))
      removals = edits.removals.map(\.offset)
      insertions = edits.insertions.map(\.offset)
    }
    // A tuple with one value for each server changes in place. A queue of messages moves up.
    let movesUp =
      before.count > 1 && before[0].pairs != nil && removals.count < zip(before, after).count { $0 != $1 }
    if before.count == after.count, !movesUp {
      for i in before.indices { compare(before[i], after[i], at: "[\(start + i + 1)]") }
      return
    }
    for i in removals.reversed() { add(.element, key: "\(start + i + 1)", old: before[i], new: nil) }
    for i in insertions { add(.element, key: "\(start + i + 1)", old: nil, new: after[i]) }
  }

  private mutating func compare(functions old: [SpecValue.Pair], _ new: [SpecValue.Pair]) {
    var before = Dictionary(old.map { ($0.key, $0.value) }) { first, _ in first }
    let after = Set(new.map(\.key))
    let lost = old.filter { !after.contains($0.key) }
    var reordered = Dictionary(lost.map { ($0.key.canonical, $0.key) }) { first, _ in first }
    let hasFields = isRecord(new)
    var changes: [(key: SpecValue, old: SpecValue?, new: SpecValue?)] = []
    for pair in new {
      let key = before[pair.key] != nil ? pair.key : reordered.removeValue(forKey: pair.key.canonical)
      changes.append((pair.key, key.flatMap { before.removeValue(forKey: $0) }, pair.value))
    }
    let removals = lost.filter { before[$0.key] != nil }.map { ($0.key, Optional($0.value), SpecValue?.none) }
    for (key, from, to) in removals + changes where from != to {
      if case .function = key, from?.isNumber ?? true, to?.isNumber ?? true {
        add(.copies, key: SecretMask.masked(key.shownText), old: from, new: to)
      } else {
        let name = SecretMask.masked(key.shownText)
        compare(from, to, at: hasFields ? ".\(name)" : "[\(name)]")
      }
    }
  }

  private mutating func add(
    _ kind: StateDifference.Kind, key: String? = nil, old: SpecValue?, new: SpecValue?
  ) {
    let texts = [old, new].map { [path] in $0.map { Self.text($0, at: path) } }
    differences.append(StateDifference(kind, at: path, key: key, old: texts[0], new: texts[1]))
  }

  /// A value without secrets, which only the name of its variable or field may reveal.
  package static func text(_ value: SpecValue, at path: [String]) -> String {
    guard case .text(let word) = value, !value.isNumber else { return SecretMask.masked(value.shownText) }
    // In a specification, a token or a key is usually a server or a short word.
    let looksSecret = word.utf8.count >= 8 && word.utf8.contains(where: \.isDigit)
    for name in path.map({ $0.filter { !".[]".contains($0) } })
    where looksSecret || SpecWord(name).contains(anyOf: ["passw", "secret"]) {
      let text = "\(name)=\(value.shownText)"
      if case let masked = SecretMask.masked(text), masked != text {
        return String(masked.drop { $0 != "=" }.dropFirst())
      }
    }
    return SecretMask.masked(value.shownText)
  }
}

extension CollectionDifference.Change {
  fileprivate var offset: Int {
    switch self {
    case .insert(let offset, _, _), .remove(let offset, _, _): offset
    }
  }
}

extension SpecValue {
  /// Whether the values are equal, apart from the order within sets and functions.
  func isEquivalent(to other: SpecValue) -> Bool { self == other || canonical == other.canonical }

  /// The value as reports show it: `[type: Vote, from: s2]`, with a message's type first.
  ///
  /// A word has no quotation marks, because JSON does not distinguish a string from a model value.
  package var shownText: String {
    if let (tag, value) = variant {
      let isUnit = value.elements == [] || value["tag"] == .text("UNIT")
      return isUnit ? tag : "\(tag)(\(value.shownText))"
    }
    switch self {
    case .null, .boolean, .integer: return textTLA
    case .text(let text):
      let isWord = text.utf8.allSatisfy { $0.isAlphanumeric || $0 >= 0x80 || $0.isOne(of: "_#-") }
      return isWord && !text.isEmpty && integer == nil && boolean == nil ? text : textTLA
    case .sequence(let values): return "<<\(values.map(\.shownText).joined(separator: ", "))>>"
    case .set(let values): return "{\(values.map(\.shownText).joined(separator: ", "))}"
    case .function(let pairs):
      let fields = pairs.map { (name: $0.key.shownText, value: $0.value.shownText) }
      func isType(_ name: String) -> Bool { ["type", "mtype", "kind", "Type"].contains(name) }
      let ordered = fields.filter { isType($0.name) } + fields.filter { !isType($0.name) }
      return pairs.isEmpty ? "<<>>" : "[\(ordered.map { "\($0.name): \($0.value)" }.joined(separator: ", "))]"
    }
  }
}
