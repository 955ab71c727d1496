public import TraceFormat

/// A server came back in an earlier term than it had shown, and no line proves that this breaks Raft.
///
/// Whoever makes a term or a vote known has it on disk first (Raft Figure 2); but a line may tell of it before that.
public struct TermRegression: Hashable, Sendable {
  public var server: ServerID
  /// The line of the start.
  public var position: SourcePosition
  /// The last term shown before it, and the first one shown by it or behind it.
  public var from: Term
  public var to: Term
  /// Whether no server is shown to have gone on, so that it may be a new cluster under the old names.
  public var mayBeNewCluster = false
  /// Whether the start tells what it recovered, and that is less than a crash before one write would leave.
  var suggestsLostDisk = false
}

@available(*, deprecated, renamed: "TermRegression")
public typealias Setback = TermRegression
