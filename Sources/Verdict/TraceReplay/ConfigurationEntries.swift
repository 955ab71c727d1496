import TraceCore

/// The entries that carry configurations, as leaders were seen to add them.
struct ConfigurationEntries {
  private struct Entry {
    var group: GroupID
    var position: LogPosition
    var configuration: ConfigurationID
    var mayChangeVoters: Bool
  }

  private static let entryMaximum = 256

  private var entries: [Entry] = []
  /// Whether an entry is missing from `entries` because its position is unknown.
  private var isPartial = false

  /// Notes that an entry was added whose position is unknown.
  mutating func lose() { isPartial = true }

  mutating func note(
    _ configuration: ConfigurationID, at position: LogPosition, mayChangeVoters: Bool, _ group: GroupID
  ) {
    entries.append(
      Entry(group: group, position: position, configuration: configuration, mayChangeVoters: mayChangeVoters))
    if entries.count > Self.entryMaximum { entries.removeFirst() }
  }

  /// The last change of voters that a log holds after an index.
  func changeOfVoters(in log: ReplayedLog, after index: LogIndex, _ group: GroupID) -> LogPosition? {
    entries.last {
      $0.group == group && $0.mayChangeVoters && $0.position.index > index
        && log.contains($0.position.term, at: $0.position.index) == true
    }?.position
  }

  /// Whether a log may hold one of these entries.
  func mayBe(in log: ReplayedLog, _ group: GroupID) -> Bool {
    isPartial
      || entries.contains {
        $0.group == group && log.contains($0.position.term, at: $0.position.index) != false
      }
  }

  /// The latest of these entries in a log; nil if it holds none, or if that is uncertain.
  func latest(
    in log: ReplayedLog, _ group: GroupID
  ) -> (configuration: ConfigurationID, position: LogPosition)? {
    if isPartial { return nil }
    var latest: Entry?
    for entry in entries
    where entry.group == group && latest.map({ $0.position.index < entry.position.index }) ?? true {
      switch log.contains(entry.position.term, at: entry.position.index) {
      case true?: latest = entry
      case false?: break
      case nil: return nil
      }
    }
    return latest.map { ($0.configuration, $0.position) }
  }
}
