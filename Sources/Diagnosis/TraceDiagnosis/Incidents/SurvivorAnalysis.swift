import TraceEvents
import TraceHistory

/// Finds the server to recover a cluster from when too few voters are left for a quorum.
struct SurvivorAnalysis {
  let group: GroupRecord
  let history: ClusterHistory

  /// Whether the input has only data directories, as an operator collects them to choose one for recovery.
  var hasOnlyDataDirectories: Bool {
    group.servers.count > 1 && group.servers.allSatisfy(\.isFromDisk)
      && group.servers.contains(where: \.hasDisk)
  }

  /// Nil if no voter that has a log is left.
  var survivor: BestSurvivor? {
    let voters = history.finalState.voters ?? group.voters
    func isLeft(_ record: ServerRecord) -> Bool {
      voters.contains(record.server) && history.server(record.server)?.state != .down
    }
    let survivors = hasOnlyDataDirectories ? group.servers : group.servers.filter(isLeft)
    guard !survivors.isEmpty else { return nil }
    let known = survivors.filter {
      $0.lastLogAt != nil && $0.lastLog.index.isKnown && $0.lastLog.term.isKnown
    }
    let certain = known.filter { $0.hasDisk || !$0.logMayHaveGrown }
    let best = known.filter { own in !known.contains { own.lastLog.isCertainlyBehind($0.lastLog) } }
    var survivor = BestSurvivor(
      servers: best.map(\.server), lastIndex: best.first?.lastLog.index.value,
      lastTerm: best.first?.lastLog.term.value, basis: .partial,
      uncompared: survivors.map(\.server).filter { server in !certain.contains { $0.server == server } },
      absent: voters.filter { voter in !survivors.contains { $0.server == voter } },
      lines: best.compactMap(\.lastLogAt?.position))
    if survivors.count == 1 {
      if certain.isEmpty {
        survivor.lastIndex = nil
        survivor.lastTerm = nil
        survivor.lines = []
      }
      survivor.servers = [survivors[0].server]
      survivor.basis = .onlySurvivor
      survivor.uncompared = []
    } else if known.isEmpty {
      survivor.basis = .unknown
    } else if survivor.uncompared.isEmpty {
      survivor.basis = survivors.allSatisfy(\.hasDisk) ? .dataDirectories : .logLines
    }
    return survivor
  }
}
