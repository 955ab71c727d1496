import TraceFormat

/// One part of a failing case's "When".
package enum CaseInput: Equatable {
  case restart(SourcePosition)
  case timeout(isPreVote: Bool)
  /// Clients send commands until the log ends at an index; without a line, that is inferred.
  case commands(through: LogIndex, SourcePosition?)
  /// It is asked to use a configuration next.
  case change(Configuration, SourcePosition)
  case compaction(SourcePosition)
  case call(ClientOperation, SourcePosition)
  /// `request` is the server's own, to which the message replies.
  case message(Message, request: Message?, SourcePosition)
  /// A message that arrives before the server has replied to the previous one.
  case interruption(Message, SourcePosition)
  /// No line shows the input, but the states imply that it was one of these messages.
  case impliedRequest([Message])
  /// No line shows the input, but the states allow only these replies to its requests.
  case impliedReplies([Message])
  /// A leader looks for an entry to commit, although no message that bears on that has arrived.
  case commitCheck

  package var line: SourcePosition? {
    switch self {
    case .restart(let line), .change(_, let line), .compaction(let line), .call(_, let line),
      .message(_, _, let line), .interruption(_, let line):
      line
    case .commands(_, let line): line
    case .timeout, .impliedRequest, .impliedReplies, .commitCheck: nil
    }
  }

  package var isInferred: Bool {
    switch self {
    case .impliedRequest, .impliedReplies, .commitCheck, .commands(_, nil): true
    case .restart, .timeout, .commands, .change, .compaction, .call, .message, .interruption: false
    }
  }

  package var isRestart: Bool { if case .restart = self { true } else { false } }

  /// The messages that reach the server; a reply without an index has that of its request.
  package var messages: [Message] {
    switch self {
    case .message(var message, let request, _):
      guard case .appendEntriesResponse(var reply) = message.body, reply.success == .known(true) else {
        return [message]
      }
      reply.matchIndex = reply.matchIndex.or(Observed(request?.body.reachedIndex))
      message.body = .appendEntriesResponse(reply)
      return [message]
    case .interruption(let message, _): return [message]
    case .impliedRequest(let messages), .impliedReplies(let messages): return messages
    case .restart, .timeout, .commands, .change, .compaction, .call, .commitCheck: return []
    }
  }
}

extension Message {
  /// Whether it is a leader's request that can change a log.
  var isLogRequest: Bool { body.type == .appendEntriesRequest || body.type == .installSnapshotRequest }
  var isLogReply: Bool { body.type == .appendEntriesResponse || body.type == .installSnapshotResponse }

  var appendEntries: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request) = body { request } else { nil }
  }
}

extension AppendEntriesRequest {
  /// `prevLogIndex`, or the index before a whole list of entries.
  var previousIndex: LogIndex? {
    prevLogIndex.value ?? (entries.isWhole ? entries.entries.first?.index.previous : nil)
  }

  /// The entries of which the request shows a term, from the previous one on.
  var shownEntries: [LogEntry] {
    let previous = previousIndex.map { LogEntry(index: $0, term: prevLogTerm) }
    return (previous.asList + entries.entries).filter { $0.term.isKnown && $0.index > .zero }
  }
}
