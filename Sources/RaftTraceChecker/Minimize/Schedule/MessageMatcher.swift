import RaftModel
import TraceFormat

/// Decides whether a packet of the model can be the message that a line shows.
struct MessageMatcher {
  /// Whether raft-trace wrote the trace.
  ///
  /// Only then are snapshot contents and the hints in refusals those of the model.
  let isOwn: Bool

  /// Whether the packet has every value that the message shows.
  func agrees(_ packet: Packet, _ message: Message) -> Bool {
    // A granted pre-vote may carry the voter's term or the requested one, so its term is not compared.
    guard message.term.agrees(packet.term) || packet.isGrantedPreVote else { return false }
    switch message.body {
    case .requestVoteRequest(let request):
      return packet.kind == .requestVoteRequest && request.lastLogIndex.agrees(packet.lastLog.index)
        && request.lastLogTerm.agrees(packet.lastLog.term)
        && request.isLeadershipTransfer.agrees(packet.isTransfer)
    case .preVoteRequest(let request):
      return packet.kind == .preVoteRequest && request.lastLogIndex.agrees(packet.lastLog.index)
        && request.lastLogTerm.agrees(packet.lastLog.term)
    case .requestVoteResponse(let response):
      return packet.kind == .requestVoteResponse && response.voteGranted.agrees(packet.voteGranted)
    case .preVoteResponse(let response):
      return packet.kind == .preVoteResponse && response.voteGranted.agrees(packet.voteGranted)
    case .appendEntriesRequest(let request): return agrees(packet, request)
    case .appendEntriesResponse(let response):
      return packet.kind == .appendEntriesResponse && response.success.agrees(packet.success)
        && (packet.success
          ? response.matchIndex.agrees(packet.matchIndex) : agreesOnRefusal(packet, response))
    case .installSnapshotRequest(let request):
      return packet.kind == .installSnapshotRequest
        && request.snapshot.lastIncludedIndex == packet.snapshot.position.index
        && request.snapshot.lastIncludedTerm.agrees(packet.snapshot.position.term)
        && (!isOwn || request.snapshot.content.agrees(PayloadHash(UInt64(packet.snapshot.content))))
    case .installSnapshotResponse(let response):
      return packet.kind == .installSnapshotResponse
        && response.success.agrees(packet.matchIndex > .zero)
        && response.matchIndex.agrees(packet.matchIndex)
    case .timeoutNow: return packet.kind == .timeoutNow
    case .readIndexRequest, .readIndexResponse: return false
    }
  }

  private func agreesOnRefusal(_ packet: Packet, _ response: AppendEntriesResponse) -> Bool {
    !isOwn || response.conflictIndex.agrees(packet.matchIndex)
  }

  private func agrees(_ packet: Packet, _ request: AppendEntriesRequest) -> Bool {
    guard packet.kind == .appendEntriesRequest, request.prevLogIndex.agrees(packet.prevLog.index),
      request.prevLogTerm.agrees(packet.prevLog.term), request.leaderCommit.agrees(packet.leaderCommit)
    else { return false }
    if let count = request.entries.count.value, min(count, EntryList.capacity) != packet.entries.count {
      return false
    }
    for entry in request.entries.entries {
      guard entry.index > packet.prevLog.index else { return false }
      let place = entry.index.rawValue - packet.prevLog.index.rawValue - 1
      if place >= UInt64(packet.entries.count) { break }
      if !entry.term.agrees(packet.entries[Int(place)].term) { return false }
    }
    return true
  }
}

extension Packet {
  fileprivate var isGrantedPreVote: Bool { kind == .preVoteResponse && voteGranted }
}

extension Observed where Value: Equatable {
  /// Whether the value is unknown or equal to the given one.
  func agrees(_ other: Value) -> Bool { value == nil || value == other }
}
