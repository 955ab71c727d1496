/// The server and the group that a line of a log belongs to.
package struct LineOwner: MixedKey {
  package let server: ServerID
  package let group: GroupID

  package init(server: ServerID, group: GroupID) {
    self.server = server
    self.group = group
  }

  package var mixed: UInt64 { UInt64(high: group.rawValue, low: server.rawValue) }
}
