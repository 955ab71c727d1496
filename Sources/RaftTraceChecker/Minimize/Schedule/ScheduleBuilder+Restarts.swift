import RaftModel
import TraceFormat
import TraceHistory

/// Starts, crashes, client calls and plain observations.
extension ScheduleBuilder {
  mutating func takeStart(_ line: Line) -> Int? {
    let i = line.server
    // A start that is the server's first line belongs to its initial state and is no restart.
    guard seen.contains(i) else { return nil }
    let followsCrash = steps.open(of: i).map { steps[$0].awaitsStart } ?? false
    let step = followsCrash ? join(line) : begin(.restart(i), at: i, line)
    if let step { steps[step].awaitsStart = false }
    self[i].restart()
    return step
  }

  mutating func takeCrash(_ line: Line) -> Int? {
    if let step = steps.open(of: line.server), steps[step].awaitsStart { return join(line) }
    let step = begin(.restart(line.server), at: line.server, line)
    steps[step].awaitsStart = true
    return step
  }

  mutating func takeCall(_ operation: ClientOperation, _ line: Line) -> Int? {
    let i = line.server
    guard self[i].role == .leader else { return join(line) }
    guard operation.action == .known(.read) else { return beginAppend(line, awaitsEntry: true) }
    features.options.hasReads = true
    self[i].beginRound()
    return begin(.requestRead(i), at: i, line)
  }

  mutating func takeLeader(_ leader: ServerID, _ line: Line) -> Int? {
    if let j = numbers[leader] { payloads.note(leader: j, of: currentTerm(at: line)) }
    return join(line)
  }

  /// Infers a vote, an election win or a commit from a line that only shows state.
  mutating func takeObserved(_ line: Line) -> Int? {
    let i = line.server
    let shown = line.event.observation
    guard seen.contains(i), shown.moment == .after else { return join(line) }
    if shown.role == .known(.leader), self[i].role == .candidate, currentTerm(at: line) == self[i].currentTerm
    {
      return takeWin(line)
    }
    if let step = takeSeenVote(line) { return step }
    if let commit = shown.commitIndex.value, commit > self[i].commitIndex, !survey.events.contains(.committed)
    {
      return takeCommit(CommitAdvance(index: commit), line)
    }
    return join(line)
  }

  /// Infers a campaign from a self-vote in a higher term, and a granted vote from a vote for another server.
  private mutating func takeSeenVote(_ line: Line) -> Int? {
    let i = line.server
    let shown = line.event.observation
    guard case .known(let vote?) = shown.votedFor, let candidate = numbers[vote],
      let term = shown.currentTerm.value
    else { return nil }
    let isNew = term > self[i].currentTerm || self[i].votedFor == nil
    guard isNew else { return nil }
    if candidate == i { return term > self[i].currentTerm ? takeSeenCampaign(line) : nil }
    guard survey.hides(.requestVoteRequest), survey.events.isDisjoint(with: [.voteGranted]) else {
      return nil
    }
    note(Campaign(candidate: candidate, term: term, isPreVote: false), by: i)
    return takeGrant(to: candidate, term: term, isPreVote: false, line)
  }

  private mutating func takeSeenCampaign(_ line: Line) -> Int? {
    if let step = steps.open(of: line.server), steps[step].mayCampaign, !steps[step].hasOwnVote {
      steps[step].hasOwnVote = true
      return join(line)
    }
    return beginCampaign(withOwnVote: line)
  }
}
