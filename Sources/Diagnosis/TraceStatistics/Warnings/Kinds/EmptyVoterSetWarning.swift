import TraceCore

extension WarningKind {
  /// A server knows no voters.
  public static let emptyVoterSet = WarningKind(
    name: "EmptyVoterSet", category: .noLeader,
    summary: "a server knows no voters",
    meaning:
      "A server's configuration has no voters, so it cannot start an election, and it has found no leader.",
    causes: "Usually the cluster was never bootstrapped, or the server never joined it.",
    remedy: "Check the bootstrap and join settings, and that enough servers have started.",
    outcome: { warning, words in warning.servers.first.map { "\(words.name($0)) found no leader" } },
    rule: { evidence in
      guard evidence.endsWithoutLeader else { return [] }
      let group = evidence.group
      // A report counts if the server took no step of Raft after it.
      let reports = evidence.reports(.noVoters).filter { report in
        guard let line = report.lines.last, let last = group.history(of: report.server)?.last?.position else {
          return true
        }
        return last.file == line.file && last <= line
      }
      let configurations = evidence.all(ConfigurationUse.self).filter {
        group.symbols[$0.configuration].voters.isEmpty
          && group.history(of: $0.server)?.lastConfiguration == $0.configuration
      }
      return [any Fact](joining: reports, configurations)
    })
}
