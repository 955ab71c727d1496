package import TraceEvents

/// Knows in which order a program can write its lines; `TiedLines` calls it for each instant of each source.
package protocol InstantOrder: AnyObject {
  /// Returns the indices of the lines in the order in which they are to be read; nil keeps their order.
  func arrange(_ lines: [TiedLine], of source: LineSource?) -> [Int]?
}

/// A line of a search result, which shares its source and the collector's timestamp with its neighbours.
package struct TiedLine {
  package let text: [UInt8]
  /// The line's position among all lines of the file as they arrive, from 1.
  package let position: Int
  package let number: Int
  /// The program's timestamp, which may be finer than the collector's; a line without one has that of the line before it.
  package let time: Int64

  /// Whether the timestamp has no fraction, so that a process may end and another one start within it.
  package var isInWholeSeconds: Bool { time % .second == 0 }

  /// Whether the timestamps show that this line was written before another.
  package func isEarlier(than other: TiedLine) -> Bool { time.stepBack(from: other.time) > 0 }
}

/// The last order stage of a log in a search result: holds the lines of one instant and lets an `InstantOrder` arrange them.
///
/// Each source keeps its places among the lines of the others.
final class TiedLines: EntryReader {
  private let entries: any EntryReader
  private let clock: LineClock
  private let order: any InstantOrder
  private var ready: ArraySlice<CollectedEntry> = []
  /// The first entry of the next instant.
  private var upcoming: CollectedEntry?
  private var failure: ReadingError?
  /// The number of entries in the earlier instants.
  private var count = 0

  init(_ entries: any EntryReader, clock: LineClock, order: any InstantOrder) {
    self.entries = entries
    self.clock = clock
    self.order = order
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    if ready.isEmpty { ready = arranged(nextInstant())[...] }
    if let entry = ready.popFirst() { return entry }
    if let failure = failure.take() { throw failure }
    return nil
  }

  /// The next entries that share a timestamp; an instant that is too large to hold is split.
  private func nextInstant() -> [CollectedEntry] {
    var held: [CollectedEntry] = []
    var length = 0
    var instant: Int64?
    while length < OrderedEntries.examinedLengthMaximum, let entry = upcoming.take() ?? nextEntry() {
      let time = entry.origin.time ?? ownTime(of: entry) ?? instant
      guard held.isEmpty || time != nil && time == instant else {
        upcoming = entry
        break
      }
      instant = time
      length += entry.text.count + OrderedEntries.overhead
      held.append(entry)
    }
    return held
  }

  private func nextEntry() -> CollectedEntry? {
    guard failure == nil else { return nil }
    do { return try entries.next() } catch { failure = error }
    return nil
  }

  private func arranged(_ held: [CollectedEntry]) -> [CollectedEntry] {
    var numbers: [LineSource?: Int] = [:]
    var logs: [[Int]] = []
    for (place, entry) in held.enumerated() where entry.fault == nil {
      let log = numbers[entry.origin.source] ?? logs.count
      if log == logs.count {
        numbers[entry.origin.source] = log
        logs.append([])
      }
      logs[log].append(place)
    }
    var result = held
    for places in logs {
      let times = places.map { ownTime(of: held[$0]) }
      var time = times.lazy.compactMap { $0 }.first ?? held[places[0]].origin.time ?? 0
      let lines = zip(places, times).map { place, own in
        time = own ?? time
        return TiedLine(
          text: held[place].text, position: count + place + 1, number: held[place].number, time: time)
      }
      guard let indices = order.arrange(lines, of: held[places[0]].origin.source) else { continue }
      for (place, index) in zip(places, indices) { result[place] = held[places[index]] }
    }
    count += held.count
    return result
  }

  private func ownTime(of entry: CollectedEntry) -> Int64? {
    let text = entry.text
    return clock.stamp(of: text.span, entry.origin)?.nanoseconds
  }
}

extension LineReader {
  /// Whether the lines were returned by a search, which need not keep the order of lines with equal timestamps.
  package var isSearchResult: Bool { !isGrowing && unwrapping.wrappers.contains(where: \.isSearchResult) }

  /// Passes the lines of each instant through `order`; call it after all other order stages, before a line is read.
  ///
  /// - Parameter again: makes an equal order for another reader of the file. If it is given, the lines get rising numbers, by which
  ///   the history compares them.
  package func arrangeTies(by order: any InstantOrder, again: (() -> any InstantOrder)? = nil) {
    let clock = LineClock(for: preview())
    insertStage { TiedLines(LineEntries($0), clock: clock, order: order) }
    guard let again else { return }
    renumber()
    unwrapping.orderStages.append { $0.arrangeTies(by: again(), again: again) }
  }
}
