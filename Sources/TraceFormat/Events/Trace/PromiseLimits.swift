/// What keeps `--every-step` from taking its full effect on an input, whether or not it was given.
package struct PromiseLimits: Sendable {
  /// Whether the servers' lines come from several files or pods, which have no order among each other.
  package var hasSeveralSources = false
  /// Whether a program's log has lines about its steps that were not understood.
  package var hasUnreadSteps = false
  /// Whether another option says that steps are missing, or out of order.
  package var isContradicted = false
}
