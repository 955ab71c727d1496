/// A condition that a matching line must also meet for its rule to apply; it is false if a value is unknown.
struct RuleCondition: Sendable {
  enum Operand: Sendable {
    case constant(UInt64)
    /// A field captured from the line.
    case field(MappingField)
    /// A variable as this line sets it, or else as the server's earlier lines left it.
    case variable(Int, FieldKind)
    /// The logging server.
    case server
    case groupName(String)
    /// The line's group, if its name matches the pattern; `*` matches any text.
    case groupPattern(String)
    case serverName(String)
  }

  enum Relation: Character {
    case equal = "=", less = "<", greater = ">"

    func holds(_ left: UInt64, _ right: UInt64) -> Bool {
      switch self {
      case .equal: left == right
      case .less: left < right
      case .greater: left > right
      }
    }
  }

  let left: Operand
  let relation: Relation
  let right: Operand
}
