import TraceEvents

/// The messages that a server's own lines show, by peer.
package struct Contacts {
  package var sent = LinesByPeer()
  package var received = LinesByPeer()
  /// The received messages that are replies, which prove that the peer received the request.
  package var answered = LinesByPeer()

  /// Adds the messages of a later file of a server, except those to and from itself.
  mutating func add(_ later: Contacts, of server: ServerID, _ canonical: (ServerID) -> ServerID) {
    func add(_ table: LinesByPeer, to total: inout LinesByPeer) {
      for (peer, lines) in table where canonical(peer) != server { total.add(lines, for: canonical(peer)) }
    }
    add(later.sent, to: &sent)
    add(later.received, to: &received)
    add(later.answered, to: &answered)
  }
}
