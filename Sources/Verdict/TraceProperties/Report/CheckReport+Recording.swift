import TraceCore

/// Withdraws the findings that are artifacts of how the trace was recorded.
extension CheckReport {
  /// Withdraws the findings that rely on a server's lines after a restart that its old process seems to have survived.
  mutating func excuse(_ killed: [KilledInstance]) {
    guard !killed.isEmpty else { return }
    var first: KilledInstance?
    func isAffected(_ lines: [Witness], _ group: GroupID, isViolation: Bool = true) -> Bool {
      let instance = killed.first { instance in
        instance.group == group
          && lines.contains {
            $0.server == instance.server && $0.position.file == instance.start.file
              && $0.position >= instance.start
          }
      }
      if isViolation { first = first ?? instance }
      return instance != nil
    }
    conformance?.withdraw(
      refutations: { isAffected($0.lines, $0.group) },
      deviations: { isAffected($0.lines, $0.group, isViolation: false) })
    withdraw(forWantOf: "which process wrote each line") { isAffected($0.witnesses, $0.group) }
    if let first { reservation = .killedInstance(first) }
    decide()
  }

  /// Withdraws the findings that compare the files of separate runs.
  mutating func separate(runs files: (String, String)) {
    conformance?.withdraw(refutations: \.spansFiles, deviations: \.spansFiles)
    withdraw(forWantOf: ServerNames.clusterNeed) { Set($0.witnesses.map(\.position.file)).count > 1 }
    reservation = .separateRuns(files.0, files.1)
    decide()
  }

  /// Withdraws the findings that rely on a received message whose term the sender's later lines show to be outdated.
  mutating func excuse(_ terms: OutdatedTerms) {
    let counting = [.leaderHasVotes, .commitNeedsQuorum, .acknowledgesOnlyVerified] as [ReplayRequirement]
    conformance?.withdraw(
      refutations: { line in
        line.nearMisses.allSatisfy { counting.contains($0.requirement) }
          && terms.mayHaveCountedOutdatedResponse(line.server, in: line.group)
      }, deviations: { _ in false })
    withdraw(forWantOf: "the term in which each message was built") { violation in
      guard let clash = violation.wordedClash else { return false }
      switch clash {
      case .electedWithoutQuorum(let server, _, _, _), .committedWithoutQuorum(let server, _, _, _, _):
        return terms.mayHaveCountedOutdatedResponse(server, in: violation.group)
      case .entryTermAheadOfServer(_, _, let term):
        return terms.mayBeMixed(term: term, in: violation.group)
      case .leaderLacksCommitted(_, _, _, let index, _, let term):
        // The last three witnesses are the commit, the campaign and the election.
        if let commit = violation.witnesses.dropLast(2).last,
          terms.mayHaveMixedCommit(index, term: term, at: commit.server, in: violation.group)
        {
          return true
        }
      default: break
      }
      return violation.witnesses.contains { line in
        guard case .countedVote = line.statement else { return false }
        return terms.mayHaveCountedOutdatedResponse(line.server, in: violation.group)
      }
    }
    decide()
  }
}

extension Refutation {
  fileprivate var lines: [Witness] {
    causes + [Witness(position: position, server: server, statement: shown)]
  }

  fileprivate var spansFiles: Bool { causes.contains { $0.position.file != position.file } }
}
