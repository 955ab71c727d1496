import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceComparison
@testable import RaftTraceChecker

@Suite("Events in few words")
struct ServerHistoryTests {
  /// The stored properties that are not compared on purpose, because they describe the recording or only serve reports.
  private static let ignored: Set = [
    "TraceEvent.position", "TraceEvent.time", "TraceEvent.alwaysLogs", "TraceEvent.summarizes",
    "TraceEvent.skippedSteps", "TraceEvent.rpcNumber", "TraceEvent.scope", "Extras.clock",
    "ClientOperation.shownValue",
  ]

  /// The properties of the values that a history keeps whole, each of which `EventAgreement` compares by name.
  private static let storedWhole: Set = [
    "ObservedLog.base", "ObservedLog.entries", "ObservedLog.earlierRuns", "VolatileState.progress",
    "VolatileState.transferTarget", "VolatileState.votesGranted", "FollowerProgress.follower",
    "FollowerProgress.nextIndex", "FollowerProgress.matchIndex",
  ]

  /// Random events of one kind, with the properties that the generator leaves out.
  private static func events(_ name: EventName, count: Int) -> [TraceEvent] {
    var generator = EventGenerator(seed: 7, symbols: TraceSymbols())
    return (0..<UInt64(count)).map { number in
      var event = generator.event(name)
      event.time = .unknown
      event.clock = .unknown
      if name == .serverNamed { event.kind = .serverNamed(NameID(0)) }
      if case .clientCalled(var operation) = event.kind {
        operation.expected = operation.value
        operation.isAppend = !operation.action.isKnown && number.isMultiple(of: 2)
        operation.readMethod = .known(number.isMultiple(of: 2) ? .lease : .readIndex)
        event.kind = .clientCalled(operation)
      }
      if number % 5 > 0 { event.observedLog = log(number) }
      if number % 3 > 0 { event.volatileState = volatileState(of: event, number) }
      return event
    }
  }

  /// Successive logs grow, shrink, replace entries and are compacted.
  private static func log(_ number: UInt64) -> ObservedLog {
    func entry(_ index: UInt64) -> LogEntry {
      let term = index > 3 ? number / 4 : 1
      return LogEntry(index: LogIndex(index), term: .known(Term(term)), payload: .known(PayloadHash(index)))
    }
    let base = number / 3 % 4
    var log = ObservedLog(base: entry(base), entries: (base + 1..<base + 1 + number % 7).map(entry))
    if base > 2 { log.earlierRuns = [entry(1)] }
    return log
  }

  private static func volatileState(of event: TraceEvent, _ number: UInt64) -> VolatileState {
    let progress = FollowerProgress(
      follower: event.server, nextIndex: event.observation.commitIndex,
      matchIndex: event.observation.lastApplied)
    let isTransferring = number.isMultiple(of: 2)
    return VolatileState(
      progress: [progress], transferTarget: isTransferring ? .known(event.server) : .unknown,
      votesGranted: isTransferring ? .unknown : .known([event.server]))
  }

  @Test(
    "are restored unchanged, except for clocks", arguments: TestScale.sample(EventName.allCases, quick: 11))
  func roundTrip(name: EventName) {
    var history = ServerHistory(group: GroupID(0), server: ServerID(0))
    var taker = FieldTaker()
    let events = Self.events(name, count: 200)
    for event in events { history.append(event, taker: &taker) }
    for (number, var event) in events.enumerated() {
      event.group = history.group
      event.server = history.server
      #expect(history.event(number) == event)
    }
  }

  /// A new property has one value in all these events; once they vary it, `roundTrip` requires a field for it.
  @Test func `have a field for each stored property`() {
    var values: [String: Set<String>] = [:]
    func collect(_ value: Any) {
      let mirror = Mirror(reflecting: value)
      let hasProperties = mirror.displayStyle == .struct || mirror.displayStyle == .class
      for child in mirror.children {
        let property = "\(mirror.subjectType).\(child.label ?? "")"
        guard !Self.ignored.contains(property) else { continue }
        let isOpen = hasProperties && values[property, default: []].count < 2
        if isOpen { values[property, default: []].insert(Self.leaves(of: child.value)) }
        collect(child.value)
      }
    }
    for name in EventName.allCases {
      Self.events(name, count: name == .messageSent ? 200 : 20).forEach(collect)
    }
    #expect(values.filter { $0.value.count < 2 }.keys.sorted() == [])
    let wholeTypes = Set(Self.storedWhole.map { $0.prefix { $0 != "." } })
    #expect(Set(values.keys.filter { wholeTypes.contains($0.prefix { $0 != "." }) }) == Self.storedWhole)
  }

  /// A text that tells values apart, also those of a class without a description.
  private static func leaves(of value: Any) -> String {
    let children = Mirror(reflecting: value).children
    return children.isEmpty
      ? "\(value)" : children.map { "\($0.label ?? "") \(leaves(of: $0.value))" }.joined()
  }

  @Test func `share the entries of a growing log`() {
    var logs = StoredLogs()
    let entries = (1...50).map { LogEntry(index: LogIndex($0), term: .known(Term(1))) }
    for last in 1..<entries.count {
      _ = logs.add(ObservedLog(base: entries[last / 2], entries: Array(entries[last / 2 + 1..<last + 1])))
    }
    #expect(logs.entries.count == entries.count - 1)
  }
}
