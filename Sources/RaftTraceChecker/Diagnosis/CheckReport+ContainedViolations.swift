import TraceFormat

extension CheckReport {
  /// The groups whose violations only show that servers lost their own state, which left the data of the others intact.
  ///
  /// Empty unless a known program wrote the logs: for an implementer, the loss itself is the fault.
  func groupsWithContainedViolations(_ statistics: StatisticsReport?) -> Set<GroupID> {
    guard verdict == .violates, let statistics,
      statistics.clusters.contains(where: { $0.situation?.programs.isEmpty == false })
    else { return [] }
    // Two servers with one ID may each have voted or acknowledged for it.
    let causes = statistics.clusters.flatMap(\.incidents).map(\.cause?.name)
    guard !causes.contains("DuplicateIdentity") else { return [] }
    let ofProperties = violations.map {
      (group: $0.group, server: $0.forgetfulServer, time: $0.witnesses.last?.position.time)
    }
    let ofSteps = ownRefutations.map {
      (group: $0.group, server: $0.isLossOfState ? $0.server : nil, time: $0.position.time)
    }
    let findings = Dictionary(grouping: ofProperties + ofSteps, by: \.group)
    let suspected = Set(
      possibleLosses.map(\.group) + rivals.map(\.group)
        + statistics.warnings.filter { $0.kind == .suspectedLostWrites }.map(\.group))
    let parts = Dictionary(grouping: statistics.groups, by: \.group)
    let contained = findings.filter { group, findings in
      findings.allSatisfy { finding in
        let loss = finding.server.flatMap { server in
          parts[group]?.lazy.compactMap { $0.harmlessLosses[server] }.first
        }
        return loss.map { finding.time.isAtOrAfter($0) } == true
      }
    }
    return Set(contained.keys).subtracting(suspected)
  }
}

extension Finding {
  /// The server, if the violation says no more than that it lacks what it had stored.
  fileprivate var forgetfulServer: ServerID? {
    switch values {
    case .lowersTerm, .lowersCommit, .forgetsVote: culprit
    case .durableTermLost(let server, _, _), .durableEntriesLost(let server, _, _),
      .commitBeyondLog(let server, _, _):
      server
    default: nil
    }
  }
}

extension Finding {
  fileprivate var isLossOfState: Bool {
    [.restartKeepsTerm, .restartKeepsVote, .restartKeepsLog].contains(breaches.first?.rule)
  }
}
