/// What must hold of a line besides its form, for a rule to be followed.
///
/// Where a value is not known, the condition does not hold.
struct RuleCondition: Sendable {
  enum Operand: Sendable {
    case constant(UInt64)
    /// What the line gives a field.
    case field(MappingField)
    /// What the line gives a variable, or else what earlier lines of its server have left there.
    case variable(Int, FieldKind)
    /// The server that the line is of.
    case server
    case groupName(String)
    /// The line's group, if its name fits: `*` stands for any text.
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
