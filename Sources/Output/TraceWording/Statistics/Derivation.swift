package import RaftTraceChecker
package import TraceFormat

/// How a sentence of the diagnosis follows from the lines of the input.
package struct Derivation {
  /// A claim with its premises, or a fact that only repeats or counts some lines.
  package struct Step {
    package var text: String
    /// "observed", "inferred" or "guessed", or the warning that a fact supports.
    package var basis: String
    package var rule: Rule?
    /// Nil if a premise already names it.
    package var assumption: Assumption?
    /// Whether an earlier step shows the lines and the premises.
    package var isRepeated = false
    package var lines: [SourcePosition] = []
    package var premises: [Step] = []

    fileprivate var allLines: [SourcePosition] { lines + premises.flatMap(\.allLines) }
  }

  package let sentence: String
  package var steps: [Step]

  package var lines: [SourcePosition] { steps.flatMap(\.allLines) }
}

/// Reads derivations from the ledger; the premises of a claim appear only the first time that it is used.
package struct DerivationBuilder {
  private let words: StatisticsSentences
  private var used: [GroupID: Set<Int>] = [:]

  package init(_ words: StatisticsSentences) { self.words = words }

  package mutating func derive(_ sentence: String, from claims: [Claim], in group: StatisticsReport.Group)
    -> Derivation
  {
    let steps = group.ledger.map { ledger in claims.map(\.id).uniqued.map { step($0, ledger, group.group) } }
    return Derivation(sentence: sentence, steps: steps ?? [])
  }

  package func list(_ sentence: String, _ facts: [any Fact], basis: String) -> Derivation {
    Derivation(
      sentence: sentence,
      steps: facts.map { Derivation.Step(text: words.clause($0), basis: basis, lines: $0.lines.uniqued) })
  }

  package mutating func derive(_ incident: Incident, in group: StatisticsReport.Group) -> Derivation {
    let claims = incident.explanations.isEmpty ? incident.effects : incident.explanations
    guard claims.isEmpty else { return derive(incident.headline(words), from: claims, in: group) }
    return list(incident.headline(words), incident.evidence, basis: incident.isGuess ? "guessed" : "observed")
  }

  /// - Parameter limit: the number of the warning's facts to derive.
  package mutating func derive(
    _ warning: ClusterWarning, facts limit: Int, in groups: [StatisticsReport.Group]
  )
    -> Derivation
  {
    let (title, facts) = ("warning: \(words.title(warning))", Array(warning.facts.prefix(limit)))
    let group = groups.first { $0.group == warning.group }
    if let group, group.ledger != nil, !warning.claims.isEmpty {
      return derive(title, from: warning.claims, in: group)
    }
    let claims = facts.compactMap { fact in group?.ledger?.standing.last { $0.fact?.isSame(as: fact) == true }
    }
    guard let group, claims.count == facts.count else {
      return list(title, facts, basis: "evidence for \(warning.kind.name)")
    }
    return derive(title, from: claims, in: group)
  }

  /// Derives an election, the end of the leadership before it, and the time between them.
  package mutating func derive(leadership index: Int, in group: StatisticsReport.Group) -> Derivation {
    let leadership = group.history.leaderships[index]
    let elected = group.ledger?.all(.elected).first { $0.lines == [leadership.start] }
    let others = group.ledger?.all(.leadershipEnded, .outage).filter {
      $0.kind == .outage
        ? $0.premises.last == elected?.id : $0.says.count != nil && $0.says.count == leadership.predecessor
    }
    let term = leadership.term.map { " in term \($0)" } ?? ""
    return derive(
      "\(words.name(leadership.leader)) became leader\(term): \(group.history.cause(of: index, words))",
      from: elected.asList + (others ?? []), in: group)
  }

  private mutating func step(_ id: Int, _ ledger: Ledger, _ group: GroupID) -> Derivation.Step {
    let claim = ledger.claims[id]
    let length =
      [.down, .unreachable].contains(claim.kind) && !claim.isCurrent ? claim.says.nanoseconds : nil
    let text =
      claim.clause(words) + (length.flatMap { $0 > 0 ? " for at least \(words.duration($0))" : nil } ?? "")
    var step = Derivation.Step(text: text, basis: claim.basisName, rule: claim.rule)
    step.isRepeated = !used[group, default: []].insert(id).inserted && !claim.premises.isEmpty
    guard !step.isRepeated else { return step }
    let isInherited = ledger.premises(of: claim).contains { $0.assumption == claim.assumption }
    step.assumption = isInherited ? nil : claim.assumption
    step.lines = claim.lines.uniqued
    step.premises = claim.premises.map { self.step($0, ledger, group) }
    return step
  }
}
