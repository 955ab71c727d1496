import ArgumentParser
import RaftModel

/// The bounds for a specification of FizzBee's tutorial; an omitted option has the tutorial's value.
struct TutorialArguments: ParsableArguments {
  @Option(
    help: "Maximum number of concurrent actions, from 1 to \(TutorialBounds.concurrentRange.upperBound).")
  var concurrent: Int?

  @Option(help: "Maximum number of elections, up to \(TutorialBounds.electionRange.upperBound).")
  var elections: Int?

  @Option(help: "Maximum number of submitted commands, up to \(TutorialBounds.submitRange.upperBound).")
  var submits: Int?

  @Option(
    help: "Maximum number of heartbeat rounds, up to \(TutorialBounds.heartbeatRange.upperBound).")
  var heartbeatRounds: Int?

  @Flag(help: "Disable crashes, so that every action runs to its last statement.")
  var noCrashes = false

  @Flag(help: "Count nodes, unique states and links in the same way as FizzBee, and check nothing.")
  var countAsFizzbee = false

  func validate() throws {
    try require("--concurrent", concurrent, in: TutorialBounds.concurrentRange)
    try require("--elections", elections, in: TutorialBounds.electionRange)
    try require("--submits", submits, in: TutorialBounds.submitRange)
    try require("--heartbeat-rounds", heartbeatRounds, in: TutorialBounds.heartbeatRange)
  }

  /// Whether any of these options was given.
  var isSet: Bool {
    [concurrent, elections, submits, heartbeatRounds].contains { $0 != nil } || noCrashes || countAsFizzbee
  }

  /// The error message if these options do not suit the specification; otherwise nil.
  func problem(with specification: TutorialSpecification) -> String? {
    if submits != nil, !specification.has(.submitCommand) {
      return "--submits applies only to tutorial-replication. The election models have no commands."
    }
    if heartbeatRounds != nil, !specification.has(.sendHeartbeat) {
      return "--heartbeat-rounds does not apply to tutorial-first-election, which has no heartbeats."
    }
    return bounds(of: specification).fit
      ? nil : "These bounds are too large for the tutorial model."
  }

  /// The tutorial's bounds, overridden by the options on the command line.
  func bounds(of specification: TutorialSpecification) -> TutorialBounds {
    var bounds = TutorialBounds(of: specification)
    bounds.concurrentMaximum = concurrent ?? bounds.concurrentMaximum
    bounds.electionMaximum = elections ?? bounds.electionMaximum
    bounds.submitMaximum = submits ?? bounds.submitMaximum
    bounds.heartbeatMaximum = heartbeatRounds ?? bounds.heartbeatMaximum
    bounds.crashes = bounds.crashes && !noCrashes
    return bounds
  }

  /// Every bound with its value.
  func words(_ model: TutorialModel) -> [String] {
    let bounds = model.bounds
    let specification = model.specification
    let heartbeats = bounds.heartbeatMaximum.map { "heartbeat rounds ≤ \($0)" }
    return ["concurrent actions ≤ \(bounds.concurrentMaximum)", "elections ≤ \(bounds.electionMaximum)"]
      + (specification.has(.submitCommand) ? ["commands ≤ \(bounds.submitMaximum)"] : [])
      + (specification.has(.sendHeartbeat) ? [heartbeats ?? "any number of heartbeats"] : [])
      + [bounds.crashes ? "server crashes" : "no crashes"]
  }
}
