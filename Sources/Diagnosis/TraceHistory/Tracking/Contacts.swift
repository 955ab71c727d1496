package import TraceCore

/// The messages that a server's own lines show, by peer.
package struct Contacts {
  package var sent: [ServerID: Repetition] = [:]
  package var received: [ServerID: Repetition] = [:]
  /// The received messages that are replies, which prove that the peer received the request.
  package var answered: [ServerID: Repetition] = [:]
}

extension [ServerID: Repetition] {
  mutating func add(_ stamp: Stamp, for server: ServerID) {
    self[server, default: Repetition(stamp)].add(stamp)
  }
}
