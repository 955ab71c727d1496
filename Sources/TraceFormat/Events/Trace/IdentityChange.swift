/// Something that a reader learned about servers or files, which affects a verdict but is not an event.
package enum IdentityChange {
  /// Two names denote one server; the second is its canonical name from now on.
  case sameServer(ServerID, as: ServerID)
  /// Other servers know the server by this address or name.
  case alias(ServerID, String)
  /// Two servers used the same name, so their lines cannot be attributed.
  case ambiguous(ServerID, with: ServerID)
  /// The server logs the ID of the cluster that has this group, in lines that would otherwise have the group `of`.
  case cluster(ServerID, GroupID, of: GroupID)
  /// The file lists its newest line first.
  case reversed(FileID)
  /// The file does not prove the order of some of a server's events.
  case unordered(UnorderedEvents, in: FileID)
}

/// The events of a file whose order is a guess.
package enum UnorderedEvents: Sendable {
  /// Those of one server with the same timestamp, in a log that a search returned.
  case ties
  /// Any two, in a trace whose entries were put in order by a collector's timestamps.
  case all
}
