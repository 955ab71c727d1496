import TraceCore

/// The lines at which servers began a new lifetime of their cluster.
struct LifetimeBeginning: Fact {
  var origin: ClusterLifetime.Origin
  var number: Int
  var servers: [ServerID]
  var lines: [SourcePosition]

  init(_ lifetime: ClusterLifetime) {
    let beginnings = lifetime.beginnings.sorted {
      $0.position.time?.nanoseconds ?? 0 < $1.position.time?.nanoseconds ?? 0
    }
    (origin, number) = (lifetime.origin, lifetime.number)
    (servers, lines) = (beginnings.map(\.server).uniqued, beginnings.map(\.position))
  }

  var subject: ServerID? { servers.first }

  func sentence(_ words: any Wording) -> String {
    let step =
      switch origin {
      case .forcedCluster: "\(servers.count > 1 ? "were" : "was") started with --force-new-cluster"
      case .forcedMembership: "replaced the membership outside of Raft"
      case .restore: "started from a backup"
      case .wipe: "started with empty state"
      }
    return "\(words.few(servers)) \(step), which began lifetime \(number) of the cluster."
  }
}

extension LifetimeBeginning {
  var flat: Finding {
    switch origin {
    case .forcedCluster: Finding(kind: .troubled, trouble: .newClusterForced)
    case .forcedMembership: Finding(kind: .troubled, trouble: .membershipForced)
    case .restore: Finding(kind: .troubled, trouble: .backupRestored)
    case .wipe: Finding(kind: .troubled, trouble: .logDiscarded)
    }
  }
}
