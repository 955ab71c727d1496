/// Something that a reader learned about servers or files, which affects a verdict but is not an event.
package enum IdentityChange {
  /// Two names denote one server; the second is its canonical name from now on.
  case sameServer(ServerID, as: ServerID)
  /// Other servers know the server by this address or name.
  case alias(ServerID, String)
  /// Two servers used the same name, so their lines cannot be attributed.
  case ambiguous(ServerID, with: ServerID)
  /// The file lists its newest line first.
  case reversed(FileID)
  /// The events come from server logs, and the lifetimes of a cluster depend on that.
  case serverLogs
}
