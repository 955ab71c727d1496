/// What the earlier lines of a process show about the roles that it may have had.
struct RoleHistory {
  /// The roles that it has entered in a line that declares logged steps.
  var declaredRoles: [Role] = []
  /// The term of the election that it has started.
  var election: TrackedValue<Term>?
  /// The first term that a running process showed; it may have led any earlier one.
  var firstShownTerm = Term.zero
  /// Whether it would have logged a leadership since its start, and has not.
  var hasNeverLed = false
}
