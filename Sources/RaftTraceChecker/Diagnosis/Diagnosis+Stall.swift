extension Diagnosis {
  /// The stall at the end of a run that none of its wrong steps can explain, and that so points to a second bug.
  package func stallBesideFault(in report: CheckReport) -> ClusterWarning? {
    let suspected = report.suspicion
    guard let group = story?.group ?? suspected?.group else { return nil }
    let blamed = story?.wrongStep ?? suspected?.step

    return warnings.first { warning in
      guard let stall = warning.missingStep, stall.lastsToEnd, !stall.isProbable else {
        return false
      }
      let findings = report.findings.filter { $0.group == warning.group }
      let isViolated = warning.group == group || !findings.isEmpty
      // After damage, correct servers may wait forever.
      if isViolated, !report.damage.isEmpty { return false }
      let steps = (warning.group == group ? blamed.asList : []) + findings.flatMap(\.wrongLines)
      // No election reads a commit index, so a wrong one cannot keep a running quorum from electing a leader.
      let commits = stall.kind == .noLeaderElected ? steps.filter { $0.statement.commitIndex != nil } : []
      let candidates = steps.filter { step in !commits.contains { $0.position == step.position } }
      return !candidates.contains(where: stall.mayFollow)
    }
  }
}

extension Finding {
  /// The line that is to blame, or else all that prove it.
  fileprivate var wrongLines: [Witness] {
    if isRefutation { return [step] }
    let blamed = witnesses.filter { $0.position == firstUnexplained }
    return blamed.isEmpty ? witnesses : blamed
  }
}

extension Stall {
  /// Whether a wrong step that did no damage may have caused it.
  fileprivate func mayFollow(from step: Witness) -> Bool {
    let isAboutElections = warningKind.category == .noLeader
    // A vote only decides who leads, and any leader must replicate.
    if step.statement.isAboutVotes { return isAboutElections }
    // A wrong configuration concerns every server.
    if case .configurationIs = step.statement { return true }
    let involved = [server] + peer.asList + waiting + voters
    return involved.contains(step.server)
  }
}

extension Statement {
  fileprivate var isAboutVotes: Bool {
    switch self {
    case .becameCandidate, .voted, .votedForNobody, .votedForIs, .countedVote, .candidateLog: true
    case .sent(let message): [.requestVoteRequest, .requestVoteResponse].contains(message.body.type)
    default: false
    }
  }
}
