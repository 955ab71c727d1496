/// A restart in a lower term than the server had shown, which no line proves to be a violation.
///
/// A server persists a term or vote before it sends it (Raft Figure 2), but may log it earlier.
package struct TermRegression: Hashable, Sendable {
  package var server: ServerID
  /// The line of the start.
  package var position: SourcePosition
  /// The last term shown before the start, and the first one shown at or after it.
  package var from: Term
  package var to: Term
  /// Whether no server is shown to have kept its state, so that this may be a new cluster under the old names.
  package var mayBeNewCluster = false
  /// Whether the start shows its recovered state, and more is lost than a crash before one write would explain.
  var suggestsLostDisk = false
}
