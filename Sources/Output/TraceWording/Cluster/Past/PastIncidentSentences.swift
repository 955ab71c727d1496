import RaftTraceChecker
import TraceFormat

/// The sentences about an incident that is over, and about the change of leader that it led to.
///
///     n3 crashed or was killed, and n1 took over.
///
/// It takes the cause and the effect from `IncidentSentences`, and hands its sentences to `PastEvents`. `ClusterStateTests` and
/// `AttemptReportTests` test it.
struct PastIncidentSentences {
  let says: IncidentSentences

  private var incident: Incident { says.incident }
  private var words: StatisticsSentences { says.words }

  var sentences: [String] {
    var sentences = course
    // Its "It" is the subject of the first sentence.
    if let failedStarts { sentences.insert(failedStarts, at: 1) }
    if let length = incident.statedTimeAlone {
      sentences.append("\(words.names(incident.victims)) had no leader for \(length).".asSentenceStart)
    }
    return sentences
  }

  /// One or two sentences: what happened, and which server took over.
  private var course: [String] {
    if let lostQuorum { return [lostQuorum] }
    let end = incident.evidence.all(Failover.self).first?.end
    let takeover = end?.otherSuccessor.map { "\(words.name($0)) took over" }
    let sequel = takeover.map { "\($0)." }.asList
    if isOnlyRestart { return ["\(words.names(incident.victims)) restarted."] + sequel }

    let isGuess = incident.isGuess || incident.isEffectGuess
    guard let cause = says.statement(isGuess: isGuess), cause.beginsWithSubject, incident.hitsOnlyCulprits
    else { return [says.summary] + sequel }
    switch (incident.impact, takeover) {
    case (.down, _) where cause.cause.isEndOfProcess:
      if let length = incident.statedLength {
        let were = Grammar.form(for: incident.victims.count, "was", "were")
        return ["\(cause.opening), and \(were) down for \(length)."] + sequel
      }
      guard let takeover else { return ["\(cause.opening)."] }
      return ["\(cause.opening), and \(takeover)."]
    case (.leaderChange, let takeover?) where incident.effects.count == 1:
      guard cause.cause == Cause.paused, let stall = end?.stall else {
        return ["\(cause.opening), and \(takeover)."]
      }
      return ["\(cause.opening) for \(DurationWords.rough(stall)), and \(takeover)."]
    case (.cutOff, let takeover?) where incident.isEffectStatedByCause:
      return ["\(says.clause(startsSentence: true)), and \(takeover)."]
    default: return [says.summary] + sequel
    }
  }

  private var lostQuorum: String? {
    guard let shortage = incident.evidence.all(ClusterHistory.VoterShortage.self).first else { return nil }
    let reason = says.statement(isGuess: false)?.clause() ?? "\(words.names(shortage.down)) were down"
    let probably = Grammar.probably(if: shortage.isGuess)
    let because = Grammar.because(isGuess: incident.isGuess && !shortage.isGuess)
    let length = DurationWords.whole(shortage.least)
    return "The cluster \(probably)had no quorum for at least \(length), \(because) \(reason)."
  }

  /// Whether the logs show that a server came back, but neither why nor for how long it was down.
  private var isOnlyRestart: Bool {
    guard incident.impact == .down, incident.isEndShown, !incident.isEffectGuess else { return false }
    return incident.cause == nil && incident.statedLength == nil
  }

  /// The number of failed starts, with the server's own words unless the cause gives the reason.
  private var failedStarts: String? {
    guard incident.failedStarts > 0 else { return nil }
    let times = words.times(incident.failedStarts)
    let who = incident.culprits.count == 1 ? "It failed to start" : "Each failed to start at least"
    guard incident.cause?.role == .operation, let error = incident.problems.first(where: \.isFatal) else {
      return "\(who) \(times)."
    }
    return "\(who) \(times): \(error.quotation(words))"
  }
}
