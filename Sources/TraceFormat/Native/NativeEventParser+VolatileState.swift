/// The `volatile` object of an event.
extension NativeEventParser {
  mutating func volatileState(_ line: Span<UInt8>) throws(ReadingError) -> VolatileState {
    var progress: [FollowerProgress] = []
    var transferTarget: Observed<ServerID?> = .unknown
    var votesGranted: Observed<[ServerID]> = .unknown
    var seen: KeySet<VolatileKey> = []
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(NativeVocabularies.volatileKeys, seen: &seen, line) {
      switch key {
      case .nextIndex, .matchIndex: try readIndices(areMatches: key == .matchIndex, into: &progress, line)
      case .transferTarget: transferTarget = .known(try serverOrNone(line))
      case .votesGranted: votesGranted = .known(try servers(line))
      }
    }
    return VolatileState(progress: progress, transferTarget: transferTarget, votesGranted: votesGranted)
  }

  /// Reads the `nextIndex` or the `matchIndex` of each follower; `progress` is kept sorted by follower.
  private mutating func readIndices(
    areMatches: Bool, into progress: inout [FollowerProgress], _ line: Span<UInt8>
  ) throws(ReadingError) {
    progress.reserveCapacity(4)
    try scanner.enterObject(line)
    while let name = try scanner.nextName(line) {
      let server = name.withUTF8(in: line) { symbols.server($0) }
      let i = progress.partitioningIndex { $0.follower >= server }
      if i == progress.count || progress[i].follower != server {
        progress.insert(FollowerProgress(follower: server), at: i)
      }
      guard !(areMatches ? progress[i].matchIndex : progress[i].nextIndex).isKnown else {
        throw NativeScanner.malformed(
          "the server \(ReadingError.quote(symbols[server])) a second time", expected: "each server once",
          column: name.range.lowerBound)
      }
      let index = Observed.known(try scanner.index(line))
      if areMatches { progress[i].matchIndex = index } else { progress[i].nextIndex = index }
    }
  }
}
