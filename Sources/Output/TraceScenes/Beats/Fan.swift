package import TraceFormat

/// One message, or its broadcast, with what became of it at each receiver.
package struct Fan: Sendable {
  package enum Fate: Sendable {
    case arrived
    case refused
    /// A recorded cut, crash or drop has stopped it.
    case lost
  }

  package struct End: Sendable {
    package let receiver: ServerID
    package let fate: Fate
  }

  package let sender: ServerID
  package var label: String
  package var ends: [End]
  package var isResponse = false
  /// Whether only its receivers' states show it.
  package var isInferred = false

  package func receivers(with fate: Fate) -> [ServerID] { ends.filter { $0.fate == fate }.map(\.receiver) }
}

/// The voters that support an election or hold an entry.
package struct Tally: Sendable {
  /// The candidate or the leader.
  package let server: ServerID
  package let supporters: [ServerID]
  package let isQuorum: Bool
  /// Such as "3 of 5 votes".
  package var label: String
  /// The term of the election; nil for the copies of an entry.
  package let term: Term?
}

extension [Fan] {
  /// Adds a fan, or joins it with one that has the same sender and label.
  mutating func add(_ fan: Fan) {
    guard let place = firstIndex(where: { $0.sender == fan.sender && $0.label == fan.label }) else {
      return append(fan)
    }
    let known = self[place].ends.map(\.receiver)
    self[place].ends += fan.ends.filter { !known.contains($0.receiver) }
  }
}
