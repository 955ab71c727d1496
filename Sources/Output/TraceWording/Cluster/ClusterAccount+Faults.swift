package import RaftTraceChecker
import TraceFormat

/// Lists what is wrong with a cluster when its logs end.
///
/// It takes the open incidents and warnings, and decides what each adds to the paragraph about the state. No line is cited twice, and no
/// advice is given twice. `ClusterScreenTests` and `PastedLogTests` test it.
extension ClusterAccount {
  /// What a report shows of an open incident or warning; the first screen and the viewer lay out the same list.
  package struct Finding {
    package enum Source {
      case incident(IncidentSentences)
      case warning(ClusterWarning)
    }

    package let source: Source
    /// The cause or the warning with its label; nil if the logs show no cause.
    package let heading: (label: String, text: String)?
    /// Whether the paragraph about the state has said that already.
    package let isStated: Bool
    /// The evidence besides the deciding line: what has to stand in for a cause.
    package let support: [any Fact]
    /// For a paste, each wording of the cause in full, in place of the deciding line.
    package fileprivate(set) var quotations: [Problem] = []
    /// The advice of the findings before it.
    package fileprivate(set) var earlierAdvice: Set<String> = []
    /// False for a warning or a symptom that the cause of another finding may account for.
    package fileprivate(set) var isAdvised = true

    /// Whether a screen may leave it out; the line that ends a process stays.
    package var isDispensable: Bool { isConsequence && !quotations.contains(where: \.isFatal) }

    /// Whether it only says what failed, or what another fault brings about.
    package var isConsequence: Bool {
      guard isAdvised else { return true }
      guard let incident = says?.incident, incident.impact == .none else { return false }
      return incident.cause?.role == .operation || incident.cause?.effect == .empty
    }

    package var says: IncidentSentences? { if case .incident(let says) = source { says } else { nil } }
  }

  /// The incidents, one for each cause and its servers, then the other causes in a paste, then one warning of each kind.
  package func findings(_ words: StatisticsSentences) -> [Finding] {
    let own = shownIncidents.map { IncidentSentences($0, words) }.uniqued(by: \.cause)
    let linkErrors = otherCauses.filter { own.first?.incident.accounts(forFailedLinksOf: $0) == true }
    let all = own + otherCauses.filter { !linkErrors.contains($0) }.map { IncidentSentences($0, words) }
    let warned = warnings.withoutIncidents.uniqued(by: \.kind)
    let deciding = all.compactMap { $0.decidingLine?.position } + warned.compactMap(\.facts[0].mainLine)
    var advice: Set<String> = []
    var quoted: Set<Cause?> = [nil]
    var findings = all.enumerated().map { i, says in
      let incident = says.incident
      let isFirst = i == 0
      let isOtherCause = i >= own.count
      let isCauseSaid = isOtherCause && stated.causes.contains(incident.cause)
      let isSaid = stated.incidents.contains(incident) || isCauseSaid
      let label = if isOtherCause { "Error:" } else if isFirst { "\(says.label):" } else { "Also:" }
      var heading = says.cause.map { (label: label, text: $0) }
      if paste != nil, all.count == 1, isSaid, let remarks = says.remarksOnState {
        heading = ("Details:", remarks)
      }

      let isTopicOfState = paste == nil ? all.count == 1 : isFirst
      let isLeaderless = incident.cause?.effect == .noLeader && incident.impact == .noLeader
      let isCauseInState = isSaid && says.stateIncludesCause
      let cited = Set(all[..<i].flatMap(\.incident.lines) + deciding)
      var finding = Finding(
        source: .incident(says), heading: heading,
        isStated: isTopicOfState && (isLeaderless || isCauseInState),
        support: support(of: says, besides: cited), earlierAdvice: advice)
      if let paste {
        if quoted.insert(incident.cause).inserted {
          finding.quotations = paste.errors.filter { $0.cause == incident.cause }
        }
        if isFirst {
          finding.quotations += paste.errors.filter { linkErrors.map(\.cause).contains($0.cause) }
        }
        let isFirstClearCause = !incident.isVague && all[..<i].allSatisfy(\.incident.isVague)
        finding.isAdvised = isFirst || !incident.isSign || isFirstClearCause
      }
      if finding.isAdvised {
        advice.formUnion([true, false].flatMap { incident.advice(words, isBrief: $0) }.map(\.text))
      }
      return finding
    }
    for warning in warned {
      // The warning that the paragraph begins with comes before the errors without an effect.
      let pasteHasNoIncident = paste != nil && stated.incidents.isEmpty
      let mayLead = findings.isEmpty || pasteHasNoIncident
      let isFirst = mayLead && warning.kind == stated.warnings.first
      let finding = Finding(
        source: .warning(warning), heading: ("Warning:", warning.sentence(words)), isStated: isFirst,
        support: warning.facts, isAdvised: findings.count == all.count && own.allSatisfy(\.incident.isVague))
      findings.insert(finding, at: isFirst ? 0 : findings.count)
    }
    return findings
  }

  /// A fatal line that names its cause needs no general advice on fatal errors.
  private var shownIncidents: [Incident] {
    let hasFatalCause = otherCauses.contains { $0.evidence.all(Problem.self).first?.level == .fatal }
    guard hasFatalCause else { return current }
    return current.filter { incident in
      guard incident.cause?.role == .operation else { return true }
      return paste?.errors.contains { $0.cause == incident.cause } == true
    }
  }

  /// The causes in a paste that no open incident has; a warning says more about a panic than that it was fatal.
  private var otherCauses: [Incident] {
    let warned = warnings.flatMap(\.evidence)
    return (paste?.explanations ?? []).filter { other in
      let isWarnedOf = other.cause?.role == .operation && other.lines.allSatisfy(warned.contains)
      return !isWarnedOf && !current.contains { $0.cause == other.cause }
    }
  }

  private func support(of says: IncidentSentences, besides cited: Set<SourcePosition>) -> [any Fact] {
    var cited = cited
    let incident = says.incident
    let rest = incident.evidence.filter { $0.mainLine.map { cited.insert($0).inserted } ?? true }
    let showsNoLine = says.decidingLine == nil && rows.isEmpty
    let needsAll = incident.isVague || showsNoLine
    // The numbers in a panic may show which entries were lost.
    let losses: [any Fact] = group.warnings.flatMap(\.facts).all(ServerPanic.self).filter { panic in
      guard panic.missing != nil, incident.cause?.role == .operation else { return false }
      return panic.lines.contains(where: incident.lines.contains)
    }
    if paste != nil {
      guard needsAll || incident.impact == .noLeader else { return losses }
      // Each error of a paste is quoted under its own cause.
      return losses + rest.filter { !($0 is Problem) }
    }
    if needsAll { return losses + rest }
    guard says.decidingLine?.isFatal == true else { return losses }
    return losses + rest.filter { $0 is Problem }
  }
}

extension Incident {
  /// Whether the errors of another incident are only further evidence of the same failed connections.
  fileprivate func accounts(forFailedLinksOf other: Incident) -> Bool {
    guard cause?.effect.isNetworkFailure == true, other.cause?.effect.isNetworkFailure == true else {
      return false
    }
    return cause == Cause.partition || other.culprits.allSatisfy(culprits.contains)
  }
}
