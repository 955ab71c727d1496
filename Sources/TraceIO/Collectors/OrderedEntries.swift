/// Delivers entries oldest first.
///
/// The first entries are examined. If they are in order, the rest is streamed. Otherwise all entries are held in memory.
final class OrderedEntries: EntryReader {
  enum Plan {
    /// Examines up to this many entries.
    case examine(count: Int, isSearchResult: Bool)
    /// Reverses all entries, whose texts may have this many bytes together.
    case reverse(lengthMaximum: Int)
  }

  /// The most memory in bytes for entries that are out of order.
  static let heldLengthMaximum = 256 << 20
  /// The most memory in bytes for entries that are examined before an export is streamed.
  private static let examinedLengthMaximum = 8 << 20
  /// The memory in bytes that an entry takes besides its text.
  private static let overhead = 192

  private let entries: any EntryReader
  private let plan: Plan
  private let name: String
  private let unwrapping: Unwrapping
  private var held: [LogEntry] = []
  private var textLength = 0
  /// The indices of the held entries that are still to be delivered, the next one last; nil before they were examined.
  private var queue: [Int]?
  private var hasEnded = false
  private var failure: ReadingError?
  /// The origin of the latest entry that was streamed.
  private var latest = LineOrigin()

  init(_ entries: any EntryReader, plan: Plan, name: String, unwrapping: Unwrapping) {
    self.entries = entries
    self.plan = plan
    self.name = name
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> LogEntry? {
    if queue == nil { try prepare() }
    if let index = queue?.popLast() {
      defer { if queue?.isEmpty == true { held = [] } else { held[index].text = [] } }
      return held[index]
    }
    if let failure { throw failure }
    guard !hasEnded, let entry = try entries.next() else { return nil }
    noteStreamed(entry)
    return entry
  }

  /// Reads ahead and decides on the order.
  func prepare() throws(ReadingError) {
    queue = []
    switch plan {
    case .reverse(let lengthMaximum):
      hold { textLength + held.count <= lengthMaximum }
      guard hasEnded else { throw giveUp(.inputTooLong(maximum: lengthMaximum)) }
      deliver(held.indices.reversed())
    case .examine(let count, let isSearchResult):
      hold { held.count < count && heldLength < Self.examinedLengthMaximum }
      var order = EntryOrder(of: held, isSearchResult: isSearchResult)
      if order.arrangement != .oldestFirst, !hasEnded {
        hold { heldLength <= Self.heldLengthMaximum }
        guard hasEnded else { throw giveUp(.orderNotRestorable) }
        order = EntryOrder(of: held, isSearchResult: isSearchResult)
      }
      if order.leavesSteps { unwrapping.isOrderUncertain = true }
      guard order.arrangement != .oldestFirst else { return deliver(Array(held.indices)) }
      let (indices, hasTies) = order.restored(held)
      if hasTies { unwrapping.isOrderUncertain = true }
      deliver(indices)
    }
  }

  private var heldLength: Int { textLength + held.count * Self.overhead }

  private func hold(while hasRoom: () -> Bool) {
    while !hasEnded, hasRoom() {
      do {
        guard var entry = try entries.next() else { return hasEnded = true }
        // Neighbours share the storage of their source's name.
        if let before = held.last?.origin.source, before == entry.origin.source {
          entry.origin.source = before
        }
        textLength += entry.text.count
        held.append(entry)
      } catch {
        (failure, hasEnded) = (error, true)
      }
    }
  }

  private func giveUp(_ kind: ReadingError.Kind) -> ReadingError {
    (held, hasEnded) = ([], true)
    return ReadingError(file: name, kind: kind)
  }

  /// Queues the held entries, and renumbers them unless they keep or exactly reverse their order.
  private func deliver(_ indices: [Int]) {
    queue = indices.reversed()
    if indices.elementsEqual(held.indices) { return }
    if indices.elementsEqual(held.indices.reversed()) { return unwrapping.isReversed.toggle() }
    unwrapping.noteSorted(indices.map { UInt32(clamping: held[$0].number) })
    for (position, index) in indices.enumerated() {
      (held[index].number, held[index].spansLines) = (position + 1, false)
    }
  }

  /// Notices a source that continues at an earlier time, when it is too late to sort.
  private func noteStreamed(_ entry: LogEntry) {
    guard case .examine(_, isSearchResult: true) = plan, let time = entry.origin.time else { return }
    if time < latest.time ?? .min, latest.source == entry.origin.source { unwrapping.isOrderUncertain = true }
    latest = entry.origin
  }
}

extension ReadingError.Kind {
  /// The input is out of order and too large to reorder.
  package static let orderNotRestorable = Self.malformed(
    found:
      "lines that are newest first or unsorted and need more than \(OrderedEntries.heldLengthMaximum >> 20) MiB to reorder",
    expected: "the oldest line first; export in ascending order, or export a shorter period")
}
