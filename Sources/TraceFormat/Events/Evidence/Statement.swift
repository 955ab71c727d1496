/// What one line of a trace states, as data; `TraceRendering` puts it into words.
///
/// The subject is the server whose line it is, unless a case names another. The large cases are indirect, because
/// the properties keep many witnesses.
package enum Statement: Hashable, Sendable {
  indirect case started(Recovered)
  case inTerm(Term)
  case becameCandidate(Term)
  case becameLeader(Term)
  /// The server is shown as leader of the term, by its state or by a message it sent.
  case leads(Term)
  /// The server hears from, or believes in, another leader of the term.
  case followsLeader(ServerID, Term)
  case voted(candidate: ServerID, Term)
  case votedForNobody(Term)
  /// The candidate counts a vote that the voter gave it.
  case countedVote(voter: ServerID, Term)
  /// A candidate's log ends here, as its request for votes says.
  indirect case candidateLog(candidate: ServerID, Term, LogEnd)
  /// The server's own log ends here.
  case logEnd(LogEnd)
  case appended(LogEntry)
  /// The entry follows directly on one of this term.
  indirect case entryFollows(LogEntry, prevTerm: Term)
  /// The server is asked to append entries after this one.
  case askedToAppend(after: LogPosition)
  /// The server says that its log equals the leader's up to here.
  case acknowledged(LogIndex)
  /// The leader's request compares the server's log, or replaces it, up to here.
  case verified(LogIndex)
  case truncated(from: LogIndex)
  case committed(LogIndex, entryTerm: Observed<Term>)
  case applied(LogEntry)
  case appliedThrough(LogIndex)
  case persisted(Persistence)
  case stateHash(LogIndex, PayloadHash)
  /// The leader receives a follower's acknowledgement up to this index.
  case hearsAcknowledgement(from: ServerID, LogIndex)
  /// A message that reaches the server, and one that leaves it.
  indirect case received(Message)
  indirect case sent(Message)
  /// The server's role, from its state or a change of role.
  case roleIs(Role, Observed<Term>)
  /// What the server's state shows as its vote; nil is "for nobody".
  case votedForIs(ServerID?, Observed<Term>)
  case commitIs(LogIndex)
  indirect case tookSnapshot(Snapshot)
  indirect case installedSnapshot(Snapshot)
  case configurationIs(ConfigurationID)
  case stopped
  /// A client asks, and a client is answered; the subject is the client.
  indirect case clientCalled(ClientOperation)
  indirect case clientAnswered(ClientOperation)
}

/// The durable state that a server says it recovered when it started.
package struct Recovered: Hashable, Sendable {
  package var term: Observed<Term>
  package var votedFor: Observed<ServerID?>
  package var lastLog: LogEnd
  package var commitIndex: Observed<LogIndex>

  package init(_ observation: Observation) {
    term = observation.currentTerm
    votedFor = observation.votedFor
    lastLog = LogEnd(index: observation.lastLogIndex, term: observation.lastLogTerm)
    commitIndex = observation.commitIndex
  }
}

/// The index and term of a log's last entry, each known or unknown.
package struct LogEnd: Hashable, Sendable, BitwiseCopyable {
  package var index: Observed<LogIndex>
  package var term: Observed<Term>

  package init(index: Observed<LogIndex>, term: Observed<Term>) {
    self.index = index
    self.term = term
  }
}

extension Statement {
  package var isStart: Bool { if case .started = self { true } else { false } }

  package var changesLog: Bool {
    switch self {
    case .appended, .truncated: true
    default: false
    }
  }

  /// The index up to which the server says that entries are committed.
  package var commitIndex: LogIndex? {
    switch self {
    case .commitIs(let index), .committed(let index, _): return index
    case .applied(let entry): return entry.index
    case .sent(let message):
      guard case .appendEntriesRequest(let request) = message.body else { return nil }
      return request.leaderCommit.value
    default: return nil
    }
  }
}

extension Statement {
  /// The term that the line shows its server to be in; nil where it shows none.
  package var ownTerm: Term? {
    switch self {
    case .inTerm(let term), .becameCandidate(let term), .becameLeader(let term), .leads(let term),
      .voted(_, let term), .votedForNobody(let term):
      term
    case .roleIs(_, let term), .votedForIs(_, let term): term.value
    case .started(let recovered): recovered.term.value
    case .followsLeader, .countedVote, .candidateLog, .logEnd, .appended, .entryFollows, .askedToAppend,
      .acknowledged, .verified, .truncated, .committed, .applied, .appliedThrough, .persisted, .stateHash,
      .hearsAcknowledgement, .received, .sent, .commitIs, .tookSnapshot, .installedSnapshot, .configurationIs,
      .stopped, .clientCalled, .clientAnswered:
      nil
    }
  }
}
