/// What `minimize` has removed from a server's lines before a *summary*, the line that gives the resulting state.
///
/// A summary is no step, so no rule judges how the server reached its state.
package enum RemovedSteps: String, CaseIterable, Sendable, BitwiseCopyable {
  /// Steps of one process.
  case steps
  /// Steps among which is a restart.
  case restart
}
