package import RaftTraceChecker
import TraceFormat

/// The state of a cluster when its logs end, as sentences with the claims that they state.
package struct StateSummary {
  package struct Sentence {
    package let text: String
    package let claims: [Claim]
  }

  private let ledger: Ledger
  private let history: ClusterHistory
  private let words: StatisticsSentences
  package private(set) var sentences: [Sentence] = []

  /// - Parameter isLive: whether the logs are still growing.
  package init(
    _ ledger: Ledger, _ history: ClusterHistory, _ situation: Situation, _ words: StatisticsSentences,
    isLive: Bool = false
  ) {
    (self.ledger, self.history, self.words) = (ledger, history, words)
    guard !history.isReplaced else {
      sentences = [Sentence(text: "A later lifetime of the cluster has replaced this one.", claims: [])]
      return
    }
    let when =
      isLive
      ? "Now"
      : ledger.all(.logShows).count == 1 && situation.otherSides.isEmpty
        ? "When the log ends," : "When the logs end,"
    guard !history.finalState.hasShutDown else {
      sentences = [Sentence(text: "\(when) all servers have shut down.", claims: ledger.current(.down))]
      return
    }
    let group = ledger.groupName.map { " in group \(words.escaped($0))" } ?? ""
    let clauses = leader.map { Sentence(text: $0.text + group, claims: $0.claims) } + absences
    if !clauses.isEmpty {
      let text = "\(when) \(words.list(clauses.map(\.text), "and"))."
      sentences.append(Sentence(text: text, claims: clauses.flatMap(\.claims)))
    }
    for (servers, leader) in situation.otherSides {
      let state = leader.map { ", in which \($0.clause(words))" } ?? ""
      let text = "\(words.few(servers)) \(servers.count == 1 ? "is" : "are") in another cluster\(state)."
      sentences.append(Sentence(text: text, claims: []))
    }
    let isUndecided = ledger.current(.leads, .hasLeader, .noLeader, .noQuorum).isEmpty
    if isUndecided, let refusal = ledger.all(.hasLeader).last, let text = refusal.fact?.sentence(words) {
      sentences.append(Sentence(text: text, claims: [refusal]))
    } else if isUndecided, case let lacking = ledger.current(.lacksLeader),
      !lacking.isEmpty, situation.otherSides.isEmpty,
      history.servers.count(where: { $0.state != .down }) != lacking.count || history.finalState.voters == nil
    {
      sentences.append(Sentence(text: "It is unknown whether the others have a leader.", claims: lacking))
    }
    sentences +=
      (margin.filter { $0.kind != .cutOff || situation.otherSides.isEmpty }
      + ledger.all(.lacksEntries).prefix(1) + ledger.all(.termRose, .clockOffset).prefix(2)).map {
        let hint =
          $0.kind == .termRose
          ? " A slow disk or network, or a short election timeout, usually causes that many." : ""
        return Sentence(text: Self.margin($0, ledger, words).asSentenceStart + "." + hint, claims: [$0])
      }
    sentences += unknowns
  }

  /// Nil if the logs show nothing about the end.
  package var text: String? { sentences.isEmpty ? nil : sentences.map(\.text).joined(separator: " ") }

  /// The margin is an upper bound, so without a leader in office the cluster may have stopped already.
  static func margin(_ claim: Claim, _ ledger: Ledger, _ words: StatisticsSentences) -> String {
    guard claim.kind == .bareMajority, let voters = claim.says.count else { return claim.clause(words) }
    guard ledger.current(.leads).allSatisfy(\.isGuess) else {
      // A server that only the leader misses may still form a quorum with the others.
      let isOneLink = ledger.premises(of: claim).contains {
        $0.kind == .unreachable && $0.says.others.count < 2
      }
      return isOneLink ? "one more failure can stop the cluster" : claim.clause(words)
    }
    let left = voters - claim.says.subjects.count
    return
      "\(claim.isGuess ? "Probably at" : "At") most \(left) of \(voters) voters \(left == 1 ? "is" : "are") left"
  }

  private var leader: [Sentence] {
    let views = joined(ledger.current(.hasLeader, .lacksLeader))
    guard let id = ledger.timelines.cluster.atEnd.leader?.claim else { return lastKnownLeader + views }
    let claim = ledger.claims[id]
    guard claim.kind == .leads else {
      return [Sentence(text: "there is \(claim.isGuess ? "probably " : "")no leader", claims: [claim])]
    }
    let leads = [Sentence(text: claim.clause(words), claims: [claim])]
    guard claim.isGuess else { return leads }
    // A guess that rests only on silence is worded as what was last seen.
    return ledger.current(.hasLeader).isEmpty ? lastKnownLeader : leads + views
  }

  private var lastKnownLeader: [Sentence] {
    guard let last = ledger.all(.elected, .leads).first(where: { $0.extent != .ended }),
      let leader = last.subject
    else {
      return []
    }
    let term = last.says.term.map { " (term \($0))" } ?? ""
    return [Sentence(text: "the last known leader is \(words.name(leader))\(term)", claims: [last])]
  }

  private var absences: [Sentence] {
    let removed = ledger.current(.removed)
    let others = ledger.current(.down, .unreachable).filter { claim in
      !removed.contains { $0.subject == claim.subject }
    }
    let verb = (removed.count > 1 ? "are" : "is") + (removed.contains(where: \.isGuess) ? " probably" : "")
    let removal = "\(words.names(removed.compactMap(\.subject))) \(verb) removed"
    return joined(others) + (removed.isEmpty ? [] : [Sentence(text: removal, claims: removed)])
  }

  /// One clause for the claims that differ only in their subjects.
  private func joined(_ claims: [Claim]) -> [Sentence] {
    func key(_ claim: Claim) -> String { claim.kind.rawValue + (claim.isGuess ? "?" : "") }
    return claims.map(key).uniqued.map { wanted in
      let own = claims.filter { key($0) == wanted }
      return Sentence(text: own[0].clause(words, about: own.compactMap(\.subject).uniqued), claims: own)
    }
  }

  private var margin: [Claim] {
    let lost =
      ledger.current(.noQuorum, .refusesWrites) + ledger.current(.cutOff).filter { $0.says.count != nil }
      + ledger.all(.tally).filter {
        ledger.current(.leads).isEmpty && !ledger.current(.lacksLeader, about: $0.subject).isEmpty
      }
    return Array(
      (lost.isEmpty && ledger.current(.noLeader).isEmpty ? ledger.current(.bareMajority) : lost).prefix(1))
  }

  private var unknowns: [Sentence] {
    let early = ledger.logsThatEndEarly(history)
    guard let last = early.max(by: { $0.during.end < $1.during.end }),
      let time = last.lines.last.flatMap(words.time)
    else { return [] }
    let reason = early.count > 1 ? "their logs end by" : "its log ends at"
    let text = "The state of \(words.names(early.compactMap(\.subject))) is unknown: \(reason) \(time)."
    return [Sentence(text: text, claims: early)]
  }
}

extension StatisticsReport.Group {
  /// The state when the logs end; nil for any group but a cluster's main one.
  package func state(_ words: StatisticsSentences, isLive: Bool = false) -> StateSummary? {
    situation.flatMap { situation in
      ledger.map { StateSummary($0, history, situation, words, isLive: isLive) }
    }
  }
}

extension Ledger {
  /// The servers whose logs end long before the others, and about which nothing later is known.
  func logsThatEndEarly(_ history: ClusterHistory) -> [Claim] {
    let logs = all(.logShows)
    let end = logs.map(\.during.end).max() ?? 0
    return logs.filter { log in
      !log.during.overlaps(Interval(end, end), slack: Thresholds.silence)
        && log.subject?.server.flatMap(history.server)?.state == .unknown
    }
  }
}
