import TraceCore

/// The payloads of the entries that a server appended last, by index.
///
/// Only they reveal a leader that sends different content under the same index and term.
struct RecentPayloads {
  private static let entryMaximum = 64

  private var entries: [LogEntry] = []

  mutating func note(_ entry: LogEntry) {
    while let last = entries.last, last.index >= entry.index { entries.removeLast() }
    guard entry.payload.isKnown else { return }
    entries.append(entry)
    if entries.count > Self.entryMaximum { entries.removeFirst(Self.entryMaximum / 2) }
  }

  /// Whether an entry of the same index and term certainly has a different payload.
  func differ(from entry: LogEntry) -> Bool {
    guard let own = entries.last(where: { $0.index == entry.index }) else { return false }
    return own.term == entry.term && !own.payload.agrees(with: entry.payload)
  }
}
