import TraceCore

/// Tells which memberships there were, and what is odd about their members.
///
/// Raft §6, dissertation chapter 4.
struct MembershipTimeline {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    var findings = group.troubles(TroubleReport.Trouble.operatorActions + [.noVoters])
    findings += group.troubles([.notVoter]).filter(\.isOfNonvoter) + oddities()
    findings += configurations() + changes(.memberAdded) + changes(.memberRemoved)
    guard !findings.isEmpty else { return .notObservable(.membership, [.memberships]) }
    return StatisticsAnswer(.membership, findings, missing: group.missingLogs)
  }

  /// Each distinct membership once, as the server shows them that saw most; then what only others show.
  private func configurations() -> [Finding] {
    let order = group.servers.sorted { $0.configurations.uniqued.count > $1.configurations.uniqued.count }
    var seen: Set<ConfigurationID> = []
    var findings: [Finding] = []
    for history in order {
      for milestone in history.usedConfigurations {
        guard case .configuration(let id, let index) = milestone.kind, seen.insert(id).inserted
        else {
          continue
        }
        findings.append(
          Finding(.configuration) {
            $0.server = history.server
            $0.term = milestone.term
            $0.index = index
            $0.configuration = id
            $0.evidence = [milestone.stamp.position]
          })
      }
    }
    return findings
  }

  /// One finding a server for all whom it saw join, or leave: a restart may tell them all again.
  private func changes(_ trouble: TroubleReport.Trouble) -> [Finding] {
    var findings: [Finding] = []
    for change in group.troubles([trouble]) {
      if let i = findings.firstIndex(where: { $0.server == change.server && !$0.others.isEmpty }),
        !change.others.isEmpty
      {
        findings[i].others += change.others
        findings[i].evidence = (findings[i].evidence + change.evidence).uniqued
      } else {
        findings.append(change)
      }
      findings[findings.count - 1].count = nil
    }
    return findings
  }

  private func oddities() -> [Finding] {
    var findings: [Finding] = []
    let members = Set(group.members)
    for server in group.participants
    where !members.isEmpty && !members.contains(server) && !group.symbols.isNamedByFile(server) {
      let witness = group.servers.first { $0.server == server || $0.named[server] != nil }
      findings.append(
        Finding(.outsideConfiguration) {
          $0.server = server
          $0.evidence = (witness?.named[server] ?? witness?.first).map { [$0.position] } ?? []
        })
    }
    let loopbacks = group.participants.filter { group.symbols.allNames(of: $0).contains(where: isLoopback) }
    let others = group.participants.filter { !loopbacks.contains($0) }
    // In a cluster on one host all addresses are such, and not all may be shown.
    if others.contains(where: { group.symbols.allNames(of: $0).contains(where: isAddress) }) {
      for server in loopbacks { findings.append(loopback(server)) }
    }
    return findings
  }

  private func loopback(_ server: ServerID) -> Finding {
    Finding(.loopbackName) {
      $0.server = server
      $0.detail = group.symbols.allNames(of: server).first(where: isLoopback).map { group.symbols.name($0) }
      $0.total = group.voters.contains(server) ? group.voters.count : nil
      let witness = group.servers.first { $0.named[server] != nil }
      $0.evidence = (witness?.named[server]).map { [$0.position] } ?? []
    }
  }

  /// Whether a name ends with a port.
  private func isAddress(_ name: String) -> Bool {
    guard let colon = name.lastIndex(of: ":"), colon != name.startIndex else { return false }
    let port = name[name.index(after: colon)...]
    return !port.isEmpty && port.allSatisfy(\.isNumber)
  }

  private func isLoopback(_ name: String) -> Bool {
    name.hasPrefix("127.") || name.hasPrefix("localhost") || name.hasPrefix("[::1]") || name == "::1"
  }
}

extension ServerRecord {
  /// In nanoseconds.
  private static let replayStep: Int64 = 1_000_000

  /// The lines that show memberships which the server took part with.
  ///
  /// A process that starts builds up the latest one from its log, or from what it was told, step by step: what it replaces before
  /// it takes part in anything is no change of now.
  fileprivate var usedConfigurations: [Milestone] {
    var used: [Milestone] = []
    var latest: Milestone?
    // Lines that begin in the middle of a life show changes.
    let first = milestones.first { if case .configuration = $0.kind { false } else { true } }
    var takesPart = first?.isStart != true
    var (leads, wasShown) = (false, false)
    var shown: Set<ConfigurationID> = []
    for milestone in milestones {
      if case .role(let role) = milestone.kind { leads = role == .leader }
      switch milestone.kind {
      case .configuration(let id, _):
        // Who catches up goes through old memberships in no time, and who starts again through those that it has shown.
        let step = used.last?.stamp.bounds(to: milestone.stamp).upper.value ?? .max
        if takesPart, !leads, step <= Self.replayStep * (wasShown ? 100 : 1) { used.removeLast() }
        wasShown = !shown.insert(id).inserted
        if takesPart { used.append(milestone) } else { latest = milestone }
      case .start: takesPart = false
      case .stop, .crash, .role(.follower), .role(.learner): break
      // A first start raises the term too.
      case .termRaised(by: nil, _): break
      case .campaign, .role, .termRaised, .follows, .asked, .heard, .answered, .decided,
        .transferSent,
        .transferReceived:
        if let latest { used.append(latest) }
        latest = nil
        takesPart = true
      }
    }
    return used + [latest].compactMap { $0 }
  }
}
