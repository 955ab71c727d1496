/// An incident with its claims, before its evidence is selected.
struct IncidentDraft {
  var incident: Incident
  /// Empty only for a draft of `IdleCauses`.
  var effects: [Claim]
  var causes: [Claim]
}
