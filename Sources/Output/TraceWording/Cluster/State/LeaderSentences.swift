import RaftTraceChecker
import TraceFormat

/// The sentences of a `StateParagraph` about the leader of the main group, from the strongest evidence that the logs have.
///
/// It takes the ledger's claims about leaders, and says nothing during an outage. `ClusterStateTests` tests it.
struct LeaderSentences: ParagraphPart {
  let facts: ParagraphFacts

  /// - Parameter stated: the claims that the paragraph has stated already.
  func sentences(after stated: [Claim]) -> [ClaimedSentence] {
    guard ledger.current(.noLeader, .noQuorum).isEmpty else { return [] }
    return serverWithoutLeader(after: stated).asList + leader.asList
  }

  /// "n3 has no leader.", if no leader is in office and only one server says so.
  private func serverWithoutLeader(after stated: [Claim]) -> ClaimedSentence? {
    guard group.leader == nil, !stated.contains(where: { $0.kind == .lacksLeader }) else { return nil }
    return ledger.current(.lacksLeader).sole.map(sentence(stating:))
  }

  private var leader: ClaimedSentence? {
    if let leaderInOffice { return leaderInOffice }
    if let announcedLeader { return announcedLeader }
    if let lastKnownLeader { return lastKnownLeader }
    return unnamedLeader
  }

  /// " in group “naming”", or nothing.
  private var inGroup: String { ledger.namedGroup.map { " in group “\(words.sentences.name($0))”" } ?? "" }

  /// "n2 leads term 3."; a guess also needs a server that currently has a leader.
  private var leaderInOffice: ClaimedSentence? {
    guard let claim = group.leader else { return nil }
    if claim.isGuess, ledger.current(.hasLeader).isEmpty { return nil }
    let takeover = claim.isGuess ? "" : takeover
    return ClaimedSentence("\(claim.clause(words))\(inGroup)\(takeover).", [claim])
  }

  /// How the leader came into office, if it replaced a server that is still out.
  private var takeover: String {
    let lasting = open.incidents.filter {
      $0.isOngoing && ![.leaderChange, .intermittent].contains($0.impact)
    }
    let failovers = lasting.flatMap(\.evidence).all(Failover.self)
    guard let failover = failovers.first(where: { $0.end.successor == group.history.finalState.leader })
    else { return "" }
    let isReelection = failover.end.successor?.leader == failover.server
    guard !isReelection else { return "" }

    let replacement = " in place of \(words.name(failover.server))"
    guard let outage = failover.outage, !outage.endsWithCommit,
      let length = outage.briefLength(words, marksGuess: false)
    else { return replacement }
    return "\(replacement), \(Grammar.probably(if: outage.isGuess))after \(length) without a leader"
  }

  /// The announcement of a leader that no line of Raft shows, unless a leader was elected or lost after it.
  private var announcedLeader: ClaimedSentence? {
    guard let announced = group.situation?.announcedLeader, !ledger.holds(.lacksLeader) else { return nil }
    if let server = announced.server, server == group.leader?.subject?.server { return nil }
    let elections = ledger.all(.elected, .leads).map { $0.during.begin + Thresholds.reaction }
    let losses = ledger.all(.leadershipEnded).map(\.during.begin)
    let isOutdated = (elections + losses).max().isAfter(announced.time)
    guard !isOutdated else { return nil }

    let leader = announced.server.map { words.name($0) } ?? words.name(Party.address(announced.name))
    return ClaimedSentence(
      "The last known leader is \(leader) (\(words.sentences.location(announced.line))).")
  }

  /// A guess that rests only on silence is worded as what was last seen.
  private var lastKnownLeader: ClaimedSentence? {
    let claim = group.leader ?? ledger.all(.elected, .leads).first { $0.extent != .ended }
    guard let claim, let subject = claim.subject else { return nil }
    let leader = words.name(subject)
    let isFresh = claim.isCurrent && claim.during.length <= Thresholds.present
    if let term = claim.says.term, isFresh, phase.faults.isEmpty {
      return ClaimedSentence("\(leader) leads term \(term)\(inGroup), according to the last lines.", [claim])
    }
    return ClaimedSentence("The last known leader\(inGroup) is \(leader)\(termOrTime(of: claim)).", [claim])
  }

  /// " (term 3)", or " (first shown at 09:00:07)" for a program that logs no terms.
  private func termOrTime(of claim: Claim) -> String {
    if let term = claim.says.term { return " (term \(term))" }
    guard ledger.isDated, let election = ledger.all(.elected).last(where: { $0.subject == claim.subject })
    else { return "" }
    return " (first shown at \(times.clock.time(election.during.begin).prefix(8)))"
  }

  /// The servers that have a leader, although no line names it.
  private var unnamedLeader: ClaimedSentence? {
    let views = ledger.current(.hasLeader)
    guard let view = views.first else { return nil }
    return ClaimedSentence(view.clause(words, about: views.compactMap(\.subject).uniqued) + ".", views)
  }
}
