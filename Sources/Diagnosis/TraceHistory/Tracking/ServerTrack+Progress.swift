import TraceCore

/// Passes replication traffic to the trackers of progress.
extension ServerTrack {
  /// Takes in an event after it has been applied to the server's role and term.
  mutating func watchProgress(_ event: TraceEvent, _ stamp: Stamp) {
    switch event.kind {
    case .messageSent(let message): watch(sent: message, stamp)
    case .messageReceived(let message):
      // The state before the response shows what earlier responses achieved.
      if leads, event.observation.moment == .before { showCommit(event.observation.commitIndex, stamp) }
      watch(received: message, stamp)
      return
    case .entriesAppended(let batch): if leads { noteOwnEntries(batch) }
    case .committed(let advance): if leads { showCommit(.known(advance.index), stamp) }
    case .start: electionTimer.reset()
    case .snapshotInstalled: rejections.accept(by: server)
    default: break
    }
    if leads { showCommit(event.observation.commitIndex, stamp) }
  }

  private mutating func watch(sent message: Message, _ stamp: Stamp) {
    switch message.body {
    case .appendEntriesRequest(let request) where leads:
      noteOwnEntries(request.entries)
      if let previous = request.prevLog.value, previous.term == term {
        commits.noteOwnEntry(at: previous.index)
      }
      showCommit(request.leaderCommit, stamp)
      if let follower = message.destination.value {
        rejections.request(to: follower, previous: request.prevLogIndex.value)
      }
    case .appendEntriesResponse(let response):
      if response.success == .known(true) { return rejections.accept(by: server) }
      // A rejection of a former leader says nothing about the log.
      guard response.success == .known(false), let leader, message.destination.value ?? leader == leader
      else { return }
      rejections.reject(by: server, of: leader, in: term, lastIndex: lastLog.index.value, stamp)
    default: break
    }
  }

  private mutating func watch(received message: Message, _ stamp: Stamp) {
    let source = message.source
    guard source != server, message.term.value ?? term == term else { return }
    switch message.body {
    case .appendEntriesRequest(let request) where !leads:
      electionTimer.hear(from: source, in: term, stamp)
      rejections.request(to: server, previous: request.prevLogIndex.value)
    case .appendEntriesResponse(let response) where leads:
      if response.success == .known(false) {
        return rejections.reject(by: source, of: server, in: term, lastIndex: nil, stamp)
      }
      if response.success == .known(true) { rejections.accept(by: source) }
      if let match = response.matchIndex.value {
        commits.acknowledge(by: source, match: match, leader: server, peerCount: contacts.sent.count)
      }
    case .timeoutNow: electionTimer.reset()
    default: break
    }
  }

  private mutating func noteOwnEntries(_ batch: EntryBatch) {
    guard let term, let own = batch.entries.first(where: { $0.term == .known(term) }) else { return }
    commits.noteOwnEntry(at: own.index)
  }

  private mutating func showCommit(_ index: Observed<LogIndex>, _ stamp: Stamp) {
    if let index = index.value { commits.show(commit: index, in: term, stamp) }
  }
}
