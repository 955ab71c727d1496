import TraceEvents

/// The messages in flight in one state of a specification, with the number of copies of each.
///
/// Specifications keep them as a set, a bag (a function from messages to counts), a list, or as queues by source and
/// destination.
struct SpecNetwork {
  struct Packet {
    /// Nil if the message is not a known Raft message.
    var message: Message?
    var named: BehaviorState.NamedMessage?
    var isAddressedToItself: Bool
    var count: Int
  }

  /// The most messages that a bag may count besides the first copy of each, because every copy becomes an event.
  static let copyMaximum = 100_000

  /// The messages, keyed by their canonical bytes and the servers of their queue.
  private(set) var packets: [[UInt8]: Packet] = [:]
  /// The keys in the order in which the state has them.
  private(set) var order: [[UInt8]] = []
  /// Whether a message that is sent twice may look as if it was sent once.
  private(set) var hidesRepetitions = false
  /// Whether everything in flight was understood.
  private(set) var isUnderstood = true
  /// Whether an acknowledgement gives the follower's last index instead of a match index.
  private(set) var showsLastIndexAsMatch = false
  /// Whether a server sends messages to itself.
  private(set) var asksItself = false
  /// Whether the fields of messages are named as in raft.tla and the specifications derived from it.
  private(set) var hasFieldsOfRaftTLA = false
  /// The number of duplicates in bags, which `copyMaximum` limits.
  private var copies = 0

  init() {}

  init(_ value: SpecValue, _ reading: SpecReading) throws(StateError) {
    collect(value, from: [], reading)
    guard copies <= Self.copyMaximum else {
      throw StateError(
        found: "a bag with more than \(Self.copyMaximum) duplicate messages",
        expected: "a function from each message to the number of its copies in flight")
    }
  }

  func count(_ key: [UInt8]) -> Int { packets[key]?.count ?? 0 }

  /// The messages of a term that are in flight to a server, in the order of the state.
  func messages(to server: ServerID, in term: Observed<Term>) -> [Message] {
    order.compactMap { key in
      guard let packet = packets[key], packet.count > 0, packet.message?.destination == .known(server) else {
        return nil
      }
      return packet.message?.term == term ? packet.message : nil
    }
  }

  /// The messages of other types than Raft's of which another network has fewer copies, each once.
  func namedMessages(beyond other: SpecNetwork) -> [BehaviorState.NamedMessage] {
    order.compactMap { key in count(key) > other.count(key) ? packets[key]?.named : nil }
  }

  /// Adds the messages in a value, which is a message or a nested collection of messages.
  ///
  /// `path` holds the servers by which the enclosing collections are indexed, at most two.
  private mutating func collect(_ value: SpecValue, from path: [ServerID], _ reading: SpecReading) {
    if let draft = SpecMessage(value, path, reading) {
      add(draft, value, path, 1)
      return
    }
    if let elements = value.elements, !elements.isEmpty, !isByServer(value, path, reading) {
      for element in elements {
        // A set, or a collection that is not a queue between servers, may keep only one of two equal messages. A
        // sequence number makes them differ.
        if path.isEmpty, element["seq"] == nil { hidesRepetitions = true }
        if case .set = value, element["seq"] == nil { hidesRepetitions = true }
        collect(element, from: path, reading)
      }
      return
    }
    for pair in value.pairs ?? [] { collect(pair, from: path, reading) }
    if value.pairs == nil, value.elements == nil { isUnderstood = false }
  }

  /// Adds one pair of a function, whose key is a server, a pair of servers, or a message of a bag.
  private mutating func collect(_ pair: SpecValue.Pair, from path: [ServerID], _ reading: SpecReading) {
    if let server = reading.serverID(pair.key), path.count < 2 {
      return collect(pair.value, from: path + [server], reading)
    }
    if let ends = pair.key.elements, ends.count == 2, path.isEmpty, let first = reading.serverID(ends[0]),
      let second = reading.serverID(ends[1])
    {
      return collect(pair.value, from: [first, second], reading)
    }
    // The empty queue of a client hides nothing.
    if pair.value.elements == [] { return }
    guard let count = pair.value.integer, let draft = SpecMessage(pair.key, path, reading) else {
      isUnderstood = false
      return
    }
    // The cap prevents overflow, and is high enough for `init` to see that the limit was exceeded.
    let bounded = min(Int(clamping: max(count, 0)), 2 * Self.copyMaximum)
    copies += max(bounded - 1, 0)
    add(draft, pair.key, path, bounded)
  }

  /// Whether a sequence is a function from servers that are numbered from 1.
  private func isByServer(_ value: SpecValue, _ path: [ServerID], _ reading: SpecReading) -> Bool {
    guard case .sequence(let values) = value, path.count < 2, values.count == reading.layout.servers.count,
      reading.layout.servers == (1...values.count).map(String.init)
    else { return false }
    return values.allSatisfy {
      $0.elements != nil || $0.pairs != nil && SpecMessage($0, path, reading) == nil
    }
  }

  private mutating func add(_ draft: SpecMessage, _ value: SpecValue, _ path: [ServerID], _ count: Int) {
    if !draft.isKnown { isUnderstood = false }
    if draft.showsLastIndexAsMatch { showsLastIndexAsMatch = true }
    if draft.hasFieldsOfRaftTLA { hasFieldsOfRaftTLA = true }
    var key = value.canonical
    for server in path { key += [UInt8(ascii: "@")] + String(server.rawValue).utf8 }
    if packets[key] == nil {
      order.append(key)
      let isToItself = draft.message.map { .known($0.source) == $0.destination } ?? false
      if isToItself { asksItself = true }
      packets[key] = Packet(
        message: draft.message, named: draft.named, isAddressedToItself: isToItself, count: 0)
    }
    packets[key]?.count += count
  }
}
