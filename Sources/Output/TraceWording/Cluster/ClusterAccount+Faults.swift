package import RaftTraceChecker
import TraceFormat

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
      guard let incident = says?.incident, incident.impact == .none else { return !isAdvised }
      return !isAdvised || incident.cause?.role == .operation || incident.cause?.effect == .empty
    }

    package var says: IncidentSentences? { if case .incident(let says) = source { says } else { nil } }
  }

  /// The incidents, one for each cause and its servers, then the other causes in a paste, then one warning of each kind.
  package func findings(_ words: StatisticsSentences) -> [Finding] {
    // A fatal line that names its cause needs no general advice on fatal errors.
    let hasFatalCause = otherCauses.contains { $0.evidence.all(Problem.self).first?.level == .fatal }
    let own = current.filter { incident in
      !hasFatalCause || incident.cause?.role != .operation
        || paste?.errors.contains { $0.cause == incident.cause } == true
    }.map { IncidentSentences($0, words) }.uniqued(by: \.cause)
    let linkErrors = otherCauses.filter { own.first?.incident.accounts(forFailedLinksOf: $0) == true }
    let all = own + otherCauses.filter { !linkErrors.contains($0) }.map { IncidentSentences($0, words) }
    let warned = warnings.withoutIncidents.uniqued(by: \.kind)
    let deciding = all.compactMap { $0.decidingLine?.position } + warned.compactMap(\.facts[0].mainLine)
    var advice: Set<String> = []
    var quoted: Set<Cause?> = [nil]
    var findings = all.enumerated().map { i, says in
      let incident = says.incident
      let isLeaderless = incident.cause?.effect == .noLeader && incident.impact == .noLeader
      let isSaid =
        stated.incidents.contains(incident) || i >= own.count && stated.causes.contains(incident.cause)
      let label = i >= own.count ? "Error:" : i == 0 ? "\(says.label):" : "Also:"
      let remarks = paste != nil && all.count == 1 && isSaid ? says.remarksOnState : nil
      var finding = Finding(
        source: .incident(says),
        heading: (remarks ?? says.cause).map { (remarks == nil ? label : "Details:", $0) },
        isStated: (all.count == 1 || paste != nil && i == 0)
          && (isLeaderless || isSaid && says.stateIncludesCause),
        support: support(of: says, besides: Set(all[..<i].flatMap(\.incident.lines) + deciding)),
        earlierAdvice: advice)
      if let paste {
        if quoted.insert(incident.cause).inserted {
          finding.quotations = paste.errors.filter { $0.cause == incident.cause }
        }
        if i == 0 { finding.quotations += paste.errors.filter { linkErrors.map(\.cause).contains($0.cause) } }
        finding.isAdvised =
          i == 0 || !incident.isSign || all[..<i].allSatisfy(\.incident.isVague) && !incident.isVague
      }
      if finding.isAdvised {
        advice.formUnion([true, false].flatMap { incident.advice(words, isBrief: $0) }.map(\.text))
      }
      return finding
    }
    for warning in warned {
      // The warning that the paragraph begins with comes before the errors without an effect.
      let isFirst =
        warning.kind == stated.warnings.first
        && (findings.isEmpty || paste != nil && stated.incidents.isEmpty)
      let finding = Finding(
        source: .warning(warning), heading: ("Warning:", warning.sentence(words)), isStated: isFirst,
        support: warning.facts, isAdvised: findings.count == all.count && own.allSatisfy(\.incident.isVague))
      findings.insert(finding, at: isFirst ? 0 : findings.count)
    }
    return findings
  }

  /// The causes in a paste that no open incident has; a warning says more about a panic than that it was fatal.
  private var otherCauses: [Incident] {
    let warned = warnings.flatMap(\.evidence)
    return (paste?.explanations ?? []).filter { other in
      !current.contains { $0.cause == other.cause }
        && !(other.cause?.role == .operation && other.lines.allSatisfy(warned.contains))
    }
  }

  private func support(of says: IncidentSentences, besides cited: Set<SourcePosition>) -> [any Fact] {
    var cited = cited
    let incident = says.incident
    let rest = incident.evidence.filter { $0.mainLine.map { cited.insert($0).inserted } ?? true }
    let needsAll = incident.isVague || says.decidingLine == nil && rows.isEmpty
    // The numbers in a panic may show which entries were lost.
    let losses: [any Fact] = group.warnings.flatMap(\.facts).all(ServerPanic.self).filter {
      $0.missing != nil && incident.cause?.role == .operation
        && $0.lines.contains(where: incident.lines.contains)
    }
    // Each error of a paste is quoted under its own cause.
    guard paste == nil else {
      return losses + (needsAll || incident.impact == .noLeader ? rest.filter { !($0 is Problem) } : [])
    }
    return losses
      + (needsAll ? rest : says.decidingLine?.isFatal == true ? rest.filter { $0 is Problem } : [])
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
