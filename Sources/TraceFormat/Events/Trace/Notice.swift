/// An ordinary event of a process or its group, which a server logs although it is no step of Raft.
package enum Notice: UInt8, Hashable, CaseIterable, Sendable, BitwiseCopyable {
  /// The peer joined the membership that the server knows; the line does not show the others.
  case memberAdded
  /// The peer, or the server itself if none is named, left the membership.
  case memberRemoved
  /// The server treats the peer as the leader of its term, without proof.
  case leaderAssumed
  /// The process was asked to stop, but still takes part for a while.
  case stopRequested
  /// The server logs its configured election timeout, with which other durations are compared.
  case electionTimeout
  /// The server deleted its replica of the group; a later group of the same name may be a different one.
  case groupDeleted
}
