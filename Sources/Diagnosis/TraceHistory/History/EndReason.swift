extension ClusterHistory {
  /// Why a leadership ended.
  public struct EndReason: Hashable, Sendable {
    public let rawValue: String

    /// Its process ended without a shutdown message.
    public static let killed = EndReason(rawValue: "killed")
    public static let fatalError = EndReason(rawValue: "fatalError")
    public static let shutdown = EndReason(rawValue: "shutdown")
    /// Dissertation §3.10.
    public static let transfer = EndReason(rawValue: "transfer")
    public static let removed = EndReason(rawValue: "removed")
    /// Its own log shows a stall that was long enough to cause an election.
    public static let stalled = EndReason(rawValue: "stalled")
    /// Its followers stopped hearing from it, and its own log shows no cause from before it was replaced.
    public static let silent = EndReason(rawValue: "silent")
    /// A majority stopped responding (dissertation §6.2).
    public static let quorumLost = EndReason(rawValue: "quorumLost")
    /// It was working when another server's higher term reached it (dissertation §4.2.3).
    public static let higherTerm = EndReason(rawValue: "higherTerm")
    public static let steppedDown = EndReason(rawValue: "steppedDown")
    public static let unknown = EndReason(rawValue: "unknown")

    /// Whether an operator asked for it.
    public var isPlanned: Bool { self == .transfer || self == .shutdown || self == .removed }
  }
}

package typealias EndReason = ClusterHistory.EndReason
