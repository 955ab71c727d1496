package import TraceEvents

/// The messages that a server's own lines show, by peer.
package struct Contacts {
  package var sent: [ServerID: Repetition] = [:]
  package var received: [ServerID: Repetition] = [:]
  /// The received messages that are replies, which prove that the peer received the request.
  package var answered: [ServerID: Repetition] = [:]

  /// Adds the messages of a later file of a server, except those to and from itself.
  mutating func add(_ later: Contacts, of server: ServerID, _ canonical: (ServerID) -> ServerID) {
    func add(_ table: [ServerID: Repetition], to total: inout [ServerID: Repetition]) {
      for (id, lines) in table.sorted(by: { $0.key < $1.key }) where canonical(id) != server {
        total[canonical(id), default: Repetition(lines.first)].count += lines.count
        total[canonical(id)]?.last = lines.last
      }
    }
    add(later.sent, to: &sent)
    add(later.received, to: &received)
    add(later.answered, to: &answered)
  }
}

extension [ServerID: Repetition] {
  mutating func add(_ stamp: Stamp, for server: ServerID) {
    self[server, default: Repetition(stamp)].add(stamp)
  }
}
