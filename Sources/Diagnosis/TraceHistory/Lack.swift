package import TraceEvents

/// Missing evidence that would have made an answer more certain.
package enum Lack: Hashable, Sendable {
  case logOf(ServerID)
  case times
  case messages
  case commits
  /// Which of a leader's commits was the first.
  case firstCommits
  case votes
  case logEnds
  case terms
  case memberships
  /// Which servers had a vote in a leader's term.
  case voters
  case appends
  /// Followers' acknowledgements of entries.
  case answers
  /// How far apart the clocks of two servers are.
  case offset(ServerID, ServerID)
  /// Messages without entries that a leader sends.
  case heartbeats
  /// Reports of slow hosts or lost peers.
  case slowness
  /// Reports of slow or failed disk writes.
  case disks
  /// Reports of panics.
  case panics
  /// Reports of clock skew, and messages that bound it.
  case clocks
  /// Log truncations.
  case cuts
  /// Lines that show lastApplied and the commit index.
  case applies
  /// Reports about reads and proposals.
  case requests
  case leaders
  /// Lines that state a timeout, or whose timestamps allow measuring one.
  case timers
}
