import RaftTraceChecker

extension PropertyResult {
  /// Why the property is not observable, as a clause.
  var whyUndecided: String { gaveUp ?? "no event shows \(Numerals.list(missing, "or"))" }
}

extension CheckReport {
  /// Why the verdict was withheld, or the check of a property was given up; nil if neither happened.
  var reasonForGivingUp: String? { reservation?.reason ?? properties.lazy.compactMap(\.gaveUp).first }
}
