import TraceCore

/// What was read of files and is in no answer.
struct FileGaps {
  var empty: [FileID]
  var linesWithoutServer: [FileID: Int]
}

/// Tells what the trace itself lacks: logs, times, lines.
struct MissingEvidence {
  private let group: GroupHistory
  private let gaps: FileGaps

  init(_ group: GroupHistory, _ gaps: FileGaps) {
    self.group = group
    self.gaps = gaps
  }

  var answer: StatisticsAnswer {
    var findings = group.withoutLog.map { server in
      Finding(.noLogOf) {
        $0.server = server
        $0.others = group.servers.filter { group.symbols.isNamedByFile($0.server) && $0.named[server] == nil }
          .map(\.server)
        $0.evidence = group.servers.compactMap { $0.named[server] }.first.map { [$0.position] } ?? []
      }
    }
    if findings.isEmpty { findings = peersWithoutLog() }
    let unnamed = gaps.linesWithoutServer.filter { $0.value > 0 }
    findings =
      inOrder(Array(unnamed.keys)).map { file in
        Finding(.linesWithoutServer) {
          $0.file = file
          $0.count = unnamed[file]
        }
      } + findings
    findings += inOrder(gaps.empty).map { file in Finding(.fileWithoutEvents) { $0.file = file } }
    for history in group.servers { findings += remarks(history) }
    findings += group.troubles([.linesDropped])
    return StatisticsAnswer(.missingEvidence, findings)
  }

  /// Those that only troubles name; beside other logs, a peer that is lost may be the address of one of theirs.
  private func peersWithoutLog() -> [Finding] {
    var seen = Set(group.participants)
    let areNamed = !group.servers.contains { group.symbols.isNamedByFile($0.server) }
    return group.troubles(
      (group.servers.count == 1 ? [.peerUnreachable] : []) + (areNamed ? [.memberAdded] : [])
    ).compactMap { told in
      guard let peer = told.others.first, seen.insert(peer).inserted else { return nil }
      return Finding(.noLogOf) { ($0.server, $0.evidence) = (peer, Array(told.evidence.prefix(1))) }
    }
  }

  private func inOrder(_ files: [FileID]) -> [FileID] {
    files.sorted { NaturalOrder.isBefore(group.symbols[$0], group.symbols[$1]) }
  }

  private func remarks(_ history: ServerRecord) -> [Finding] {
    var findings: [Finding] = []
    func add(_ kind: FindingKind, _ change: (inout Finding) -> Void = { _ in }) {
      var finding = Finding(kind)
      finding.server = history.server
      change(&finding)
      findings.append(finding)
    }
    let files = Set(history.files.map { group.symbols[$0] }).count
    if files > 1, !history.isOfDisk { add(.severalFiles) { $0.count = files } }
    if history.leftOut > 0 { add(.leftOut) { $0.count = history.leftOut } }
    let times = history.times
    let withTime = times.reduce(0) { $0 + $1.withTime }
    let steps = times.reduce(0) { $0 + $1.stepsBack }
    if withTime == 0, history.eventCount > 0 { add(.withoutTimes) }
    if withTime >= 5, times.allSatisfy({ $0.fractions == 0 }) { add(.wholeSeconds) }
    if steps > 0, let largest = times.compactMap(\.largestStepBack).max(by: { $0.duration < $1.duration }) {
      add(.timeWentBack) {
        $0.count = steps
        $0.duration = DurationBounds(upper: .known(largest.duration), clock: history.server)
        $0.evidence = [largest.at.position]
      }
    }
    return findings
  }
}
