/// The `volatile` object of an event.
extension NativeEventParser {
  mutating func volatileState(_ line: Span<UInt8>) throws(ReadingError) -> VolatileState {
    var nextIndices: [ServerID: LogIndex] = [:]
    var matchIndices: [ServerID: LogIndex] = [:]
    var transferTarget: Observed<ServerID?> = .unknown
    var votesGranted: Observed<[ServerID]> = .unknown
    var seen: KeySet<VolatileKey> = []
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(vocabularies.volatileKeys, seen: &seen, line) {
      switch key {
      case .nextIndex: nextIndices = try indicesByServer(line)
      case .matchIndex: matchIndices = try indicesByServer(line)
      case .transferTarget: transferTarget = .known(try serverOrNone(line))
      case .votesGranted: votesGranted = .known(try servers(line))
      }
    }
    let progress = Set(nextIndices.keys).union(matchIndices.keys).map {
      FollowerProgress(
        follower: $0, nextIndex: Observed(nextIndices[$0]), matchIndex: Observed(matchIndices[$0]))
    }
    return VolatileState(progress: progress, transferTarget: transferTarget, votesGranted: votesGranted)
  }

  private mutating func indicesByServer(_ line: Span<UInt8>) throws(ReadingError) -> [ServerID: LogIndex] {
    var indices: [ServerID: LogIndex] = [:]
    try scanner.enterObject(line)
    while let name = try scanner.nextName(line) {
      let server = name.withUTF8(in: line) { symbols.server($0) }
      guard indices[server] == nil else {
        throw NativeScanner.malformed(
          "the server \(ReadingError.quote(symbols[server])) a second time", expected: "each server once",
          column: name.range.lowerBound)
      }
      indices[server] = try scanner.index(line)
    }
    return indices
  }
}
