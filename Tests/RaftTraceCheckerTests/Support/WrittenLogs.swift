import RaftTraceChecker
import TraceFormat

/// The logs of a cluster that a test writes.
protocol WrittenLogs: Sendable {
  func check() throws -> CheckResult
}

extension WrittenLogs {
  /// A copy with further lines.
  func then(_ write: (inout Self) -> Void) -> Self {
    var copy = self
    write(&copy)
    return copy
  }

  /// Each claim as its rule, its basis, "current" if it is, its kind, its cause and its subjects.
  func claims() throws -> [String] {
    let result = try check()
    return (result.diagnosis.cluster?.ledger?.standing ?? []).map { claim in
      let subjects = claim.says.subjects.map { party in
        let names = party.server.map(result.symbols.everyName) ?? []
        return (1...3).first {
          names.contains(WrittenCluster.id($0)) || party == .address("10.0.0.\($0):2380")
        }.map {
          "n\($0)"
        } ?? "?"
      }
      let words = [
        claim.rule?.name, claim.basisName, claim.isCurrent ? "current" : nil, claim.kind.rawValue,
        claim.says.cause?.name,
      ]
      return (words.compactMap { $0 } + subjects.sorted()).joined(separator: " ")
    }
  }
}
