public import TraceCore

extension ClusterHistory {
  /// The condition of the group when the logs end; that of each server is in `Server.state`.
  public struct FinalState: Hashable, Sendable {
    /// The leader in office, if the logs show one.
    public package(set) var leader: Leadership.Reference?
    /// Nil if the logs do not show whether there is a leader.
    public package(set) var hasLeader: Bool?
    /// The voters; nil if the logs show no configuration.
    public package(set) var voters: [ServerID]?
    /// How many more voters may fail without a loss of the quorum; negative if it is lost, and nil if a voter's state is unknown.
    public package(set) var toleratedFailures: Int?
    /// Whether an alarm is raised under which the group accepts no writes.
    public package(set) var refusesWrites = false
    /// The servers whose last lines ask for votes.
    public package(set) var candidates: [ServerID] = []
    /// Whether a client can write; nil if the logs do not show it.
    package var acceptsWrites: Bool?
    /// Whether every server that has a log was shut down, as at the end of a test.
    package var hasShutDown = false
    /// The values that are only probable.
    public package(set) var guesses: Guesses = []

    public struct Guesses: OptionSet, Hashable, Sendable {
      public let rawValue: UInt8

      public init(rawValue: UInt8) { self.rawValue = rawValue }

      /// `leader` and `hasLeader`.
      public static let leader = Guesses(rawValue: 1)
      public static let voters = Guesses(rawValue: 2)
      public static let toleratedFailures = Guesses(rawValue: 4)
      public static let writes = Guesses(rawValue: 8)
    }
  }
}
