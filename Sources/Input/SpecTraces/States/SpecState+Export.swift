import TraceEvents

extension SpecState {
  private static let exportedVariables: Set = [
    "currentTerm", "state", "votedFor", "log", "commitIndex", "messages", "action_taken", "stepsMayBeMissing",
  ]

  /// Whether `convert` wrote it, so that its action is the name of an event, and has a fixed meaning.
  ///
  /// Only that name tells the arrival of a request from its loss, because the reply is a later step.
  var isExported: Bool {
    let hasNoSource = hasSetsAsSequences && (definition?.line).mayEqual(0)
    return (variables["action_taken"] != nil || hasNoSource)
      && variables.keys.allSatisfy(Self.exportedVariables.contains)
  }
}
