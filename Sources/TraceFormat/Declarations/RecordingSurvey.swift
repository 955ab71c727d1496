/// Finds out what a promise that every step has its line can say about the order of lines and about messages.
struct RecordingSurvey {
  private static let basicTypes: Set<MessageType> = [
    .requestVoteRequest, .requestVoteResponse, .appendEntriesRequest, .appendEntriesResponse,
  ]

  /// Whether a server has lines both before and after another's; a file of joined logs has not.
  private(set) var isInterleaved = false
  private var latestServer: ServerID?
  private var servers: Set<ServerID> = []
  private var sent: Set<MessageType> = []
  private var received: Set<MessageType> = []
  private var installsSnapshots = false

  /// Whether both ends of each kind of message are recorded.
  var showsMessages: Bool {
    let both = sent.intersection(received)
    let showsSnapshots = both.contains(.installSnapshotRequest) || !installsSnapshots
    return both.isSuperset(of: Self.basicTypes) && showsSnapshots
  }

  mutating func consider(_ event: TraceEvent) {
    switch event.kind {
    case .messageSent(let message): sent.insert(message.body.type)
    case .messageReceived(let message): received.insert(message.body.type)
    case .snapshotInstalled: installsSnapshots = true
    // A test may write these for its servers, apart from their own lines.
    case .start, .stop, .crash, .serverNamed, .clientCalled, .clientReturned: return
    default: break
    }
    guard !isInterleaved, event.server != latestServer else { return }
    latestServer = event.server
    isInterleaved = !servers.insert(event.server).inserted
  }
}
