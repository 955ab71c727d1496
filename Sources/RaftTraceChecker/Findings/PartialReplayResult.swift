/// What the replay covered of the sources that log only some of their steps.
package struct PartialReplayResult: Sendable {
  /// The number of events from such sources.
  package var events = 0
  /// The steps that at least one process was known to log without exception.
  package var loggedSteps = LoggedSteps()
  /// Whether any event shows replication, which only the properties check in such sources.
  package var showsReplication = false
  /// The first lines that are impossible unless a line is missing; each has a `missingStep`.
  ///
  /// At most `ConformanceResult.refutationMaximum`. In an input that is declared whole, such lines are refutations instead.
  package var unexplained: [Finding] = []
  package var unexplainedCount = 0

  package init() {}
}
