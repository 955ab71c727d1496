import ArgumentParser
import RaftModel

/// The bounds of an exploration; an omitted option has its default, or the value that the mutation needs.
struct BoundArguments: ParsableArguments {
  @Option(help: "Maximum term. (default: \(Bounds.small.termMaximum))")
  var terms: Int?

  @Option(
    help: ArgumentHelp(
      "Maximum number of entries in a log. (default: \(Bounds.small.logLengthMaximum))", valueName: "count"))
  var logLength: Int?

  @Option(
    help:
      "Maximum number of messages in flight, up to \(Network.capacity). (default: \(Bounds.small.messageMaximum))"
  )
  var messages: Int?

  @Option(help: "Maximum number of server restarts. (default: \(Bounds.small.restartMaximum))")
  var restarts: Int?

  @Option(help: "Maximum number of client reads. (default: \(Bounds.small.readMaximum))")
  var reads: Int?

  @Flag(help: "Model message loss as a step. Even without this flag, a message may never be delivered.")
  var losses = false

  @Flag(help: "Allow messages to be delivered twice.")
  var duplicates = false

  @Flag(help: "Let leaders send heartbeats even when they have entries to send.")
  var heartbeats = false

  @Option(
    name: .customLong("max-steps"),
    help: ArgumentHelp(
      "Maximum number of steps from the initial state. (default: no limit)", valueName: "count"))
  var depth: Int?

  @Option(
    name: .customLong("max-states"),
    help: ArgumentHelp("Stop after this many distinct states. (default: no limit)", valueName: "count"))
  var states: Int?

  func validate() throws {
    try require("--terms", terms, in: 0...1000)
    try require("--log-length", logLength, in: 0...ServerLog.capacity)
    try require("--messages", messages, in: 0...Network.capacity)
    try require("--restarts", restarts, in: 0...200)
    try require("--reads", reads, in: 0...200)
    try require("--max-steps", depth, in: 0...1_000_000)
    try require("--max-states", states, in: 1...1_000_000_000)
  }

  /// Whether an option for the Raft model only was given, that is, any but `--max-steps` and `--max-states`.
  var boundsStates: Bool {
    [terms, logLength, messages, restarts, reads].contains { $0 != nil } || losses || duplicates
      || heartbeats
  }

  /// The given bounds, overridden by the options on the command line.
  func bounds(_ usual: Bounds) -> Bounds {
    var bounds = usual
    bounds.termMaximum = terms ?? bounds.termMaximum
    bounds.logLengthMaximum = logLength ?? bounds.logLengthMaximum
    bounds.messageMaximum = messages ?? bounds.messageMaximum
    bounds.restartMaximum = restarts ?? bounds.restartMaximum
    bounds.readMaximum = reads ?? bounds.readMaximum
    bounds.losesMessages = losses || bounds.losesMessages
    bounds.duplicatesMessages = duplicates || bounds.duplicatesMessages
    bounds.sendsHeartbeats = heartbeats || bounds.sendsHeartbeats
    return bounds
  }

  /// Every bound with its value.
  func words(_ bounds: Bounds, _ options: ModelOptions) -> [String] {
    return [
      "terms ≤ \(bounds.termMaximum)", "log length ≤ \(bounds.logLengthMaximum)",
      "messages in flight ≤ \(bounds.messageMaximum)", "restarts ≤ \(bounds.restartMaximum)",
    ] + (options.hasReads ? ["reads ≤ \(bounds.readMaximum)"] : [])
      + [
        bounds.losesMessages ? "message loss" : "no message loss",
        bounds.duplicatesMessages ? "duplicate messages" : "no duplicate messages",
      ] + (bounds.sendsHeartbeats ? ["heartbeats while entries are pending"] : []) + limits
  }

  /// Describes `--max-steps` and `--max-states`, which apply to every model.
  var limits: [String] {
    (depth.map { ["depth ≤ \($0)"] } ?? []) + (states.map { ["distinct states ≤ \($0)"] } ?? [])
  }
}
