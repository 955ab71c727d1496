extension Message {
  /// A hash of the fields that usually distinguish messages; equal messages have equal hashes.
  package var mixed: UInt64 {
    var bits = UInt64(high: source.rawValue, low: destination.value?.rawValue ?? .max)
    func add(_ number: UInt64?) { bits = bits.mixed &+ (number ?? .max) }
    func add(_ index: Observed<LogIndex>) { add(index.value?.rawValue) }
    add(term.value?.rawValue)
    switch body {
    case .requestVoteRequest(let request): add(request.lastLogIndex)
    case .preVoteRequest(let request): add(request.lastLogIndex)
    case .appendEntriesRequest(let request):
      add(request.prevLogIndex)
      add(request.leaderCommit)
      add(request.entries.count.value.map { UInt64(truncatingIfNeeded: $0) })
      add(request.entries.entries.last?.index.rawValue)
    case .appendEntriesResponse(let response):
      add(response.matchIndex)
      add(response.conflictIndex)
    case .installSnapshotRequest(let request): add(request.snapshot.lastIncludedIndex.rawValue)
    case .installSnapshotResponse(let response): add(response.matchIndex)
    case .readIndexRequest(let request): add(request.context.value?.rawValue)
    case .readIndexResponse(let response):
      add(response.context.value?.rawValue)
      add(response.readIndex)
    case .requestVoteResponse, .preVoteResponse, .timeoutNow: break
    }
    return bits
  }
}
