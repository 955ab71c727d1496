package import TraceEvents

/// One side of a comparison: the steps of each of its servers, kept in memory.
///
/// An event takes about 100 bytes, and each new entry of a listed log about 40. Events beyond `wordMaximum` words are counted and reported, but not compared.
package struct ComparedTrace {
  /// The most words of eight bytes that one side keeps: half a gigabyte, some five million events.
  package static let wordMaximum = 1 << 26

  package let symbols: TraceSymbols
  /// The number of events read, and how many of them exceeded the memory limit.
  package private(set) var eventCount = 0
  package private(set) var eventsWithoutRoom = 0
  /// Whether a line records an action.
  private var recordsActions = false
  /// The kinds of its actions whose results a state can show.
  private var actions: Set<EventName> = []
  var histories: [ServerHistory] = []
  private(set) var payloads = PayloadSample()
  /// The index in `histories`, keyed by the group (high 32 bits) and the server.
  private var numbers: [UInt64: Int] = [:]
  private var taker = FieldTaker()
  private var wordCount = 0
  private let wordMaximum: Int

  package init(symbols: TraceSymbols, wordMaximum: Int = Self.wordMaximum) {
    self.symbols = symbols
    self.wordMaximum = wordMaximum
  }

  /// Takes the line of the next step with the dialect of its source, which decides whether a state may have changed between two lines.
  package mutating func append(_ event: TraceEvent, dialect: SourceDialect) {
    eventCount += 1
    if !event.name.belongsToStates { recordsActions = true }
    if event.name.resultField != nil { actions.insert(event.name) }
    let number = history(of: event.server, in: event.group)
    guard wordCount < wordMaximum else {
      histories[number].cut()
      eventsWithoutRoom += 1
      return
    }
    histories[number].dialect = dialect
    let before = histories[number].wordCount
    let entryCount = histories[number].logs.entries.count
    histories[number].append(event, taker: &taker)
    wordCount += histories[number].wordCount - before
    payloads.note(event.kind)
    for entry in histories[number].logs.entries[entryCount...] { payloads.note(entry) }
  }

  /// Whether it has only states, and these show results of the other trace's actions.
  package func statesResults(of other: ComparedTrace) -> Bool {
    let results = other.changedFields(ignoring: [])
    return !recordsActions && histories.contains { $0.statedFields.intersection(results) != [] }
  }

  /// The fields of a state that its actions change.
  func changedFields(ignoring ignored: Set<EventName>) -> FieldSet {
    actions.subtracting(ignored).compactMap(\.resultField).reduce(into: []) { $0.insert($1) }
  }

  private mutating func history(of server: ServerID, in group: GroupID) -> Int {
    let key = UInt64(group.rawValue) << 32 | UInt64(server.rawValue)
    if let number = numbers[key] { return number }
    numbers[key] = histories.count
    histories.append(ServerHistory(group: group, server: server))
    return histories.count - 1
  }
}

/// A sample of a trace's payloads, to decide whether two traces have the same workload.
struct PayloadSample {
  private static let maximum = 4096
  /// The digest of no bytes, which the first entry of any leader may have.
  private static let empty = PayloadHash(of: [UInt8]().span)

  private(set) var hashes: Set<UInt64> = []

  mutating func note(_ kind: EventKind) {
    switch kind {
    case .entriesAppended(let batch): for entry in batch.entries { note(entry) }
    case .applied(let entry): note(entry)
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved,
      .messageSent, .messageReceived, .messageDropped, .messageDuplicated, .logTruncated, .persisted,
      .committed, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse,
      .clientCalled, .clientReturned, .leaseHeld, .reported, .observed:
      break
    }
  }

  mutating func note(_ entry: LogEntry) {
    guard hashes.count < Self.maximum else { return }
    if let payload = entry.payload.value, payload != Self.empty { hashes.insert(payload.rawValue) }
  }

  /// Whether at least half of the payloads of the side that shows fewer are shown by the other side too.
  ///
  /// The threshold keeps entries that are equal in every run, such as membership changes, from making two runs comparable.
  func isShared(with other: PayloadSample) -> Bool {
    let fewer = min(hashes.count, other.hashes.count)
    return fewer > 0 && hashes.intersection(other.hashes).count * 2 >= fewer
  }
}
