import TraceEvents

/// The order stage: delivers entries oldest first, and each overlap once.
///
/// It runs after each wrapper, with the collector's times, and last on a server's own lines. Entries that are in order are
/// streamed. Otherwise all of them are held in memory and rearranged as an `OrderPlan` says.
final class OrderedEntries: EntryReader {
  enum Task {
    /// Examines up to this many of a collector's entries, and holds all if those are out of order.
    case examine(count: Int, OrderPlan.Author)
    /// Reorders a program's own lines; too large an input is refused if `isRequired`, or else left as is.
    case restore(LineClock, isRequired: Bool)
    /// Reverses all entries; an input of more than `lengthMaximum` bytes is refused.
    case reverse(lengthMaximum: Int)
  }

  /// The most memory in bytes for entries that are out of order.
  static let heldLengthMaximum = 256 << 20
  /// The most bytes that are examined before an input is streamed.
  static let examinedLengthMaximum = 8 << 20
  /// The memory in bytes that an entry takes besides its text.
  static let overhead = 192

  private let entries: any EntryReader
  private let task: Task
  private let name: String
  private let unwrapping: Unwrapping
  private var held: [CollectedEntry] = []
  private var textLength = 0
  /// The indices of the held entries that are still to be delivered, the next one last; nil before they were examined.
  private var queue: [Int]?
  private var hasEnded = false
  private var failure: ReadingError?
  /// The origin of the latest entry that was streamed.
  private var latest = LineOrigin()
  /// The collector's time of the latest entry that was delivered, and the program's time of each source's latest entry at that time.
  private var instant: (time: Int64?, sources: [LineSource?: Int64?]) = (nil, [:])

  init(_ entries: any EntryReader, task: Task, name: String, unwrapping: Unwrapping) {
    self.entries = entries
    self.task = task
    self.name = name
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    if queue == nil { prepare { _ in false } }
    if let index = queue?.popLast() {
      defer { if queue?.isEmpty == true { held = [] } else { held[index].text = [] } }
      noteTie(held[index])
      return held[index]
    }
    if let failure { throw failure }
    guard !hasEnded, let entry = try entries.next() else { return nil }
    noteStreamed(entry)
    noteTie(entry)
    return entry
  }

  /// Reads ahead and decides on the order; returns why the input is refused, which `next()` throws too.
  ///
  /// - Parameter isFromOneServer: whether each source of some lines shows only one server, so that its pieces may be moved.
  @discardableResult
  func prepare(isFromOneServer: (LineReader) -> Bool) -> ReadingError? {
    queue = []
    switch task {
    case .reverse(let lengthMaximum):
      hold { textLength + held.count <= lengthMaximum }
      guard hasEnded else { return refuse(.inputTooLong(maximum: lengthMaximum)) }
      queue = Array(held.indices)
      unwrapping.isReversed.toggle()
    case .examine(let count, let author):
      hold { held.count < count && heldLength < Self.examinedLengthMaximum }
      if !hasEnded, !OrderPlan(TimedLines(held, clock: .ofCollector), author: author).keepsInput {
        hold { heldLength <= Self.heldLengthMaximum }
        guard hasEnded else { return refuse(.orderNotRestorable) }
      }
      deliver(OrderPlan(TimedLines(held, clock: .ofCollector), author: author, entries: held))
    case .restore(let clock, let isRequired):
      // A log that is newest first cannot be read otherwise, so only its text counts against the limit.
      hold { (isRequired ? textLength : heldLength) <= Self.heldLengthMaximum }
      if hasEnded {
        restore(TimedLines(held, clock: clock), isFromOneServer)
      } else if isRequired {
        return refuse(.orderNotRestorable)
      } else {
        queue = held.indices.reversed()
      }
    }
    return nil
  }

  private func restore(_ timed: TimedLines, _ isFromOneServer: (LineReader) -> Bool) {
    var plan = OrderPlan(timed, author: .program(joinsPieces: true), entries: held)
    if !plan.joinedLogs.isEmpty, !isFromOneServer(LineReader(entries: held)) {
      plan = OrderPlan(timed, author: .program(joinsPieces: false))
    }
    for (log, name) in timed.rotatedLogs where plan.joinedLogs.contains(log) {
      for i in held.indices where timed.lines[i].log == log { held[i].origin.source?.name = name }
    }
    unwrapping.hasJoinedPieces = !plan.joinedLogs.isEmpty
    if zip(plan.indices, plan.indices.dropFirst()).contains(where: { $1 == $0 - 1 }) {
      unwrapping.hasReversedLines = true
    }
    deliver(plan)
    unwrapping.seams = plan.seams.map { $0 + 1 }
  }

  private var heldLength: Int { textLength + held.count * Self.overhead }

  private func hold(while hasCapacity: () -> Bool) {
    while !hasEnded, hasCapacity() {
      do {
        guard var entry = try entries.next() else { return hasEnded = true }
        // Neighbours share the storage of their source's name.
        if let before = held.last?.origin.source, before == entry.origin.source {
          entry.origin.source = before
        }
        textLength += entry.text.count
        held.append(entry)
      } catch {
        failure = error
        hasEnded = true
      }
    }
  }

  private func refuse(_ kind: ReadingError.Kind) -> ReadingError? {
    held = []
    hasEnded = true
    failure = ReadingError(file: name, kind: kind)
    return failure
  }

  /// Queues the held entries, and renumbers them unless they keep or exactly reverse their order.
  private func deliver(_ plan: OrderPlan) {
    queue = plan.indices.reversed()
    if plan.isUncertain { unwrapping.isOrderUncertain = true }
    if plan.keepsInput { return }
    if plan.reversesInput { return unwrapping.isReversed.toggle() }
    if unwrapping.isReversed { unwrapping.hasReversedLines = true }
    unwrapping.noteSorted(plan.indices.map { UInt32(clamping: held[$0].number) })
    unwrapping.copyCount += plan.copyCount
    for (position, index) in plan.indices.enumerated() {
      held[index].number = position + 1
      held[index].spansLines = false
    }
  }

  /// Notices a source of a search result that continues at an earlier time, when it is too late to sort.
  private func noteStreamed(_ entry: CollectedEntry) {
    guard case .examine(_, .search) = task, let time = entry.origin.time else { return }
    if time < latest.time ?? .min, latest.source == entry.origin.source { unwrapping.isOrderUncertain = true }
    latest = entry.origin
  }

  /// Notices two entries of one source of a search result whose order no timestamp confirms.
  private func noteTie(_ entry: CollectedEntry) {
    guard case .examine(_, .search) = task, !unwrapping.hasTies, !entry.isPartial,
      let time = entry.origin.time
    else { return }
    if time != instant.time { instant = (time, [:]) }
    let text = entry.text
    let own = Timestamp.first(in: text.span)?.nanoseconds
    guard let before = instant.sources.updateValue(own, forKey: entry.origin.source) else { return }
    unwrapping.hasTies = own ?? .min <= before ?? .max
  }
}

extension ReadingError.Kind {
  /// The input is out of order and too large to reorder.
  package static let orderNotRestorable = Self.malformed(
    found:
      "lines that are newest first or unsorted and need more than \(OrderedEntries.heldLengthMaximum >> 20) MiB to reorder",
    expected: "the oldest line first; export in ascending order, or export a shorter period")
}

extension LineReader {
  /// Reads entries that are in memory.
  fileprivate convenience init(entries: [CollectedEntry]) {
    self.init(text: [])
    mayUnwrap = false
    insertStage { _ in StoredEntries(entries) }
  }
}

private final class StoredEntries: EntryReader {
  private var entries: ArraySlice<CollectedEntry>

  init(_ entries: [CollectedEntry]) { self.entries = entries[...] }

  func next() -> CollectedEntry? { entries.popFirst() }
}
