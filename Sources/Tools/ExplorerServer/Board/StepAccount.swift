/// What one step changed, and why.
struct StepAccount {
  /// One sentence for each server that changes or that sends a message, without the full stop.
  var effects: [String]
  /// One or more complete sentences; nil if the model has no explanation.
  var reason: String?
}
