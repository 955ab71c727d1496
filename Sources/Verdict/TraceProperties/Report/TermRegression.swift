public import TraceCore

/// A restart in a lower term than the server had shown, which no line proves to be a violation.
///
/// A server persists a term or vote before it sends it (Raft Figure 2), but may log it earlier.
public struct TermRegression: Hashable, Sendable {
  public var server: ServerID
  /// The line of the start.
  public var position: SourcePosition
  /// The last term shown before the start, and the first one shown at or after it.
  public var from: Term
  public var to: Term
  /// Whether no server is shown to have kept its state, so that this may be a new cluster under the old names.
  public var mayBeNewCluster = false
  /// Whether the start shows its recovered state, and more is lost than a crash before one write would explain.
  var suggestsLostDisk = false
}
