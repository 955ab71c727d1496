import SafetyRules

/// If two servers apply different commands at one index, works back to the request that brought or committed each.
///
/// Raft §5.3 and Figure 3 (State Machine Safety).
///
/// Each applied command may have a suspect, a step of its server that looks wrong. An apply may be logged late, and a service may number
/// its commands without the no-op entries, so a suspect must never be reported before two commands differ.
struct DivergentCommands: StepReader {
  private typealias Command = AppliedCommands.Command

  let step: ReplayedStep

  /// Keeps the first command at an index, and compares the later ones with it until the group first diverges.
  func compare(_ entry: LogEntry, _ witness: Witness) {
    let place = AppliedCommands.place(of: entry.index)
    guard let first = shared.appliedCommands.commands[place], first.entry.index >= entry.index else {
      shared.appliedCommands.commands[place] = command(entry, witness)
      return
    }
    let differs = first.entry.index == entry.index && first.entry.payload != entry.payload
    guard differs, !shared.appliedCommands.hasDiverged else { return }
    shared.appliedCommands.hasDiverged = true
    blameOne(of: first, command(entry, witness))
  }

  private func blameOne(of first: Command, _ second: Command) {
    // If both servers are suspects, the trace does not show which command is the right one.
    guard first.suspect.count + second.suspect.count == 1 else { return }
    let blamed = first.suspect.isEmpty ? second : first
    let other = first.suspect.isEmpty ? first : second
    // If neither applied what was sent, the service numbers or wraps its commands in its own way.
    if let sent = blamed.sent, sent != other.entry.payload { return }
    var found = blamed.suspect[0]
    let position = found.refutation.position
    found.refutation.causes += [first.witness, second.witness].filter { $0.position != position }
    recorder.recordUnlessAlone(found, in: lasting.following.term)
  }

  /// An applied entry with the step of a follower by which it may differ from its leader's.
  private func command(_ entry: LogEntry, _ witness: Witness) -> Command {
    var command = Command(entry: entry, witness: witness, suspect: [])
    let term = lasting.following.term
    guard showsEachRequest(of: term), !hasLed(since: term) else { return command }
    for (request, response) in process.appliedEntries.accepted.reversed()
    where request.value.term == .known(term) {
      guard let sent = request.value.body.append?.entry(at: entry.index)?.payload else { continue }
      if !sent.agrees(with: entry.payload) {
        command.sent = sent
        command.suspect = [findingOfUnstored(entry.index, from: request, acceptedAt: response)]
      }
      return command
    }
    if let found = findingOfEarlyCommit(entry.index, witness) { command.suspect = [found] }
    return command
  }

  private func showsEachRequest(of term: Term) -> Bool {
    lasting.recording.hasEveryMessage && !PossibleEntries(step: step).mayHaveUnseenRequest(of: term)
  }

  private func hasLed(since term: Term) -> Bool {
    lasting.campaigns.all.indices.contains {
      lasting.campaigns[$0].term >= term && lasting.campaigns[$0].leads != nil
    }
  }

  /// The follower accepted a request, but applied another command than the one in it.
  private func findingOfUnstored(
    _ index: LogIndex, from request: Cited<Message>, acceptedAt response: Witness
  ) -> PendingRefutation {
    let miss = LogChanges.missOfStored(.index(index), sent: nil)
    let refutation = Finding(
      group: event.group,
      step: Witness(position: response.position, server: event.server, statement: response.statement),
      values: miss, causes: [request.receipt])
    return PendingRefutation(refutation: refutation)
  }

  /// The follower applied an entry that no request allowed it to commit.
  private func findingOfEarlyCommit(_ index: LogIndex, _ witness: Witness) -> PendingRefutation? {
    let bound = KnownCommits(step: step).asFollower
    let support = LearnedCommit.judge(index, within: max(bound, KnownCommits(step: step).asLeader))
    guard support == .contradicted else { return nil }
    if let unfounded = lasting.following.unfounded, unfounded.previous.index >= index {
      return unfounded.finding(for: index)
    }
    if index <= lasting.following.leaderCommit {
      let miss = CommitIndex.missOfBound(bound, index, isAnnounced: true)
      return recorder.finding(witness.statement, miss).triggered(by: lasting.following.commitRequest?.receipt)
    }
    guard index >= lasting.commitBounds.firstNewIndex else { return nil }
    let miss = CommitIndex.missOfBound(lasting.following.leaderCommit, index, isAnnounced: false)
    return recorder.finding(witness.statement, miss)
  }
}
