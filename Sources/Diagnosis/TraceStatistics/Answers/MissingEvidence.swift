import TraceEvents
import TraceHistory

/// The files and lines that were read but contribute to no answer.
struct FileGaps {
  var empty: [FileID]
  var linesWithoutServer: [FileID: Int]
}

/// Reports what the trace itself lacks: logs, timestamps and lines.
struct MissingEvidence {
  let group: GroupRecord
  let gaps: FileGaps

  var answer: StatisticsAnswer {
    let missing = group.withoutLog.map { server in
      MissingLog(
        server: server,
        candidates: group.servers.filter { group.symbols.isNamedByFile($0.server) && $0.named[server] == nil }
          .map(\.server),
        lines: group.servers.compactMap { $0.named[server]?.position }.first.asList)
    }
    let unnamed = gaps.linesWithoutServer.filter { $0.value > 0 }
    return StatisticsAnswer(
      .missingEvidence,
      inOrder(Array(unnamed.keys)).map { InputFlaw(kind: .unattributed($0, count: unnamed[$0] ?? 0)) },
      missing.isEmpty ? peersWithoutLog() : missing,
      inOrder(gaps.empty).map { InputFlaw(kind: .withoutEvents($0)) },
      group.servers.flatMap(remarks), group.troubles([.linesDropped]))
  }

  /// The peers that only diagnostics name.
  ///
  /// With several logs, unreachable peers are left out, because such an address may belong to one of the logged servers.
  private func peersWithoutLog() -> [MissingLog] {
    var seen = Set(group.participants)
    let unreachable = group.servers.count == 1 ? group.troubles([.peerUnreachable]) : []
    let added = group.hasNamelessLog ? [] : group.notices(.memberAdded)
    return (unreachable + added).compactMap { reported in
      guard let peer = reported.peers.first, seen.insert(peer).inserted else { return nil }
      return MissingLog(server: peer, lines: Array(reported.lines.prefix(1)))
    }
  }

  private func inOrder(_ files: [FileID]) -> [FileID] {
    files.sorted { NaturalOrder.isBefore(group.symbols[$0], group.symbols[$1]) }
  }

  private func remarks(_ record: ServerRecord) -> [any Fact] {
    var facts: [any Fact] = []
    let server = record.server
    let times = record.times
    func add(_ kind: InputFlaw.Kind, at line: SourcePosition? = nil) {
      facts.append(InputFlaw(kind: kind, subject: server, lines: line.asList))
    }
    let files = Set(record.files.map { group.symbols[$0] }).count
    if files > 1, !record.isFromDisk { add(.split(files: files)) }
    if record.leftOut > 0 { facts.append(IgnoredEvents(server: server, count: record.leftOut)) }
    let withTime = times.reduce(0) { $0 + $1.withTime }
    let steps = times.reduce(0) { $0 + $1.stepsBack }
    if withTime == 0, record.eventCount > 0 { add(.withoutTimes) }
    if withTime >= 5, times.allSatisfy({ $0.fractions == 0 }) { add(.wholeSeconds) }
    if steps > 0, let largest = times.compactMap(\.largestStepBack).max(by: { $0.duration < $1.duration }) {
      add(.backwardTimes(count: steps, largestStep: largest.duration), at: largest.at.position)
    }
    return facts
  }
}
