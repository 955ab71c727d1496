import SafetyRules

/// Refines the blame by the messages in a specification's network.
extension SpecificationRules {
  /// What the messages show of a wrong step: that it obeyed a wrong message, or which requirement it ignored.
  func refined(_ finding: Finding) -> Finding {
    if var sending = wrongSending(behind: finding) {
      sending.causes.append(finding.lastLine)
      return refined(sending)
    }
    guard !finding.isProven, let proof = refutation(of: finding.server, in: index.step(of: finding)) else {
      return countedCopy(finding) ?? finding
    }
    guard proof.rule == finding.rule else { return countedCopy(proof) ?? proof }
    return finding.confirmed(by: proof)
  }

  /// An append without a leader, if it copies the entry of a deposed one that then counts it.
  private func countedCopy(_ finding: Finding) -> Finding? {
    guard finding.breaks(.onlyLeaderAppends) else { return nil }
    for commit in findings {
      guard case .countsLaterTerm(_, finding.lastLine.server, let term) = commit.values,
        let entry = commit.step.committedEntry,
        let copy = index.copies[entry]?.first(where: { $0.step == index.step(of: finding) })
      else { continue }
      let fault = Values.acceptsFromOldLeader(entry, leader: commit.server, ownTerm: term)
      var faulty = faultyStep(fault, copy, .inTerm(term), because: [])
      faulty.rest(on: finding.causes + commit.witnesses)
      return faulty
    }
    return nil
  }

  /// The replay's finding about a server's step, unless it is a symptom or is often harmless.
  private func refutation(of server: ServerID, in step: Int) -> Finding? {
    refutations.first { index.step(of: $0) == step && $0.server == server && $0.isDecisive }
  }

  /// The earlier step that wrongly sent the message on which a server acts, or one of the copies that it commits.
  private func wrongSending(behind finding: Finding) -> Finding? {
    guard let change = index.change(of: finding) else { return nil }
    if let sending = wrongSending(behind: change) ?? misstatedLog(behind: finding, change) { return sending }
    guard finding.isRefutation, let entry = (finding.misledCommit ?? finding.step).committedEntry else {
      return nil
    }
    for copy in index.copies[entry] ?? [] where copy.step < change.step {
      let storing = index.changes[copy.step].first { $0.id == copy.server }
      guard var sending = storing.flatMap(wrongSending(behind:)) else { continue }
      sending.causes += index.witnesses(at: [copy.step])
      return sending
    }
    return nil
  }

  private func wrongSending(behind change: ServerChange) -> Finding? {
    for (_, sending) in index.requests(behind: change) where sending.step < change.step {
      if let wrong = refutation(of: sending.id, in: sending.step) { return wrong }
    }
    return nil
  }

  /// The request by which a vote for a stale log was right; the replay lists only some of a fault's repetitions.
  private func misstatedLog(behind finding: Finding, _ change: ServerChange) -> Finding? {
    guard finding.isRecorded, case .votesForStaleLog(_, let theirs, let own) = finding.values,
      let offered = theirs.position,
      findings.contains(where: { $0.breaks(.requestShowsOwnLog) })
    else { return nil }
    for (message, sending) in index.requests(behind: change) {
      guard case .requestVoteRequest(let request) = message.body, let claimed = request.lastLog.value,
        UpToDateVote.judge(candidate: claimed, voter: own.position) == .supported
      else { continue }
      let miss = Values.breaks(.requestShowsOwnLog, expected: .position(offered), found: .position(claimed))
      let line = Witness(
        position: index.states[sending.step].position, server: sending.id, statement: .sent(message))
      return inStates(Finding(group: index.group, step: line, values: miss, causes: []))
    }
    return nil
  }
}
