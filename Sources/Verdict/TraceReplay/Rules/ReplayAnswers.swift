import TraceCore

/// What a server must have on disk because another server received its vote or acknowledgement.
///
/// Raft Figure 2: persistent state is updated before responding. A delivered reply therefore proves durability even if no line
/// shows a write (`SourceDialect.durability`).
extension Replay {
  /// Records a delivered vote or acknowledgement.
  mutating func noteAnswer(_ message: Message, _ line: ReplayLine) {
    guard line.dialect.durability == .onEvidence, !line.dialect.reusesIdentities, line.dialect.isOrdered,
      line.showsEveryCause, message.source != line.event.server, let term = message.term.value,
      let s = slot(of: message.source, beside: line.slot),
      // If the sender has moved on to a later term, the entries may have been replaced since.
      servers[s].term == term
    else { return }
    var witness: Witness { line.witness(.received(message)) }
    switch message.body {
    case .requestVoteResponse(let response) where response.voteGranted == .known(true):
      servers[s].answered = AnsweredTerm(term: term, candidate: line.event.server, witness: witness)
    case .appendEntriesResponse(let response) where response.success == .known(true):
      if servers[s].answered?.term ?? .zero < term {
        servers[s].answered = AnsweredTerm(term: term, candidate: nil, witness: witness)
      }
      guard let index = response.matchIndex.value, index > servers[s].log.heard else { return }
      servers[s].log.noteHeard(through: index)
      servers[s].lines.heard = witness
    default: break
    }
  }

  /// Checks that a server restarts with the state that its delivered replies promised.
  mutating func checkAnswers(_ line: ReplayLine) {
    let server = servers[line.slot]
    let shown = line.event.observation
    var (misses, causes): ([NearMiss], [Witness?]) = ([], [])
    if let answered = server.answered, let recovered = shown.currentTerm.value {
      findings.tested()
      if recovered < answered.term {
        misses.append(
          NearMiss(of: .restartKeepsTerm, expected: .term(answered.term), found: .term(recovered)))
      } else if recovered == answered.term, let candidate = answered.candidate,
        case .known(let vote) = shown.votedFor, vote != candidate
      {
        misses.append(NearMiss(of: .restartKeepsVote, expected: .server(candidate), found: .server(vote)))
      }
      if !misses.isEmpty { causes.append(answered.witness) }
    }
    if let recovered = shown.lastHeldIndex, server.log.heard > .zero {
      findings.tested()
      // The last request may have truncated the log before any line showed it.
      if recovered < server.log.heard, !server.mayHaveStored(through: recovered) {
        misses.append(
          NearMiss(of: .restartKeepsLog, expected: .index(server.log.heard), found: .index(recovered)))
        causes.append(server.lines.heard)
      }
    }
    guard !misses.isEmpty else { return }
    servers[line.slot].answered = nil
    findings.refute(line, .started(Recovered(shown)), misses, because: causes)
  }
}

/// The latest term in which a server's vote or acknowledgement was delivered.
struct AnsweredTerm {
  var term: Term
  /// The candidate that it voted for; nil for an acknowledgement.
  var candidate: ServerID?
  /// The line in which the answer arrives.
  var witness: Witness
}
