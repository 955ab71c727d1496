/// Finds entries that are missing from new leaders, by comparing the ends of logs at votes and starts.
///
/// Memory grows with the number of terms; client writes are sampled up to a limit.
package struct MissingEntries {
  private struct TermOfGroup: Hashable {
    var group: GroupID
    var term: Term
  }

  /// The number of sampled writes at which every second one is dropped and `stride` doubles.
  private static let momentMaximum = 4096

  private var candidates: [Candidacy: (end: LogPosition, at: Stamp)] = [:]
  /// The longest log that ends in each term.
  private var longest:
    [TermOfGroup: (server: ServerID, index: LogIndex, commit: LogIndex?, at: SourcePosition)] = [:]
  /// Every `stride`-th acknowledged write.
  private var writes: [Stamp] = []
  private var writeCount = 0
  private var stride = 1

  package init() {}

  package mutating func consider(_ event: TraceEvent) {
    // Of all messages, only a vote request shows a candidate's log.
    guard event.messageType.mayEqual(.requestVoteRequest) else { return }
    switch event.kind {
    case .start: noteLog(of: event)
    case .voteDecided(let vote):
      noteLog(of: event)
      if !vote.isPreVote {
        note(vote.candidate, in: vote.term, LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm), event)
      }
    case .messageSent(let message), .messageReceived(let message):
      guard case .requestVoteRequest(let request) = message.body else { return }
      note(
        message.source, in: message.term, LogEnd(index: request.lastLogIndex, term: request.lastLogTerm),
        event)
    case .clientReturned(let operation):
      if operation.action == .known(.write), operation.outcome == .known(.succeeded) {
        noteWrite(Stamp(event))
      }
    default: break
    }
  }

  private mutating func noteLog(of event: TraceEvent) {
    noteLog(event.observation.logEnd, of: event.server, event)
  }

  private mutating func noteLog(_ end: LogEnd, of server: ServerID, _ event: TraceEvent) {
    guard let index = end.index.value, let term = end.term.value else { return }
    let key = TermOfGroup(group: event.group, term: term)
    // Of two equally long logs, the one with the lower source position is kept.
    if let known = longest[key], (known.index, event.position) >= (index, known.at) { return }
    longest[key] = (
      server, index, server == event.server ? event.observation.commitIndex.value : nil, event.position
    )
  }

  private mutating func note(
    _ candidate: ServerID, in term: Observed<Term>, _ end: LogEnd, _ event: TraceEvent
  ) {
    noteLog(end, of: candidate, event)
    guard let term = term.value, let index = end.index.value, let last = end.term.value else { return }
    let key = Candidacy(group: Int(event.group.rawValue), server: candidate, term: term)
    var log = (end: LogPosition(term: last, index: index), at: Stamp(event))
    if let known = candidates[key] {
      // A campaign that a crash undid may be repeated with a better log, and a request may arrive long after the election.
      let earliest = [known.at.time.value, event.time.value].compactMap { $0 }.min()
      if (known.end, event.position) >= (log.end, known.at.position) { log = known }
      log.at.time = Observed(earliest)
    }
    candidates[key] = log
  }

  private mutating func noteWrite(_ stamp: Stamp) {
    writeCount += 1
    guard writeCount.isMultiple(of: stride) else { return }
    writes.append(stamp)
    guard writes.count == Self.momentMaximum else { return }
    writes = writes.indices.filter { !$0.isMultiple(of: 2) }.map { writes[$0] }
    stride *= 2
  }

  /// The first leader that lacked each term's entries, ordered by group and term.
  ///
  /// Logs of separate periods are not compared.
  ///
  /// - Parameter hasLed: whether a server, by its canonical name, won a term of a group.
  package func all(
    in lifetimes: ClusterLifetimes, _ symbols: TraceSymbols, hasLed: (GroupID, ServerID, Term) -> Bool
  ) -> [AbandonedEntries] {
    // Histories do not say to which of several groups a write went.
    let isOneGroup = Set(candidates.keys.map(\.group)).count == 1
    var reported: Set<TermOfGroup> = []
    let ordered = candidates.sorted {
      ($0.key.group, $0.key.term, $0.key.server) < ($1.key.group, $1.key.term, $1.key.server)
    }
    return ordered.compactMap { candidacy, log in
      let key = TermOfGroup(group: GroupID(UInt32(candidacy.group)), term: log.end.term)
      let leader = symbols.canonical(candidacy.server)
      guard let held = longest[key], held.index > log.end.index, hasLed(key.group, leader, candidacy.term),
        case let holder = symbols.canonical(held.server)
      else { return nil }
      let periods = lifetimes.periods.first { $0.groups.contains(key.group) }
      guard periods?.gap(in: [ServerLine(holder, held.at), ServerLine(leader, log.at.position)]) == nil,
        reported.insert(key).inserted
      else { return nil }
      return AbandonedEntries(
        group: key.group, leader: leader, term: candidacy.term, elected: log,
        holder: holder,
        held: (held.index, held.at), wereCommitted: held.commit ?? .zero > log.end.index,
        acknowledged: isOneGroup ? writes(before: log.at) : nil)
    }
  }

  private func writes(before election: Stamp) -> (count: Int, at: SourcePosition)? {
    let earlier = writes.filter { $0.duration(to: election) != nil }
    return earlier.last.map { (earlier.count * stride, $0.position) }
  }
}
