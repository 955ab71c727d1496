package import TraceCore

/// A number of similar lines, with the first and the last of them.
package struct Contact {
  package var count = 0
  @Compact package var first: Stamp
  @Compact package var last: Stamp

  init(_ stamp: Stamp) {
    first = stamp
    last = stamp
  }

  fileprivate mutating func add(_ stamp: Stamp) {
    count += 1
    last = stamp
  }
}

/// The messages that a server's own lines show, by peer.
package struct Contacts {
  package var sent: [ServerID: Contact] = [:]
  package var received: [ServerID: Contact] = [:]
  /// The received messages that are replies, which prove that the peer received the request.
  package var answered: [ServerID: Contact] = [:]

  mutating func send(to server: ServerID, _ stamp: Stamp) { Self.note(&sent, server, stamp) }
  mutating func receive(from server: ServerID, _ stamp: Stamp) { Self.note(&received, server, stamp) }

  mutating func takeAnswer(of server: ServerID, _ stamp: Stamp) { Self.note(&answered, server, stamp) }

  private static func note(_ contacts: inout [ServerID: Contact], _ server: ServerID, _ stamp: Stamp) {
    contacts[server, default: Contact(stamp)].add(stamp)
  }
}
