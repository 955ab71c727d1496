import TraceEvents

/// Determines the causal order of the servers' divergences.
///
/// Only messages prove an order across servers; clocks and line order do not. If y has received k copies of a message from x by
/// its own divergence, and x sent fewer than k before x diverged, then x diverged before y. This holds on either side.
///
/// Unordered divergences are treated as independent. Those where both sides have an event come before those where a side merely
/// ends, because a trace can end anywhere. Ties are broken by term, index and server.
struct DivergenceOrder {
  /// One diverging server: its history and the number of its first event that differs, on one side.
  struct Place {
    let history: ServerHistory
    let event: Int
  }

  let places: [Place]
  let translation: SideTranslation

  /// For each place, whether the divergence of another one is known to precede it.
  var caused: [Bool] {
    guard places.count > 1 else { return places.map { _ in false } }
    let late = lateCopies
    return places.enumerated().map { y, place in
      let got = copies(of: .messageReceived, place.history, 0..<min(place.event + 1, place.history.count))
      // A message that was duplicated on the way may be received more often than it was sent at all, which proves nothing.
      return got.contains { message, count in
        late[place.history.group]?[message]?.contains { $0.sender != y && $0.copies.contains(count) } ?? false
      }
    }
  }

  /// By group and message digest, the ordinals of the copies that a server sent at or after its divergence.
  private var lateCopies: [GroupID: [UInt64: [(sender: Int, copies: ClosedRange<Int>)]]] {
    var result: [GroupID: [UInt64: [(sender: Int, copies: ClosedRange<Int>)]]] = [:]
    for (x, place) in places.enumerated() {
      let split = min(place.event, place.history.count)
      let early = copies(of: .messageSent, place.history, 0..<split)
      for (message, count) in copies(of: .messageSent, place.history, split..<place.history.count) {
        let before = early[message, default: 0]
        result[place.history.group, default: [:]][message, default: []].append(
          (x, before + 1...before + count))
      }
    }
    return result
  }

  /// How often each message is sent, or received, by its digest.
  private func copies(of name: EventName, _ history: ServerHistory, _ events: Range<Int>) -> [UInt64: Int] {
    var result: [UInt64: Int] = [:]
    for number in events where history.shape(number).name == name {
      result[digest(history, number), default: 0] += 1
    }
    return result
  }

  /// A digest of what a message says, the same for sender and receiver.
  private func digest(_ history: ServerHistory, _ number: Int) -> UInt64 {
    let record = history.record(number)
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    func add(_ word: UInt64) { hash = (hash ^ word &* 0x9e37_79b9_7f4a_7c15) &* 0x100_0000_01b3 }
    // The low byte is the message type; the high byte, sent or received, must not count.
    add(UInt64(record.shape & 0xff))
    var rest = record.mask.subtracting(.observation).subtracting(.volatile).subtracting(.never).bits
    add(rest)
    while rest != 0 {
      let bit = rest & (~rest &+ 1)
      add(translation.translated(history.words[record.place(of: bit)], bit))
      rest &= rest - 1
    }
    let end = record.entries + record.entryCount * EventRecord.entryLength
    for place in record.entries..<end { add(history.words[place]) }
    return hash
  }
}
