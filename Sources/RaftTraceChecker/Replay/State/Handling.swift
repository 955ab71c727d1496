/// The message that a process is handling and its expected effects, in a trace of every step.
struct Handling {
  /// The last message that it received, if that must explain its next steps.
  @Indirect var cause: Cited<Message>?
  /// Whether only background events have been logged since `cause`.
  var causeIsFresh = false
  /// The highest term that it received since a line showed its own; it may or may not have adopted it.
  var highestReceivedTerm = Term.zero
  @Indirect var adopted: Adoption?
  /// The expected effect of `cause`.
  @Indirect var pending: PendingAppend?
  @Indirect var pendingSnapshot: Snapshot?
  /// Whether the last message's effect on the log is unknown: it shows too little, or it has no line.
  var hasUnknownEffect = true

  /// The line of `cause`.
  var receipt: Witness? { cause?.receipt }

  /// Whether the steps may result from a message that arrived before the process's first line.
  var mayFollowUnseenCause: Bool { hasUnknownEffect && cause == nil }

  /// Notes that the last message may have done anything to the uncommitted entries.
  mutating func loseEffect(on log: inout ShownLog, after commit: LogIndex) {
    hasUnknownEffect = true
    log.forget(after: commit)
  }
}
