import TraceEvents

/// All events of one server in one trace, in the order of its lines, in about a hundred bytes each.
///
/// Wall times and vector clocks are not kept: nothing is compared by them. Listed logs and volatile states are kept
/// beside the events, once for each change.
struct ServerHistory {
  let group: GroupID
  let server: ServerID
  /// The encoded events, one after another; see `EventRecord`.
  private(set) var words: [UInt64] = []
  private(set) var logs = StoredLogs()
  private(set) var volatileStates: [VolatileState] = []
  private var volatileSize = 0
  /// The fields that the entries of its events show.
  private(set) var entryFields: FieldSet = []
  /// The fields that its states show.
  private(set) var statedFields: FieldSet = []
  /// The highest term that a line states, votes in or stores.
  private(set) var highestTerm = Term.zero
  /// The dialect of the latest event.
  var dialect = SourceDialect()
  /// The declarations of steps that are always logged, by the number of the event; they are not compared.
  private var declarations: [Int: LoggedSteps] = [:]
  /// The index in `words` at which each event begins.
  private var starts: [Int] = []
  /// Whether later events were dropped because of the memory limit.
  private(set) var isCut = false

  init(group: GroupID, server: ServerID) {
    self.group = group
    self.server = server
  }

  var count: Int { starts.count }

  /// The memory in use, in words.
  var wordCount: Int { words.count + (logs.size + volatileSize) / MemoryLayout<UInt64>.stride }

  mutating func cut() { isCut = true }

  /// A copy under another identity of the server.
  func renamed(_ server: ServerID) -> ServerHistory {
    joined((0..<count).lazy.map(declaringEvent), as: server, isCut: isCut)
  }

  /// Merges the histories of a server that had two names, in line order.
  func joined(with other: ServerHistory) -> ServerHistory {
    // The events are decoded one at a time, because each has its own copy of its log.
    let positions = (0..<count).map(position) + (0..<other.count).map(other.position)
    let order = positions.indices.sorted { positions[$0] < positions[$1] }
    let all = order.lazy.map { $0 < count ? declaringEvent($0) : other.declaringEvent($0 - count) }
    return joined(all, as: server, isCut: isCut || other.isCut)
  }

  /// An event with the steps that it declares to be always logged.
  func declaringEvent(_ number: Int) -> TraceEvent {
    var event = event(number)
    event.alwaysLogs = declarations[number] ?? []
    return event
  }

  private func joined(_ events: some Sequence<TraceEvent>, as server: ServerID, isCut: Bool) -> ServerHistory
  {
    var result = ServerHistory(group: group, server: server)
    var taker = FieldTaker()
    for event in events { result.append(event, taker: &taker) }
    result.isCut = isCut
    result.dialect = dialect
    return result
  }

  mutating func append(_ event: TraceEvent, taker: inout FieldTaker) {
    guard !isCut else { return }
    taker.reset()
    var observation = event.observation
    var kind = event.kind
    observation.code(with: &taker)
    kind.code(with: &taker)
    if let log = event.observedLog { keep(log, &taker) }
    if let state = event.volatileState { keep(state, &taker) }
    if event.position.state > 0 { taker.take(UInt64(event.position.state), as: .state) }
    if !event.alwaysLogs.isEmpty { declarations[count] = event.alwaysLogs }
    if event.name == .observed { statedFields = statedFields.union(taker.mask) }
    highestTerm = max(highestTerm, event.highestTerm ?? .zero)
    starts.append(words.count)
    let before: UInt64 = observation.moment == .before ? 1 : 0
    words.append(
      UInt64(EventShape(kind).code) | before << 16 | UInt64(UInt32(taker.entries.count)) << 32)
    words.append(taker.mask.bits)
    words.append(UInt64(event.position.file.rawValue) << 32 | UInt64(event.position.line))
    var rest = taker.mask.bits
    while rest != 0 {
      words.append(taker.words[rest.trailingZeroBitCount])
      rest &= rest - 1
    }
    for entry in taker.entries { append(entry) }
  }

  private mutating func keep(_ log: ObservedLog, _ taker: inout FieldTaker) {
    let oldCount = logs.entries.count
    taker.take(logs.add(log), as: .log)
    for place in oldCount..<logs.entries.count { noteFields(of: logs.entries[place]) }
  }

  private mutating func keep(_ state: VolatileState, _ taker: inout FieldTaker) {
    if state != volatileStates.last {
      volatileStates.append(state)
      volatileSize += MemoryLayout<VolatileState>.stride
      volatileSize += state.progress.count * MemoryLayout<FollowerProgress>.stride
      volatileSize += (state.votesGranted.value ?? []).count * MemoryLayout<ServerID>.stride
    }
    let number = volatileStates.count - 1
    if state.progress.contains(where: \.nextIndex.isKnown) { taker.take(number, as: .nextIndex) }
    if state.progress.contains(where: \.matchIndex.isKnown) { taker.take(number, as: .followersMatchIndex) }
    if state.votesGranted.isKnown { taker.take(number, as: .votesGranted) }
    if case .known(let target) = state.transferTarget { taker.take(target, as: .transferTarget) }
  }

  private mutating func noteFields(of entry: LogEntry) {
    if entry.term.isKnown { entryFields.insert(.entryTerm) }
    if entry.payload.isKnown { entryFields.insert(.payload) }
  }

  private mutating func append(_ entry: LogEntry) {
    noteFields(of: entry)
    words.append((entry.term.isKnown ? 1 : 0) | (entry.payload.isKnown ? 2 : 0))
    words.append(entry.index.rawValue)
    words.append(entry.term.value?.rawValue ?? 0)
    words.append(entry.payload.value?.rawValue ?? 0)
  }

  @inline(__always)
  func record(_ number: Int) -> EventRecord {
    let start = starts[number]
    let head = words[start]
    return EventRecord(
      shape: UInt16(truncatingIfNeeded: head), isBefore: head >> 16 & 1 != 0,
      mask: FieldSet(bits: words[start + 1]), values: start + EventRecord.headLength,
      entryCount: Int(head >> 32))
  }

  func shape(_ number: Int) -> EventShape {
    EventShape(code: UInt16(truncatingIfNeeded: words[starts[number]]))
  }

  func position(_ number: Int) -> SourcePosition {
    let place = words[starts[number] + 2]
    let state = UInt32(record(number).value(of: .state, in: words) ?? 0)
    return SourcePosition(
      file: FileID(UInt32(place >> 32)), line: UInt32(truncatingIfNeeded: place), state: state)
  }

  /// The decoded event, without its timestamps and display name.
  func event(_ number: Int) -> TraceEvent {
    let record = record(number)
    var giver = FieldGiver(record: record, words: words)
    var kind = EventShape(code: record.shape).blankKind
    kind.code(with: &giver)
    var observation = Observation()
    observation.code(with: &giver)
    observation.moment = record.isBefore ? .before : .after
    var event = TraceEvent(
      group: group, server: server, position: position(number), kind: kind, observation: observation)
    if let log = record.value(of: .log, in: words) { event.observedLog = logs[Int(log)] }
    if let state = volatileState(of: record) { event.volatileState = state }
    return event
  }

  private func volatileState(of record: EventRecord) -> VolatileState? {
    let shown = record.mask.intersection(.volatile)
    guard shown != [] else { return nil }
    if let field = shown.intersection(.stored).fields.first {
      return volatileStates[Int(words[record.place(of: field.bit)])]
    }
    let target = record.value(of: .transferTarget, in: words).map { ServerID?(word: $0) }
    return VolatileState(transferTarget: Observed(target))
  }
}

extension TraceEvent {
  fileprivate var highestTerm: Term? {
    if let term = observation.currentTerm.value { return term }
    return switch kind {
    case .voteDecided(let vote): vote.term.value
    case .entriesAppended(let batch): batch.entries.last?.term.value
    default: nil
    }
  }
}
