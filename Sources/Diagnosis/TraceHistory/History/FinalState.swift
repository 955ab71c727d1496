package import TraceEvents

extension ClusterHistory {
  /// The condition of the group when the logs end; that of each server is in `Server.state`.
  package struct FinalState: Hashable, Sendable {
    /// The leader in office, if the logs show one.
    package var leader: Leadership.Reference?
    /// Nil if the logs do not show whether there is a leader.
    package var hasLeader: Bool?
    /// The voters; nil if the logs show no configuration.
    package var voters: [ServerID]?
    /// How many more voters may fail without a loss of the quorum; negative if it is lost, and nil if a voter's state is unknown.
    package var toleratedFailures: Int?
    /// Whether an alarm is raised under which the group accepts no writes.
    package var refusesWrites = false
    /// The servers whose last lines ask for votes.
    package var candidates: [ServerID] = []
    /// Whether a client can write; nil if the logs do not show it.
    package var acceptsWrites: Bool?
    /// Whether every server that has a log was shut down, as at the end of a test.
    package var hasShutDown = false
    /// The values that are only probable.
    package var guesses: Guesses = []

    package struct Guesses: OptionSet, Hashable, Sendable {
      package let rawValue: UInt8

      package init(rawValue: UInt8) { self.rawValue = rawValue }

      /// `leader` and `hasLeader`.
      package static let leader = Guesses(rawValue: 1)
      package static let voters = Guesses(rawValue: 2)
      package static let toleratedFailures = Guesses(rawValue: 4)
      package static let writes = Guesses(rawValue: 8)
    }
  }
}
