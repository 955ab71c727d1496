package import TraceEvents
package import TraceIO

/// Reads a role within the wrappers that languages print around a constant.
extension PrintedValue {
  private static let roleDepthMaximum = 4
  private static let roleKeys: Set = ["type", "name", "kind", "tag", "function"]
  /// Parts of the names of types that add no meaning, unlike `Pre` in `Pre(Candidate)`.
  private static let neutralTypes = [
    "symbol", "role", "state", "status", "some", "option", "atomic", "mutex", "lock", "cell", "enum", "class",
  ]

  /// The role in `leader`, `Leader { next: … }`, `Symbol(leader)`, `{type: 'leader'}` or `LeaderState@1b6d3586`.
  package var printedRole: (role: Role?, isDown: Bool) {
    var value = present
    for _ in 0..<Self.roleDepthMaximum {
      let brackets = value.brackets
      let word = brackets.map { PrintedValue($0.type).text } ?? value.constant
      let role = Lexicon.role(constant: word)
      if role != nil || Lexicon.meansDown(word) { return (role, role == nil) }
      let isNeutral = word.isEmpty || Self.neutralTypes.contains(where: word.lowercased().contains)
      guard isNeutral, let inner = brackets?.content.soleConstant else { break }
      value = inner
    }
    return (nil, false)
  }

  /// Whether a wrapper may keep a role under this key.
  package static func mayHoldRole(key: String) -> Bool {
    roleKeys.contains(key.lowercased()) || isHolding(key: key)
  }

  /// A word without Java's identity hash and outer class.
  private var constant: String {
    guard isReference, let name = text.split(separator: "@").first else { return text }
    return String(name.split(separator: "$").last ?? name)
  }

  /// The only value among these items that can name a role.
  private var soleConstant: PrintedValue? {
    guard let members = bareMembers() else {
      return bytes.span.matches("class ") ? part(6..<bytes.count) : split(at: ",")?.sole
    }
    return members.filter { Self.mayHoldRole(key: $0.name ?? "") }.sole?.value
  }
}
