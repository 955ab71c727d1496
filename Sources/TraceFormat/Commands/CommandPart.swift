/// One value within a printed command.
struct CommandPart {
  enum Kind: Int {
    case number, word, binary, symbol
    /// The name of a struct, of a variant, or of a field that holds a struct.
    case type
  }

  let kind: Kind
  let text: String
  /// The name of its field, as `folded` spells it.
  var key: String?
  /// Whether it lies in brackets within its field.
  var isNested = false
  /// The number of values before it.
  var place = 0

  /// Spells `client_id`, `clientId` and `ClientID` alike.
  static func folded(_ name: String) -> String { name.lowercased().filter { $0 != "_" && $0 != "-" } }

  /// Whether it is a default value, which many encodings leave out.
  var isDefault: Bool { kind == .number ? Double(text) == 0 : text == "false" }

  /// Whether it is long enough to be a time, a hash or an address.
  var isLong: Bool {
    kind == .binary || text.utf8.count >= (kind == .number ? 5 : 8) && text.utf8.contains(where: \.isDigit)
  }

  /// Whether it has the form of a pointer's value.
  var mayBeAddress: Bool { text.hasPrefix("0x") && 10...18 ~= text.utf8.count }

  var isCapitalized: Bool { text.utf8.first?.isCapital == true }

  /// Whether its field is named like a time.
  var isInTimeField: Bool {
    guard let key else { return false }
    return ["at", "ts", "now"].contains(key) || ["time", "stamp", "edat"].contains(where: key.hasSuffix)
  }

  /// `PUT` for `Op.PUT`, but not `txt` for `a.txt`.
  private var unqualified: Substring {
    let isName = kind == .type || text.utf8.contains(where: \.isCapital)
    return isName ? text.split(separator: ".").last ?? "" : text[...]
  }

  /// Whether the two may be what two servers read from their clocks for one entry.
  func mayBeClock(beside other: CommandPart) -> Bool {
    if isInTimeField { return true }
    guard let a = Double(text), let b = Double(other.text) else { return false }
    // The time since 1970 in seconds, or in a fraction of a second.
    let unit = [1, 1e3, 1e6, 1e9].first { 1e9..<4e9 ~= a / $0 }
    return unit.map { abs(a - b) / $0 < 60 } ?? false
  }

  /// Whether the two are types of which one has a further word, as `Set` and `SetNX` are.
  func isRelatedType(to other: CommandPart) -> Bool {
    kind == .type && other.kind == .type && unqualified != other.unqualified && hasSameValue(as: other)
  }

  func hasSameValue(as other: CommandPart) -> Bool {
    if text == other.text { return true }
    if kind == .number, other.kind == .number { return Self.areSameNumber(text, other.text) }
    if kind == .number || other.kind == .number { return false }
    guard kind == .type || other.kind == .type else {
      return unqualified == other.text || other.unqualified == text
    }
    let own = Self.folded(String(unqualified))
    let theirs = Self.folded(String(other.unqualified))
    // `PutCommand` arrives as `put`, or as `PutCommandDto`.
    return own == theirs
      || min(own.count, theirs.count) > 2 && (own.hasPrefix(theirs) || theirs.hasPrefix(own))
  }

  /// Whether the two differ only as `Op.PUT_IF` and `putIf` do.
  func isRespelled(as other: CommandPart) -> Bool {
    guard kind == .word, other.kind == .word, text.utf8.count > 1 else { return false }
    let isQualifiedOnce = text.contains(".") != other.text.contains(".")
    return isQualifiedOnce
      ? Self.folded(String(unqualified)) == Self.folded(String(other.unqualified))
      : Self.folded(text) == Self.folded(other.text)
  }

  /// Whether one number is the other in another notation, or after a conversion to floating point.
  private static func areSameNumber(_ first: String, _ second: String) -> Bool {
    guard let a = Double(first), let b = Double(second) else { return false }
    let texts = [first, second]
    if texts.allSatisfy({ $0.utf8.allSatisfy { $0.isDigit || $0.is("-") } }) {
      // A large integer that was a float has its exact value, or 17 digits followed by zeros.
      let exact = Int128(exactly: a).map { String($0) }
      return a == b && texts.contains { $0 == exact || $0.dropFirst(17).allSatisfy { $0 == "0" } }
    }
    if a == b { return true }
    let hasOtherPrecision =
      abs(first.utf8.count - second.utf8.count) > 3 && texts.allSatisfy { $0.contains(".") }
    let hasExponent = first.contains("e") != second.contains("e")
    // `%g` prints six digits, and a 32-bit float has seven.
    let tolerance = hasExponent ? 5e-6 : hasOtherPrecision ? 1e-7 : 0
    return abs(a - b) <= tolerance * abs(a)
  }
}
