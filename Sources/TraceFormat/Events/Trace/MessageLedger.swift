/// Matches each received message with its `Sending`, the caller's record of where it was sent.
///
/// Traces give messages no identifiers, so they are matched by content. Of several equal ones, the first sent is the first received.
package struct MessageLedger<Sending> {
  private struct Key: MixedKey {
    var group: GroupID
    var message: Message

    var mixed: UInt64 { message.mixed ^ UInt64(group.rawValue) }
  }

  /// The minimum number of recent sendings that are remembered; nil remembers all.
  private let capacity: Int?
  /// The sendings that were not received yet, oldest first, each with its sequence number.
  private var waiting: [Key: [(number: Int, sending: Sending)]] = [:]
  /// The keys of the most recent sendings, in order, if the capacity is limited.
  private var recent: [Key] = []
  private var sendingCount = 0

  package init(capacity: Int? = nil) { self.capacity = capacity }

  package mutating func send(_ message: Message, in group: GroupID = GroupID(0), _ sending: Sending) {
    let key = Key(group: group, message: message)
    waiting[key, default: []].append((sendingCount, sending))
    sendingCount += 1
    guard let capacity else { return }
    recent.append(key)
    if recent.count == 2 * capacity { forgetOldest(capacity) }
  }

  /// The network delivers one more copy of a message that was sent.
  package mutating func duplicate(_ message: Message, in group: GroupID) {
    if let sending = waiting[Key(group: group, message: message)]?.first?.sending {
      send(message, in: group, sending)
    }
  }

  /// The latest sending of exactly this message that was not received.
  package func latestSending(of message: Message, in group: GroupID = GroupID(0)) -> Sending? {
    waiting[Key(group: group, message: message)]?.last?.sending
  }

  package func isWaiting(_ message: Message, in group: GroupID = GroupID(0)) -> Bool {
    waiting[Key(group: group, message: message)] != nil
  }

  /// Removes and returns the earliest sending of exactly this message.
  @discardableResult
  package mutating func receive(_ message: Message, in group: GroupID = GroupID(0)) -> Sending? {
    removeFirst(Key(group: group, message: message))
  }

  private mutating func forgetOldest(_ count: Int) {
    let first = sendingCount - recent.count
    for (offset, key) in recent[..<count].enumerated() where waiting[key]?.first?.number == first + offset {
      removeFirst(key)
    }
    recent.removeFirst(count)
  }

  @discardableResult
  private mutating func removeFirst(_ key: Key) -> Sending? {
    let sending = waiting[key]?.removeFirst().sending
    if waiting[key]?.isEmpty == true { waiting[key] = nil }
    return sending
  }
}
