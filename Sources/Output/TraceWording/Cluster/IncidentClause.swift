import RaftTraceChecker
import TraceFormat

/// Joins the effect of an incident to its cause, without a full stop.
///
/// | the cause | clause |
/// |---|---|
/// | is a probable kill | n3 is probably down after a crash or a kill |
/// | is one of several | the cluster probably has no leader, because maple-0 cannot reach maple-1 and maple-2 |
/// | only shows the effect | n1 and n2 are unreachable: n4 gets no answer from them |
/// | explains the effect | the cluster refuses writes, because the database has reached its size quota |
///
/// It takes both from `IncidentSentences`, which hands the clause on. `ClusterStateTests` and `CauseTests` test it.
struct IncidentClause {
  let says: IncidentSentences
  let startsSentence: Bool

  private var incident: Incident { says.incident }
  private var words: StatisticsSentences { says.words }

  var text: String {
    guard let plainEffect = says.effect else { return causeWithoutEffect }
    let effect = startsSentence ? plainEffect.asSentenceStart : plainEffect
    guard var cause = says.statement(isGuess: false), !incident.restatesEffect else { return effect }
    if incident.isProbablyKilled { return "\(effect) after a crash or a kill" }
    let because = Grammar.because(isGuess: isLinkGuess)
    if let missingVoters { return "\(effect), \(because) \(missingVoters)" }
    if incident.isEffectStatedByCause { return causeAsEffect(cause) }
    guard isOnlySign(cause.cause) else { return "\(effect), \(because) \(cause.clause(after: named))" }
    cause.isGuess = isLinkGuess && !incident.isCauseLogged
    return "\(effect): \(cause.clause(after: named))"
  }

  private var causeWithoutEffect: String {
    guard let cause = says.statement(isGuess: incident.isGuess) else {
      return "\(words.names(incident.reporters)) logged errors"
    }
    return alone(cause)
  }

  private func alone(_ cause: CauseSentence) -> String { startsSentence ? cause.opening : cause.clause() }

  /// Whether the link between effect and cause needs a "probably"; one in the effect covers the whole clause.
  private var isLinkGuess: Bool {
    guard incident.isGuess else { return false }
    // The words for a lost leadership are the same for a guess.
    return !incident.isEffectGuess || incident.effects.first?.kind == .leadershipEnded
  }

  /// The servers that the effect has named, for which the cause can use a pronoun.
  private var named: [Party] {
    let isAboutCluster = [.noLeader, .noQuorum, .refusesWrites].contains(incident.effects.first?.kind)
    return isAboutCluster ? [] : incident.victims
  }

  /// "n2 and n3 are out"; nil unless several voters are missing, and the cause does not explain all of them.
  private var missingVoters: String? {
    let missing = words.missingVoters(of: incident)
    guard missing.count > 1, !missing.allSatisfy(incident.culprits.contains) else { return nil }
    // A failed link does not show which of its ends is out.
    let caller = incident.missingVoters.first { $0.fault.kind == .cutOff }?.fault.subject
    guard let caller, !missing.contains(caller) else { return "\(words.names(missing)) are out" }
    let subject = named == [caller] ? "it" : words.name(caller)
    return "\(subject) cannot reach \(words.names(missing))"
  }

  private func causeAsEffect(_ statement: CauseSentence) -> String {
    var cause = statement
    if incident.isCauseLogged {
      // A logged fault is certain, but that it still lasts may be a guess.
      let mayHaveEnded = cause.isCurrent && !cause.cause.isPermanent
      cause.isGuess = incident.isEffectGuess && mayHaveEnded
    } else {
      cause.isGuess = incident.isGuess || incident.isEffectGuess
    }
    guard incident.impact == .cutOff, let length = incident.statedLength else { return alone(cause) }
    return "\(alone(cause)) for \(length)"
  }

  /// A symptom or a failed connection shows the effect, and does not explain it.
  private func isOnlySign(_ cause: Cause) -> Bool {
    if incident.isVague || cause == Cause.silentFormerLeader { return true }
    return cause.effect.isNetworkFailure && [.down, .cutOff].contains(incident.impact)
  }
}
