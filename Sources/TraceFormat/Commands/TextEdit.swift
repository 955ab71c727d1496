/// A difference between two prints in one notation that their values hardly show, such as `x<2` and `x>2`, or one more argument.
///
/// The usual conversions, such as `1.0` to `1` or `NaN` to `null`, are no edits.
struct TextEdit {
  /// A field of the commands of one shape.
  struct Field: Hashable {
    let shape: String
    let key: String?
  }

  let field: Field
  /// Whether one print has other signs in place of those of the other.
  let swapsSigns: Bool

  /// - Parameter haveSameValues: whether the comparison of their values finds no difference.
  init?(_ a: CommandParts, _ b: CommandParts, haveSameValues: Bool) {
    let longer = a.tokens.count < b.tokens.count ? b : a
    let shorter = a.tokens.count < b.tokens.count ? a : b
    let start = zip(longer.tokens, shorter.tokens).prefix(while: Self.areAlike).count
    let ends = zip(longer.tokens[start...].reversed(), shorter.tokens[start...].reversed())
    let endCount = ends.prefix(while: Self.areAlike).count
    let added = longer.tokens[start...].dropLast(endCount)
    let removed = shorter.tokens[start...].dropLast(endCount)
    let changed = Array(added) + Array(removed)
    guard let first = added.first, !changed.contains(where: { $0.mayBeAddress || $0.isInTimeField }) else {
      return nil
    }
    let hasContext = start + endCount > 0
    // No encoding changes the inside of a string.
    let isWithinText = hasContext && shorter.isPlain && shorter.tokens.count > 1
    field = Field(shape: longer.shape, key: first.key)
    swapsSigns = !removed.isEmpty && changed.allSatisfy { $0.kind == .symbol }
    let addsValue = removed.isEmpty && hasContext && (isWithinText || added.contains(where: Self.hasMeaning))
    let swapsDigits = added.count == 1 && changed.allSatisfy(Self.isInteger)
    guard addsValue || haveSameValues && (isWithinText || swapsSigns || swapsDigits) else { return nil }
  }

  private static func areAlike(_ a: CommandPart, _ b: CommandPart) -> Bool {
    let mayBeConverted = a.kind == .number && !(isInteger(a) && isInteger(b))
    return a.key == b.key && (a.text == b.text || mayBeConverted && a.hasSameValue(as: b))
  }

  private static func isInteger(_ token: CommandPart) -> Bool { token.text.utf8.allSatisfy(\.isDigit) }

  /// False for what an encoding may drop: a null value, and the signs of `:name` and `<nil>`.
  private static func hasMeaning(_ token: CommandPart) -> Bool {
    !CommandParts.isNothing(token.text) && ![":", "<", ">"].contains(token.text)
  }
}
