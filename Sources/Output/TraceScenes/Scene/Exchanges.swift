import RaftTraceChecker
import TraceFormat

/// Groups the events that make sense only together, so that a diagram shows all of them or none.
///
/// An exchange is a request with its arrival, its effect and its reply; a client's call with its return; or a crash with the restart.
/// A "place" is the index of an event in the array of selected events.
package struct Exchanges {
  private struct Call: Hashable {
    var client: NameID
    var request: UInt64
  }

  /// A union-find forest over the places, in which each exchange is one tree with its first event as the root.
  private var parents: [Int]
  /// The places of the requests that each server has not answered.
  private var requests: [ServerID: PendingRequests<Int>] = [:]
  private var calls: [Call: Int] = [:]
  private var crashes: [ServerID: Int] = [:]

  /// The places of each exchange's events, in the order of reading.
  package private(set) var all: [[Int]] = []
  /// For each reply that may as well answer another request, the place of that request's arrival.
  private(set) var rivals: [Int: Int] = [:]

  /// - Parameter joinsCopies: whether a duplicate belongs to the exchange of its original.
  package init(of events: [SelectedEvent], pairing: MessagePairing, joinsCopies: Bool = true) {
    parents = Array(events.indices)
    for place in events.indices {
      link(place, pairing.departures[place])
      if joinsCopies { link(place, pairing.originals[place]) }
      follow(place, in: events)
    }
    var members = [[Int]](repeating: [], count: events.count)
    for place in events.indices { members[root(of: place)].append(place) }
    all = members.filter { !$0.isEmpty }
  }

  /// Links an event to the request, call or crash that it continues, or remembers it if it begins an exchange.
  private mutating func follow(_ place: Int, in events: [SelectedEvent]) {
    let server = events[place].event.server
    let rpc = events[place].event.rpc
    let pending = requests[server]?.all ?? []
    // A request must not be joined with a reply from beyond a gap in the events.
    defer { if events[place].knownUntil != nil { requests[server] = nil } }
    switch events[place].event.kind {
    case .messageReceived(let message) where message.body.replyType != nil:
      requests[server, default: PendingRequests()].add(message, rpc: rpc, place)
    case .voteDecided(let vote):
      let request = vote.request(to: server)
      let arrival = pending.last {
        $0.message.agrees(with: request) && events[$0.value].event.kind.message != nil
      }
      link(place, arrival?.value)
      if arrival == nil { requests[server, default: PendingRequests()].add(request, rpc: nil, place) }
    case .entriesAppended(let batch):
      let leads = events[place].after.role == .known(.leader)
      link(place, pending.last { $0.message.mayCarry(batch, isSure: leads) }?.value)
    case .logTruncated:
      // The reply to a request of an earlier term may just have no line.
      guard let request = pending.last(where: { $0.message.body.isReplication }) else { return }
      if events[request.value].after.term.lowerBound == events[place].before.term.lowerBound
        || request.message.term.value == events[place].before.term.lowerBound
      {
        link(place, request.value)
      }
    case .snapshotInstalled:
      link(place, pending.last { $0.message.body.type == .installSnapshotRequest }?.value)
    case .messageSent(let message) where message.body.isResponse:
      let candidates = requests[server]?.candidates(for: message, rpc: rpc) ?? []
      guard let likeliest = requests[server]?.answer(with: message, rpc: rpc) else { return }
      link(place, likeliest.value)
      guard !likeliest.isCertain else { return }
      rivals[place] =
        candidates.last { !$0.message.agrees(with: likeliest.message) && $0.message.mayGet(message) }?.value
    case .clientCalled(let operation):
      calls[Call(client: operation.client, request: operation.request)] = place
    case .clientReturned(let operation):
      link(place, calls.removeValue(forKey: Call(client: operation.client, request: operation.request)))
    case .crash, .stop: crashes[server] = place
    case .start:
      link(place, crashes.removeValue(forKey: server))
      requests[server] = nil
    default: break
    }
  }

  private mutating func link(_ place: Int, _ other: Int?) {
    guard let other else { return }
    let a = root(of: place)
    let b = root(of: other)
    parents[max(a, b)] = min(a, b)
  }

  private mutating func root(of place: Int) -> Int {
    var place = place
    while parents[place] != place {
      parents[place] = parents[parents[place]]
      place = parents[place]
    }
    return place
  }
}

extension Message {
  fileprivate func mayGet(_ reply: Message) -> Bool {
    guard reply.body.isPositive == true else { return true }
    return term.agrees(with: reply.term)
      && Observed(body.reachedIndex).agrees(with: Observed(reply.body.reachedIndex))
  }

  /// Whether appended entries can come from this request.
  ///
  /// - Parameter isSure: whether the request must list them.
  fileprivate func mayCarry(_ batch: EntryBatch, isSure: Bool) -> Bool {
    guard case .appendEntriesRequest(let request) = body else { return false }
    guard request.entries.isWhole, let last = batch.entries.last else { return !isSure }
    return request.entries.entries.contains { $0.index == last.index && $0.term.agrees(with: last.term) }
  }
}
