import TraceFormat

/// Reads a server's next lines to learn what its current line leaves open.
struct Lookahead {
  /// The current line and all lines after it, of every server.
  private let lines: ArraySlice<RecordedTrace.Line>
  private let server: ServerID

  init(from place: Int, in trace: RecordedTrace) {
    lines = trace.lines[place...]
    server = trace.lines[place].event.server
  }

  /// Whether the step that the current line begins answers a client.
  var servesRead: Bool {
    for next in lines.dropFirst() where next.event.server == server {
      switch next.event.kind {
      case .clientReturned: return true
      case .committed, .applied, .observed: break
      case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved,
        .messageSent, .messageReceived, .messageDropped, .messageDuplicated, .entriesAppended, .logTruncated,
        .persisted, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse,
        .clientCalled, .leaseHeld, .reported:
        return false
      }
    }
    return false
  }

  /// Whether the server's next vote request belongs to a leadership transfer; nil if no line says.
  var campaignIsTransfer: Bool? {
    for next in lines.dropFirst() where next.event.server == server {
      switch next.event.kind {
      case .messageSent(let message):
        if case .requestVoteRequest(let request) = message.body { return request.isLeadershipTransfer.value }
        if case .preVoteRequest = message.body { return false }
      case .roleChanged(let role): if role == .preCandidate { return false }
      case .messageReceived, .campaignStarted, .start, .crash, .stop: return nil
      case .serverNamed, .voteDecided, .leaderObserved, .messageDropped, .messageDuplicated, .entriesAppended,
        .logTruncated, .persisted, .committed, .applied, .snapshotTaken, .snapshotInstalled,
        .configurationProposed, .configurationInUse, .clientCalled, .clientReturned, .leaseHeld,
        .reported, .observed:
        break
      }
    }
    return nil
  }

  /// What one AppendEntries request did to a follower, according to its lines from the current one on.
  ///
  /// - Returns: the log after any truncation, the entries that were appended, and the new commit index or zero.
  func replication(into log: ReadLog) -> (log: ReadLog, appended: [LogEntry], commit: LogIndex) {
    var log = log
    var commit = LogIndex.zero
    var appended: [LogEntry] = []
    scan: for next in lines where next.event.server == server {
      switch next.event.kind {
      case .logTruncated(let index): log.truncate(from: index)
      case .entriesAppended(let batch):
        if !appended.isEmpty { break scan }
        appended = batch.entries
      case .committed(let advance): commit = advance.index
      case .observed, .applied, .configurationInUse, .persisted, .leaderObserved: break
      case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteDecided, .messageSent,
        .messageReceived, .messageDropped, .messageDuplicated, .snapshotTaken, .snapshotInstalled,
        .configurationProposed, .clientCalled, .clientReturned, .leaseHeld, .reported:
        break scan
      }
    }
    return (log, appended, commit)
  }
}
