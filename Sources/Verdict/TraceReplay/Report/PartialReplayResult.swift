public import TraceCore

/// What the replay covered of the sources that log only some of their steps.
public struct PartialReplayResult: Sendable {
  /// The number of events from such sources.
  public var events = 0
  /// The steps that at least one process was known to log without exception.
  public var loggedSteps = LoggedSteps()
  /// Whether any event shows replication, which only the properties check in such sources.
  public var showsReplication = false
  /// The first lines that are impossible unless a line is missing; each has a `missingStep`.
  ///
  /// At most `ConformanceResult.refutationMaximum`. In an input that is declared whole, such lines are refutations instead.
  public var unexplained: [Refutation] = []
  public var unexplainedCount = 0

  public init() {}
}
