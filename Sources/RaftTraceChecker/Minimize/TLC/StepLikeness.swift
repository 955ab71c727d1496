import TraceFormat

/// Measures how alike two steps of a specification are by their differences, without any knowledge of Raft.
final class StepLikeness {
  /// What a step changes, from the most exact description to the loosest: with values, without numbers, and only the leaves.
  struct Signature {
    fileprivate var levels: [Set<Int>] = [[], [], []]

    /// From 0 for steps with nothing in common, to 3 for equal ones.
    func likeness(to other: Signature) -> Double {
      zip(levels, other.levels).reduce(0) { sum, pair in
        let common = pair.0.count(where: pair.1.contains)
        let all = pair.0.count + pair.1.count - common
        return sum + (all == 0 ? 1 : Double(common) / Double(all))
      }
    }
  }

  private let space: TLCStateSpace
  private let comparison: StateComparison
  private var numbers: [String: Int] = [:]
  /// By variable, old value and new value.
  private var changes: [[Int]: Signature] = [:]

  init(_ space: TLCStateSpace, first: Int) {
    self.space = space
    comparison = StateComparison(
      first: Dictionary(zip(space.variables, space[first].map(space.value))) { $1 })
  }

  func signature(from old: Int, to new: Int) -> Signature {
    var whole = Signature()
    for (variable, (before, after)) in zip(space[old], space[new]).enumerated() where before != after {
      let part = changes[[variable, before, after]] ?? signature(of: variable, from: before, to: after)
      changes[[variable, before, after]] = part
      for i in whole.levels.indices { whole.levels[i].formUnion(part.levels[i]) }
    }
    return whole
  }

  private func signature(of variable: Int, from old: Int, to new: Int) -> Signature {
    var signature = Signature()
    for difference in comparison.differences(
      of: space.variables[variable], from: space.value(old), to: space.value(new))
    {
      let path = difference.path.joined()
      let change =
        difference.added.map { "+" + $0 } ?? difference.removed.map { "-" + $0 } ?? "="
        + (difference.new ?? "")
      for (i, text) in [path + change, path + Self.withoutNumbers(change), path].enumerated() {
        signature.levels[i].insert(number(of: text))
      }
    }
    return signature
  }

  /// Terms and indices shift when steps are removed, but the digits of a name such as `n1` do not.
  private static func withoutNumbers(_ text: String) -> String {
    var isInName = false
    let bytes = text.utf8.filter { byte in
      isInName = byte.isLetter || isInName && byte.isDigit
      return isInName || !byte.isDigit
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private func number(of text: String) -> Int {
    if let known = numbers[text] { return known }
    numbers[text] = numbers.count
    return numbers.count - 1
  }
}
