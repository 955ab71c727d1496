package import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// Says what a line states, in the present tense and with the server first.
  package func sentence(_ statement: Statement, of server: ServerID) -> String {
    let n = name(server)
    return switch statement {
    case .started(let recovered): "\(n) starts" + phrase(recovered, of: server)
    case .inTerm(let term): "\(n) is in term \(term)"
    case .becameCandidate(let term): "\(n) becomes candidate in term \(term)"
    case .becameLeader(let term): "\(n) becomes leader in term \(term)"
    case .leads(let term): "\(n) is leader in term \(term)"
    case .followsLeader(let leader, let term): "\(n) follows \(name(leader)) as leader in term \(term)"
    case .voted(let candidate, let term): "\(n) votes for \(name(candidate, from: server)) in term \(term)"
    case .votedForNobody(let term): "\(n) has not voted in term \(term)"
    case .countedVote(let voter, let term):
      "\(n) counts \(voter == server ? "its own vote" : "the vote of \(name(voter))") in term \(term)"
    case .candidateLog(server, let term, let log):
      "\(n) requests votes in term \(term)" + (phrase(log).map { "; its log \($0)" } ?? "")
    case .candidateLog(let candidate, let term, let log):
      "\(n) receives \(name(candidate))'s vote request for term \(term)"
        + (phrase(log).map { "; \(name(candidate))'s log \($0)" } ?? "")
    case .logEnd(let log): phrase(log).map { "\(n)'s log \($0)" } ?? "\(n) has a log"
    case .appended(let entry): "\(n) appends \(phrase(entry))"
    case .entryFollows(let entry, .zero) where entry.index == LogIndex(1):
      "\(n)'s log begins with \(phrase(entry))"
    case .entryFollows(let entry, let prevTerm):
      "\(n)'s \(phrase(entry)) follows an entry of term \(prevTerm)"
    case .askedToAppend(let previous):
      "\(n) is asked to append after entry \(previous.index) (term \(previous.term))"
    case .acknowledged(let index): "\(n) acknowledges entries up to index \(index)"
    case .hearsAcknowledgement(let other, let index):
      "\(n) receives \(name(other))'s acknowledgement of entries up to index \(index)"
    case .verified(let index):
      "\(n) receives a request that covers its log up to index \(index), and none that goes further"
    case .truncated(let index): "\(n) truncates its log from index \(index)"
    case .committed(let index, let term):
      index == .zero
        ? "\(n) has committed nothing" : "\(n) commits up to \(phrase(LogEntry(index: index, term: term)))"
    case .applied(let entry): "\(n) applies \(phrase(entry))"
    case .appliedThrough(let index):
      index == .zero ? "\(n) has applied nothing" : "\(n) has applied up to index \(index)"
    case .persisted(let persistence): "\(n) \(phrase(persistence))"
    case .stateHash(let index, let hash): "\(n)'s state machine has hash \(phrase(hash)) at index \(index)"
    case .received(let message): receives(message, server)
    case .sent(let message): sends(message, server)
    case .roleIs(let role, let term): "\(n) is \(role.word)" + phrase(term, after: "in")
    case .votedForIs(let candidate, let term):
      "\(n)'s vote" + phrase(term, after: "in") + " is for "
        + (candidate.map { name($0, from: server) } ?? "nobody")
    case .commitIs(let index): "\(n)'s commit index is \(index)"
    case .tookSnapshot(let snapshot): "\(n) takes a snapshot up to \(phrase(snapshot.lastIncluded))"
    case .installedSnapshot(let snapshot):
      "\(n) installs a snapshot up to \(phrase(snapshot.lastIncluded))"
    case .configurationIs(let configuration): "\(n)'s configuration is \(phrase(configuration))"
    case .stopped: "\(n) stops"
    case .clientCalled(let operation): asks(operation)
    case .clientAnswered(let operation): isAnswered(operation)
    }
  }

}
