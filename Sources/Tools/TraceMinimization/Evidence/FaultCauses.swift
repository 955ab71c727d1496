import TraceFormat

/// Finds the request that a server was handling at a faulty line, without which a reader cannot see why the fault happened.
struct FaultCauses {
  /// Maps the index of a faulty line to the index of the line that received the request.
  private(set) var requests: [Int: Int] = [:]

  init(_ trace: RecordedTrace) {
    guard !trace.faultyLines.isEmpty else { return }
    var handling: [HistoryKey: Int] = [:]
    for (place, line) in trace.lines.enumerated() {
      let (event, key) = (line.event, HistoryKey(line.event, input: line.input))
      switch event.kind {
      case .messageReceived(let message):
        handling[key] = message.body.comesFromLeader || message.body.type == .requestVoteRequest ? place : nil
        continue
      case .start, .campaignStarted, .roleChanged(.candidate), .roleChanged(.leader): handling[key] = nil
      default: break
      }
      if let request = handling[key], trace.faultyLines.contains(event.position),
        event.rpc == nil || event.rpc == trace.lines[request].event.rpc
      {
        requests[place] = request
      }
      // The response ends the handler.
      if case .messageSent = event.kind { handling[key] = nil }
    }
  }
}
