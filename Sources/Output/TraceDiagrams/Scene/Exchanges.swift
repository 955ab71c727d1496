import RaftTraceChecker
import TraceFormat

/// Groups the events that make sense only together, so that a diagram shows all of them or none.
///
/// An exchange is a request with its arrival, its effect and its reply; a client's call with its return; or a crash with the restart.
/// A "place" is the index of an event in the array of selected events.
struct Exchanges {
  /// A request is linked only with effects among this many following events of its receiver.
  private static let patience = 12

  private struct Channel: Hashable {
    var server: ServerID
    var peer: ServerID
    var reply: MessageType
  }

  private struct Call: Hashable {
    var client: NameID
    var request: UInt64
  }

  /// A union-find forest over the places, in which each exchange is one tree with its first event as the root.
  private var parents: [Int]
  /// For each request that awaits a reply, its place and the receiver's count in `steps` when it arrived.
  private var requests: [Channel: (place: Int, step: Int)] = [:]
  /// The number of events of each server so far.
  private var steps: [ServerID: Int] = [:]
  /// For each server, the sender of the latest AppendEntries request that it received.
  private var appendSources: [ServerID: ServerID] = [:]
  private var calls: [Call: Int] = [:]
  private var crashes: [ServerID: Int] = [:]

  /// The places of each exchange's events, in the order of reading.
  static func all(of events: [SelectedEvent], pairing: MessagePairing) -> [[Int]] {
    var exchanges = Exchanges(parents: Array(events.indices))
    for place in events.indices {
      exchanges.link(place, pairing.departures[place])
      exchanges.link(place, pairing.originals[place])
      exchanges.follow(place, in: events)
    }
    var members = [[Int]](repeating: [], count: events.count)
    for place in events.indices { members[exchanges.root(of: place)].append(place) }
    return members.filter { !$0.isEmpty }
  }

  private init(parents: [Int]) { self.parents = parents }

  /// Links an event to the request, call or crash that it continues, or remembers it if it begins an exchange.
  private mutating func follow(_ place: Int, in events: [SelectedEvent]) {
    let server = events[place].event.server
    let step = steps[server, default: 0] + 1
    steps[server] = step
    switch events[place].event.kind {
    case .messageReceived(let message):
      guard let reply = message.body.replyType else { return }
      requests[Channel(server: server, peer: message.source, reply: reply)] = (place, step)
      if reply == .appendEntriesResponse { appendSources[server] = message.source }
    case .voteDecided(let vote):
      let channel = Channel(
        server: server, peer: vote.candidate, reply: vote.response(from: server).body.type)
      if let request = request(on: channel), events[request].event.ownTerm.agrees(with: vote.term) {
        link(place, request)
      }
      requests[channel] = (place, step)
    case .entriesAppended, .logTruncated:
      guard events[place].after.role != .known(.leader), let source = appendSources[server] else { return }
      link(place, request(on: Channel(server: server, peer: source, reply: .appendEntriesResponse)))
    case .messageSent(let message):
      guard let peer = message.destination.value else { return }
      let channel = Channel(server: server, peer: peer, reply: message.body.type)
      link(place, request(on: channel))
      requests[channel] = nil
    case .clientCalled(let operation):
      calls[Call(client: operation.client, request: operation.request)] = place
    case .clientReturned(let operation):
      link(place, calls.removeValue(forKey: Call(client: operation.client, request: operation.request)))
    case .crash, .stop: crashes[server] = place
    case .start: link(place, crashes.removeValue(forKey: server))
    default: break
    }
  }

  private func request(on channel: Channel) -> Int? {
    guard let request = requests[channel] else { return nil }
    return steps[channel.server, default: 0] - request.step <= Self.patience ? request.place : nil
  }

  private mutating func link(_ place: Int, _ other: Int?) {
    guard let other else { return }
    let (a, b) = (root(of: place), root(of: other))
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

extension MessageBody {
  /// The type of the message that answers this one, if it is a request.
  var replyType: MessageType? {
    switch self {
    case .requestVoteRequest: .requestVoteResponse
    case .preVoteRequest: .preVoteResponse
    case .appendEntriesRequest: .appendEntriesResponse
    case .installSnapshotRequest: .installSnapshotResponse
    case .readIndexRequest: .readIndexResponse
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
      .readIndexResponse, .timeoutNow:
      nil
    }
  }
}
