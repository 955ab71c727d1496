package import RaftTraceChecker
import TraceFormat

/// How a sentence of the diagnosis follows from the lines of the input.
package struct Derivation {
  /// A claim with its premises, or a fact that only repeats or counts some lines.
  package struct Step {
    package var text: String
    /// "observed", "inferred" or "guessed", or the warning that a fact supports.
    package var basis: String
    package var rule: DiagnosisRule?
    /// Nil if a premise already names it.
    package var assumption: Assumption?
    /// Whether an earlier step shows the lines and the premises.
    package var isRepeated = false
    package var lines: [SourcePosition] = []
    package var premises: [Step] = []
    /// Whether it only gathers the steps about clocks and coverage, which are its premises.
    package var isBackground = false
    /// The claim whose premises a short derivation leaves out.
    package var closedClaim: Int?
    /// The claim that it states; nil for a fact.
    package var claim: Int?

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

  /// The claims whose premises a short derivation shows; nil for one with every step.
  private let opened: Set<Int>?
  /// The line whose claim comes first among the premises of a short derivation.
  package var decidingLine: SourcePosition?
  /// The claims about clocks and coverage that the current derivation rests on.
  private var background: [Claim] = []

  package init(_ words: StatisticsSentences, opening opened: Set<Int>? = nil) {
    self.words = words
    self.opened = opened
  }

  package mutating func derive(_ sentence: String, from claims: [Claim], in group: StatisticsReport.Group)
    -> Derivation
  {
    guard let ledger = group.ledger else { return Derivation(sentence: sentence, steps: []) }
    background = []
    var roots = claims.filter(group.isSource).map(\.id).uniqued.map { ledger.claims[$0] }
    // The sentence itself says that the cause explains the effect.
    if opened != nil { roots = roots.map { $0.kind == .explains ? ledger.restated(by: $0) ?? $0 : $0 } }
    let steps = steps(roots, ledger, group.group).filter { opened == nil || !$0.isRepeated }
    return Derivation(sentence: sentence, steps: steps + backgroundStep(ledger, group.group).asList)
  }

  /// Derives a sentence about several clusters, such as the two sides of a split, each claim from its own ledger.
  package mutating func derive(
    _ sentence: String, from claims: [Claim], among groups: [StatisticsReport.Group]
  )
    -> Derivation
  {
    var derivation = Derivation(sentence: sentence, steps: [])
    var rest = claims
    for group in groups where rest.contains(where: group.isSource) {
      derivation.steps += derive(sentence, from: rest, in: group).steps
      rest.removeAll(where: group.isSource)
    }
    return derivation
  }

  package func list(_ sentence: String, _ facts: [any Fact], basis: String) -> Derivation {
    Derivation(
      sentence: sentence,
      steps: facts.map { Derivation.Step(text: words.clause($0), basis: basis, lines: $0.lines.uniqued) })
  }

  package mutating func derive(_ incident: Incident, in group: StatisticsReport.Group) -> Derivation {
    let claims = incident.explanations.isEmpty ? incident.effects : incident.explanations
    let sentence = IncidentSentences(incident, words).summary
    guard claims.isEmpty else { return derive(sentence, from: claims, in: group) }
    return list(sentence, incident.evidence, basis: incident.isGuess ? "guessed" : "observed")
  }

  /// - Parameter limit: the number of the warning's facts to derive.
  package mutating func derive(
    _ warning: ClusterWarning, facts limit: Int, in groups: [StatisticsReport.Group]
  )
    -> Derivation
  {
    let title = warning.sentence(words)
    let facts = Array(warning.facts.prefix(limit))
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

  /// A short derivation has one step for the claims that are alike.
  private mutating func steps(_ claims: [Claim], _ ledger: Ledger, _ group: GroupID) -> [Derivation.Step] {
    guard opened != nil else { return claims.map { step($0, ledger, group) } }
    var rest = claims.map { $0.kind == .reported ? ledger.restated(by: $0) ?? $0 : $0 }
    var all: [Derivation.Step] = []
    if let i = rest.firstIndex(where: { $0.kind == .reported && $0.lines.first == decidingLine }),
      decidingLine != nil
    {
      rest.insert(rest.remove(at: i), at: 0)
    }
    while let first = rest.first {
      let alike = [first] + rest.dropFirst().filter(first.isLike)
      rest.removeAll { claim in alike.contains { $0.id == claim.id } }
      var step = step(first, ledger, group)
      if first.kind == .lacksLeader, alike.count > 1 {
        step.text = first.clause(words, about: alike.flatMap(\.says.subjects).uniqued)
        step.lines = alike.compactMap(ledger.decidingLine).uniqued
        step.premises = []
        step.closedClaim = nil
        used[group, default: []].formUnion(alike.map(\.id))
      }
      if !step.isRepeated || first.kind != .reported { all.append(step) }
    }
    return all.allSatisfy(\.isRepeated) ? [] : all
  }

  private mutating func step(_ claim: Claim, _ ledger: Ledger, _ group: GroupID) -> Derivation.Step {
    let length =
      [.down, .unreachable].contains(claim.kind) && !claim.isCurrent ? claim.says.duration : nil
    let text =
      claim.clause(words)
      + (length.flatMap { $0 > .zero ? " for at least \(words.duration($0))" : nil } ?? "")
    var step = Derivation.Step(text: text, basis: claim.basisName, rule: claim.rule, claim: claim.id)
    step.isRepeated =
      !used[group, default: []].insert(claim.id).inserted && (opened != nil || !claim.premises.isEmpty)
    guard !step.isRepeated else { return step }
    var premises = ledger.reasons(for: claim)
    background += ledger.premises(of: claim).filter { $0.isBackground(for: claim) }
    step.lines = claim.lines.uniqued
    if let opened {
      if claim.kind != .explains, ledger.restated(by: claim)?.premises.isEmpty == true { premises = [] }
      if !premises.isEmpty, !opened.contains(claim.id) {
        step.closedClaim = claim.id
        premises = []
      }
    }
    step.assumption = premises.contains { $0.assumption == claim.assumption } ? nil : claim.assumption
    step.premises = steps(premises, ledger, group)
    if opened != nil { step.lines = step.premises.isEmpty ? ledger.decidingLine(of: claim).asList : [] }
    return step
  }

  private mutating func backgroundStep(_ ledger: Ledger, _ group: GroupID) -> Derivation.Step? {
    var claims = background.map(\.id).uniqued.map { ledger.claims[$0] }
    if opened != nil { claims.removeAll { used[group]?.contains($0.id) == true } }
    let premises = claims.map { step($0, ledger, group) }
    guard claims.count > 1 else { return premises.first }
    let text =
      switch claims.count(where: { $0.kind == .logShows }) {
      case 0: "the servers' clocks can be compared"
      case claims.count: "the periods that the logs cover are known"
      default: "the logs' periods are known, and their clocks can be compared"
      }
    let weakest = claims.first(where: \.isGuess) ?? claims.first { $0.rule != nil } ?? claims[0]
    return Derivation.Step(
      text: text, basis: weakest.basisName, premises: opened == nil ? premises : [], isBackground: true)
  }
}

extension Claim {
  /// Whether it only places the other premises of a conclusion in time.
  fileprivate func isBackground(for conclusion: Claim) -> Bool {
    let kinds: [Proposition.Kind] = [.logShows, .clocksAgree, .clockOffset]
    let isCause = kind == .clockOffset && conclusion.kind == .suffers
    return kinds.contains(kind) && !kinds.contains(conclusion.kind) && !isCause
  }

  private var isOwn: Bool { says.subjects == says.others }

  /// Whether another claim says the same, from another log or about another server without a leader.
  fileprivate func isLike(_ other: Claim) -> Bool {
    guard kind == other.kind, says.cause == other.says.cause, assumption == other.assumption else {
      return false
    }
    return kind == .lacksLeader
      ? extent == other.extent && rule?.name == other.rule?.name
      : id == other.id || kind == .reported && (says.subjects == other.says.subjects || isOwn && other.isOwn)
  }
}

extension StatisticsReport.Group {
  /// Whether a claim is from this group's ledger; in another one its ID stands for another claim, or for none.
  package func isSource(of claim: Claim) -> Bool {
    guard let own = ledger?.claims.dropFirst(claim.id).first else { return false }
    return (own.kind, own.says.subjects, own.during) == (claim.kind, claim.says.subjects, claim.during)
  }
}

extension Ledger {
  /// The premises that are not about clocks and coverage, starting with those that name a cause.
  fileprivate func reasons(for claim: Claim) -> [Claim] {
    let all = premises(of: claim).filter { !$0.isBackground(for: claim) }
    return all.filter { $0.says.cause != nil } + all.filter { $0.says.cause == nil }
  }

  /// The premise that a claim repeats, or names as the cause, without a further assumption.
  fileprivate func restated(by claim: Claim) -> Claim? {
    let reasons = reasons(for: claim)
    guard let first = reasons.first, first.assumption == claim.assumption else { return nil }
    return claim.kind == .explains || reasons.count == 1 && first.kind == claim.kind ? first : nil
  }

  /// Nil if the claim combines what is known of several servers.
  fileprivate func decidingLine(of claim: Claim) -> SourcePosition? {
    let isCount = [.noLeader, .noQuorum, .bareMajority].contains(claim.kind)
    return claim.lines.first ?? (isCount ? nil : reasons(for: claim).first.flatMap(decidingLine))
  }
}
