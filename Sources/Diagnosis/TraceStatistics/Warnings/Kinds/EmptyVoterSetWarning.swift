import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server knows no voters.
  public static let emptyVoterSet = WarningKind(
    name: "EmptyVoterSet", category: .noLeader,
    summary: "a server knows no voters",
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
