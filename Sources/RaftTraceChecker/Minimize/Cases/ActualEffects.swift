import TraceFormat

/// Reads from the line of a wrong step what the server has done.
struct ActualEffects {
  private let record: StepRecord
  private let given: GivenState

  private let isAboutCommit: Bool

  init(of story: ViolationStory, _ record: StepRecord, in setting: CaseSetting) {
    self.record = record
    given = setting.given

    let rules: [Rule?] = [
      .commitNeedsQuorum, .commitNeedsCurrentTerm, .commitWithinLog, .commitNeedsCause,
    ]
    let properties: [PropertyKind?] = [.commitQuorum, .commitCurrentTerm, .commitLeLast]
    isAboutCommit =
      rules.contains(record.breach?.rule) || properties.contains(story.subject.property)
  }

  /// The lowest term that the server has after the step.
  var term: Term? { record.result.state.term.lowerBound }
  var isRestart: Bool { record.restartPlace != nil }

  /// The effects that these inputs can have had, the most telling first.
  func effects(of inputs: [CaseInput]) -> [ActualEffect] {
    // The line that removes an entry shows no effect of keeping its configuration.
    let keepsConfiguration = record.breach?.rule == .configurationIsLatest && record.step.statement.showsLog
    guard !keepsConfiguration else { return [] }
    let all = ofTally ?? stated(by: record.step.statement, inputs)
    return all.filter { follows($0, from: inputs) }.uniqued
  }

  /// The vote that the server gave to a request that interrupted another.
  func effect(ofInterruption request: Message) -> ActualEffect? {
    let later = record.states.dropFirst(record.inputs.interruption ?? record.states.count)
    let isGranted = later.contains {
      $0.state.votedFor == .known(request.source) && $0.state.term.exact == request.term
    }
    return isGranted ? .vote(request.source) : nil
  }

  /// Whether the inputs have a kind of message that can have the effect.
  private func follows(_ effect: ActualEffect, from inputs: [CaseInput]) -> Bool {
    let messages = inputs.flatMap(\.messages)
    let hasLogRequest = messages.contains(where: \.isLogRequest)
    switch effect {
    case .grantsVote: return messages.contains { $0.body.candidateLogEnd != nil }
    case .accepts, .rejects, .acknowledges: return hasLogRequest
    case .holds, .lacks, .commits, .commitAtMost, .appliesAgain:
      return hasLogRequest || inputs.contains(where: \.isRestart)
        || record.result.state.role == .known(.leader)
    case .uses(let configuration):
      return inputs.contains { if case .change(configuration, _) = $0 { true } else { false } }
    default: return true
    }
  }

  /// A line has no statement for a wrong `matchIndex`.
  private var ofTally: [ActualEffect]? {
    guard let breach = record.breach, let follower = breach.follower, case .index(let index)? = breach.found
    else {
      return nil
    }
    switch breach.rule {
    case .matchWasAcknowledged, .matchWithinLog: return [.matchAtLeast(follower, index)]
    case .matchDoesNotFall: return [.matchAtMost(follower, index)]
    default: return []
    }
  }

  private func stated(by statement: Statement, _ inputs: [CaseInput]) -> [ActualEffect] {
    if isRestart { return lostState }
    let log = ofLog(inputs)
    switch statement {
    case .inTerm(let term): return [.termAtMost(term), .termAtLeast(term)]
    case .becameCandidate(let term): return [.role(.candidate), .termAtMost(term)]
    case .becameLeader, .leads, .roleIs(.leader, _): return [.role(.leader)]
    case .roleIs(let role, let term):
      let campaigns = role == .candidate || role == .preCandidate
      let terms = term.value.map { [ActualEffect.termAtMost($0), .termAtLeast($0)] } ?? []
      return (campaigns ? [.role(role)] : []) + terms
    case .voted(let candidate, _), .votedForIs(let candidate?, _):
      let isAsked = inputs.flatMap(\.messages).last.map {
        $0.body.type == .requestVoteRequest && $0.source == candidate
      }
      return [isAsked == true ? .grantsVote : .vote(candidate)]
    case .votedForNobody, .votedForIs(nil, _): return [.vote(nil)]
    case .countedVote(let voter, _): return [.countsVote(voter)]
    case .candidateLog: return log
    case .logEnd: return log + unstored(inputs)
    case .installedSnapshot:
      return inputs.flatMap(\.messages).last?.body.type == .installSnapshotRequest ? log : []
    case .appended(let entry), .entryFollows(let entry, _): return [.holds(withoutPayload(entry))] + log
    case .truncated(let index): return [.lacks(givenEntry(at: index))]
    case .acknowledged(let index): return [.accepts, .acknowledges(index)] + log
    case .committed(let index, let term): return ofCommit(LogEntry(index: index, term: term))
    case .commitIs(let index), .appliedThrough(let index): return ofCommit(record.result.log[index])
    case .applied(let entry):
      let isRepeated = entry.index <= given.lastApplied ?? .zero
      return [isRepeated ? .appliesAgain(entry.index) : .commits(withoutPayload(entry))]
    case .sent(let message): return ofSending(message, inputs)
    case .tookSnapshot(let snapshot):
      return [.compacts(LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm))]
    case .configurationIs(let id): return [.uses(record.symbols[id])]
    case .clientAnswered: return [.answersRead]
    case .started, .followsLeader, .askedToAppend, .verified, .persisted, .stateHash, .hearsAcknowledgement,
      .received, .stopped, .clientCalled:
      return []
    }
  }

  private var lostState: [ActualEffect] {
    let state = record.result.state
    let term = state.term.value.map(ActualEffect.termAtMost)
    let keepsTerm = state.term.agrees(with: given.term)
    let hasVoted = (given.known.state.votedFor.value ?? nil) != nil
    let vote =
      keepsTerm && hasVoted ? state.votedFor.value.map(ActualEffect.vote) : nil
    return (keepsTerm ? [] : term.asList) + vote.asList + lostEntry.asList
  }

  private func ofCommit(_ entry: LogEntry) -> [ActualEffect] {
    let falls = entry.index < given.known.state.commitIndex.lowerBound ?? .zero
    return [falls ? .commitAtMost(entry.index) : .commits(withoutPayload(entry))]
  }

  private func ofSending(_ message: Message, _ inputs: [CaseInput]) -> [ActualEffect] {
    let term = message.term.value.map(ActualEffect.termAtMost).asList
    switch message.body {
    case .requestVoteRequest: return [.role(.candidate)] + term + lostEntry.asList
    case .preVoteRequest: return [.role(.preCandidate)] + lostEntry.asList
    case .requestVoteResponse: return (message.body.isPositive == true ? [.grantsVote] : []) + term
    case .preVoteResponse: return message.body.isPositive == true ? [.grantsVote] : []
    case .appendEntriesRequest(let request):
      let commit = isAboutCommit ? request.leaderCommit.value.map { ofCommit(record.result.log[$0]) } : nil
      return [.role(.leader)] + (commit ?? [])
    case .installSnapshotRequest, .timeoutNow: return [.role(.leader)]
    case .appendEntriesResponse, .installSnapshotResponse:
      guard message.body.isPositive == false else {
        return [.accepts] + message.body.reachedIndex.map(ActualEffect.acknowledges).asList + term
      }
      return term + [.rejects]
    case .readIndexRequest, .readIndexResponse: return []
    }
  }

  // MARK: Logs

  /// The first entry that is lost, the first that is new, the first that conflicts with a request, and the last.
  private func ofLog(_ inputs: [CaseInput]) -> [ActualEffect] {
    let log = record.result.log
    let new = turningPoints.first { index in
      let isNew =
        index > given.lastKnownIndex || !log[index].term.agrees(with: Observed(given.term(at: index)))
      return log[index].term.isKnown && isNew
    }
    let conflict = requestedEntries(inputs).first { !log[$0.index].term.agrees(with: $0.term) }?.index
    let held = [new, conflict, record.result.state.lastLogIndex.value].compactMap(\.self).filter {
      $0 > .zero
    }
    return lostEntry.asList + held.map { .holds(withoutPayload(log[$0])) }
  }

  private var lostEntry: ActualEffect? {
    let lost = turningPoints.first { index in
      let isBeyondEnd = index > record.result.state.lastLogIndex.value ?? LogIndex(.max)
      let isReplaced = !record.result.log[index].term.agrees(with: Observed(given.term(at: index)))
      return index <= given.lastKnownIndex && (isBeyondEnd || isReplaced)
    }
    return lost.map { .lacks(givenEntry(at: $0)) }
  }

  /// The last entry of the request, if the log ends before it.
  private func unstored(_ inputs: [CaseInput]) -> [ActualEffect] {
    guard let last = requestedEntries(inputs).last, let end = record.result.state.lastLogIndex.value,
      end < last.index
    else { return [] }
    return [.lacks(withoutPayload(last))]
  }

  /// The indices at which the log before the step and the log after it can begin to differ.
  private var turningPoints: [LogIndex] {
    let starts = (given.runs + record.result.log.runs).map(\.indices.lowerBound)
    let ends = [given.lastKnownIndex] + record.result.state.lastLogIndex.value.asList
    return Set(starts + ends.map(\.next)).sorted()
  }

  private func requestedEntries(_ inputs: [CaseInput]) -> [LogEntry] {
    inputs.flatMap(\.messages).last?.appendEntries?.shownEntries ?? []
  }

  private func givenEntry(at index: LogIndex) -> LogEntry {
    LogEntry(index: index, term: Observed(given.term(at: index)))
  }

  /// The model's entries have no content.
  private func withoutPayload(_ entry: LogEntry) -> LogEntry {
    LogEntry(index: entry.index, term: entry.term)
  }
}
