import RaftTraceChecker
import TraceFormat

/// The fate of a broadcast at each receiver, as far as lines show it.
extension OrderedEvents {
  /// A candidate's requests for votes; nil if none is known to have been sent.
  func voteFan(of election: ServerTerm, grantedBy voters: [ServerID]) -> Fan? {
    let own = events.indices.filter { events[$0].election == election }
    let refusers = own.compactMap { place -> ServerID? in
      if case .voteDecided(let vote) = events[place].event.kind {
        return vote.isGranted || vote.isPreVote ? nil : events[place].event.server
      }
      guard let reply = message(at: place), reply.body.type == .requestVoteResponse else { return nil }
      return reply.body.isPositive == false ? reply.source : nil
    }
    let requests = events.indices.filter { place in
      guard let request = message(at: place), request.body.type == .requestVoteRequest else { return false }
      return request.source == election.server && request.term == .known(election.term)
    }
    let lost = receivers(missing: requests)
    let ends = servers.filter { $0 != election.server }.compactMap { server -> Fan.End? in
      if voters.contains(server) { return Fan.End(receiver: server, fate: .arrived) }
      if refusers.contains(server) { return Fan.End(receiver: server, fate: .refused) }
      return lost.contains(server) ? Fan.End(receiver: server, fate: .lost) : nil
    }
    guard !ends.isEmpty else { return nil }
    return Fan(
      sender: election.server, label: "RequestVote(term \(election.term))", ends: ends,
      isInferred: requests.isEmpty)
  }

  /// Those of these entries that a leader has sent and that did not arrive, by their receivers.
  func lostEntries(among indices: ClosedRange<LogIndex>, from leader: ServerTerm, until line: SourcePosition)
    -> [ServerID: ClosedRange<LogIndex>]
  {
    let requests = events.indices.filter { place in
      guard let request = message(at: place), request.source == leader.server,
        request.term == .known(leader.term), events[place].event.position <= line,
        case .appendEntriesRequest(let body) = request.body
      else { return false }
      return body.entries.entries.contains { indices.contains($0.index) }
    }
    var lost: [ServerID: ClosedRange<LogIndex>] = [:]
    for receiver in receivers(missing: requests) {
      let own = requests.compactMap(message(at:)).filter { $0.destination == .known(receiver) }
      let sent = Set(own.flatMap(\.body.sentIndices).filter(indices.contains))
      guard let first = sent.min() else { continue }
      let last = sequence(first: first, next: \.next).first { !sent.contains($0.next) }
      lost[receiver] = first...(last ?? first)
    }
    return lost
  }

  /// The servers for which a recorded cut, crash or drop has stopped one of these messages, and which receive none.
  private func receivers(missing places: [Int]) -> Set<ServerID> {
    var stopped: Set<ServerID> = []
    var reached: Set<ServerID> = []
    for place in places {
      let event = events[place].event
      guard let message = event.arrivingMessage ?? event.departingMessage,
        let receiver = message.destination.value
      else { continue }
      if event.kind.name == .messageReceived {
        reached.insert(receiver)
      } else if event.kind.name == .messageDropped || links[place].stops(message.source, to: receiver) {
        stopped.insert(receiver)
      }
    }
    return stopped.subtracting(reached)
  }

  /// The message of a later term that a leader has received just before a line shows it as a follower.
  func deposingMessage(of server: ServerID, at line: SourcePosition) -> Message? {
    let own = events.filter {
      $0.event.server == server && $0.event.position.file == line.file && $0.event.position <= line
    }
    guard let last = own.lastIndex(where: { $0.before.ledTerm != nil }), let led = own[last].before.ledTerm
    else { return nil }
    let arrivals = own[max(last - 1, 0)...last].filter { $0.event.kind.name == .messageReceived }
    return arrivals.compactMap(\.event.arrivingMessage).last { $0.term.value ?? .zero > led }
  }
}

extension MessageBody {
  fileprivate var sentIndices: [LogIndex] {
    guard case .appendEntriesRequest(let request) = self else { return [] }
    return request.entries.entries.map(\.index)
  }
}
