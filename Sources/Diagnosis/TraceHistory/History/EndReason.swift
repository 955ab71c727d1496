extension ClusterHistory {
  /// Why a leadership ended.
  public struct EndReason: Hashable, Sendable {
    public let rawValue: String
    /// What the leader did, to follow its name.
    package let phrase: String

    /// Its process ended without a shutdown message.
    public static let killed = EndReason("killed", "crashed or was killed")
    public static let fatalError = EndReason("fatalError", "panicked")
    public static let shutdown = EndReason("shutdown", "shut down")
    /// Dissertation §3.10.
    public static let transfer = EndReason("transfer", "transferred leadership")
    public static let removed = EndReason("removed", "was removed from the cluster")
    /// Its own log shows a stall that was long enough to cause an election.
    public static let stalled = EndReason("stalled", "stalled")
    /// Its followers stopped hearing from it, and its own log shows no cause from before it was replaced.
    public static let silent = EndReason("silent", "fell silent")
    /// A majority stopped responding (dissertation §6.2).
    public static let quorumLost = EndReason("quorumLost", "lost its quorum")
    /// It was working when another server's higher term reached it (dissertation §4.2.3).
    public static let higherTerm = EndReason("higherTerm", "stepped down for a higher term")
    public static let steppedDown = EndReason("steppedDown", "stepped down")
    public static let unknown = EndReason("unknown", "lost leadership")

    private init(_ rawValue: String, _ phrase: String) { (self.rawValue, self.phrase) = (rawValue, phrase) }

    /// Whether an operator asked for it.
    public var isPlanned: Bool { self == .transfer || self == .shutdown || self == .removed }

    public static func == (a: Self, b: Self) -> Bool { a.rawValue == b.rawValue }

    public func hash(into hasher: inout Hasher) { hasher.combine(rawValue) }
  }
}

package typealias EndReason = ClusterHistory.EndReason
