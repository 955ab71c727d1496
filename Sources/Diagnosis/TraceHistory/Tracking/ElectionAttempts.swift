package import TraceEvents

/// A server's attempts to be elected that are not `Campaign`s, because no line shows their terms.
package struct ElectionAttempts: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition]

  /// The attempts from the server's own lines, or from those of the voter that received the most requests.
  static func all(_ servers: [ServerRecord], besides campaigns: [Campaign]) -> [ElectionAttempts] {
    let begins = Set(campaigns.map(\.begin))
    let known = Set(campaigns.map(\.server)).subtracting(
      servers.filter { $0.timeouts(besides: begins) > 1 }.map(\.server))
    var attempts: [ServerID: [Stamp]] = [:]
    for history in servers {
      let announced = history.milestones.filter(\.isCampaign)
      if !announced.isEmpty { attempts[history.server] = announced.map(\.stamp) }
    }
    for history in servers {
      var heard: [ServerID: [Stamp]] = [:]
      for milestone in history.milestones {
        guard let candidate = milestone.request?.candidate, candidate != history.server else { continue }
        heard[candidate, default: []].append(milestone.stamp)
      }
      for (candidate, stamps) in heard where stamps.count > attempts[candidate]?.count ?? 0 {
        attempts[candidate] = stamps
      }
    }
    return attempts.filter { !known.contains($0.key) }
      .map {
        ElectionAttempts(server: $0.key, count: $0.value.count, lines: $0.value.firstAndLast.map(\.position))
      }
      .sorted { $0.server < $1.server }
  }
}

extension ServerRecord {
  /// Counts the consecutive timeouts with no campaign line in between, as from a partitioned server that logs only replies.
  fileprivate func timeouts(besides begins: Set<Stamp>) -> Int {
    zip(milestones, milestones.dropFirst()).count { one, next in
      guard case .campaign(nil, nil) = one.kind, case .campaign = next.kind else { return false }
      return !begins.contains(one.stamp)
        && one.stamp.duration(to: next.stamp).isOver(Thresholds.instant)
    }
  }
}
