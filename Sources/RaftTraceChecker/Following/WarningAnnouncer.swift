import TraceFormat

/// Picks the warnings of a growing trace that have lasted and were not reported before.
///
/// In the middle of an ordinary election the cluster has no leader, and one file may be ahead of another. So a finding is
/// reported only if it is still there after a settling time.
struct WarningAnnouncer {
  private struct Subject: Hashable {
    var name: WarningName
    var group: GroupID
  }

  /// One finding, whose evidence may move or grow as lines arrive.
  private struct Tracked {
    var finding: Finding
    let since: Duration
    var isAnnounced = false
  }

  private let settlingTime: Duration
  private var tracked: [Subject: [Tracked]] = [:]
  /// The first line of each finding that was reported, in case it leaves a bounded list and returns.
  private var announcedLines: [Subject: Set<SourcePosition>] = [:]

  init(settlingTime: Duration) { self.settlingTime = settlingTime }

  /// When the next finding will have lasted long enough; nil if none is waiting.
  var nextSettling: Duration? {
    tracked.values.joined().filter { !$0.isAnnounced }.map { $0.since + settlingTime }.min()
  }

  /// The warnings with only their new findings.
  ///
  /// - Parameter now: the time since the start; nil once the input has ended, when nothing needs to settle.
  mutating func news(in warnings: [ClusterWarning], now: Duration?) -> [LiveFinding] {
    var next: [Subject: [Tracked]] = [:]
    var news: [LiveFinding] = []
    for var warning in warnings {
      let subject = Subject(name: warning.name, group: warning.group)
      var current = track(warning.findings, of: subject, now: now ?? .zero)
      warning.findings = []
      for i in current.indices where !current[i].isAnnounced {
        if let now, now < current[i].since + settlingTime { continue }
        current[i].isAnnounced = true
        announcedLines[subject, default: []].formUnion(current[i].finding.evidence.prefix(1))
        warning.findings.append(current[i].finding)
      }
      next[subject, default: []] += current
      if !warning.findings.isEmpty { news.append(.warning(warning)) }
    }
    tracked = next
    return news
  }

  /// Pairs findings with earlier ones: first by a common line, then by kind and server.
  private mutating func track(_ findings: [Finding], of subject: Subject, now: Duration) -> [Tracked] {
    let earlier = tracked[subject] ?? []
    var byLine: [SourcePosition: [Int]] = [:]
    for (i, entry) in earlier.enumerated() {
      for line in entry.finding.evidence { byLine[line, default: []].append(i) }
    }
    var taken: Set<Int> = []
    var partners = findings.map { finding in
      let candidates = finding.evidence.flatMap { byLine[$0] ?? [] }.filter { !taken.contains($0) }
      let partner = candidates.first { earlier[$0].finding.server == finding.server } ?? candidates.first
      if let partner { taken.insert(partner) }
      return partner
    }
    var free = earlier.indices.filter { !taken.contains($0) }
    for (i, finding) in findings.enumerated() where partners[i] == nil {
      partners[i] = free.firstIndex {
        earlier[$0].finding.kind == finding.kind && earlier[$0].finding.server == finding.server
      }.map { free.remove(at: $0) }
    }
    return zip(findings, partners).map { finding, partner in
      guard let partner else {
        let isKnown = finding.evidence.first.map { announcedLines[subject]?.contains($0) == true } ?? false
        return Tracked(finding: finding, since: now, isAnnounced: isKnown)
      }
      return Tracked(
        finding: finding, since: earlier[partner].since, isAnnounced: earlier[partner].isAnnounced)
    }
  }
}
