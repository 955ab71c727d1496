import RaftTraceChecker

extension PropertyResult {
  /// Why the property is not observable, as a clause.
  var whyUndecided: String { gaveUp ?? "no event shows \(Numerals.list(missing, "or"))" }
}

extension CheckReport {
  /// Why the check of a property was given up; nil if none was.
  var reasonForGivingUp: String? { properties.lazy.compactMap(\.gaveUp).first }
}
