import LoggedErrors
package import TraceEvents
package import TraceHistory

/// Everything that the diagnosis states about one group, each statement with its basis.
///
/// Rules only append claims. The timelines, incidents and phases are derived from them, and reports, JSON and pictures word these.
package struct Ledger: Sendable {
  /// By ID, including those that the last pass withdrew.
  package private(set) var claims: [Claim] = []
  private(set) var withdrawn: Set<Int> = []
  /// The number of older leaderships and processes that have no claims, because of the limit on detail.
  package internal(set) var omittedCount = 0
  /// What the claims come to, once all rules have been applied.
  package internal(set) var timelines = Timelines()
  /// Nil for the unnamed group of a program that has only one.
  package let namedGroup: GroupID?
  /// The rule that is being applied.
  private var rule: DiagnosisRule?
  private var byKind: [Proposition.Kind: [Int]] = [:]
  private var bySubject: [Party: [Proposition.Kind: [Int]]] = [:]
  /// For each effect, the claim that explains it.
  private var explanations: [Int: Int] = [:]
  /// False for a lifetime that a later one has replaced, or a test that has been torn down, about which nothing is current.
  private let hasPresent: Bool

  /// The servers whose logs may be those of two servers with one ID, so that what a process did may not be theirs.
  private let doubled: Set<Party>
  /// The files of each server whose log was found by a guess.
  private var presumed: [Party: [FileID]] = [:]

  /// Applies every rule once, in order.
  init(_ seen: Observations) {
    hasPresent = !seen.isReplaced && !seen.group.isRecordedTest
    doubled = Set(seen.group.servers.map { Party.server($0.server) }.filter(seen.hasSurplusLog))
    let symbols = seen.group.symbols
    let group = seen.group.group
    namedGroup = symbols.isUnnamed(group) ? nil : symbols.source(of: group)
    for server in seen.group.presumed { presumed[.server(server)] = seen.group.history(of: server)?.files }
    seen.enter(into: &self)
    for rule in DiagnosisRule.all {
      self.rule = rule
      rule.apply(seen, &self)
    }
    rule = nil
    withdrawContradictedGuesses()
  }

  // MARK: - Appending

  @discardableResult
  mutating func observe(
    _ says: Proposition, during: Interval, _ extent: Claim.Extent = .ended, lines: [SourcePosition],
    fact: (any Fact)? = nil
  ) -> Claim {
    append(says, .observed, during, extent, lines, fact)
  }

  /// Adds the start of a process, which is a guess if the log may be that of a second server with the party's ID.
  mutating func observeStart(of party: Party, at time: WallTime, line: SourcePosition) -> Claim {
    let says = Proposition(.started, [party])
    guard doubled.contains(party) else { return observe(says, during: Interval(at: time), lines: [line]) }
    return conclude(says, during: Interval(at: time), from: [], lines: [line])
  }

  private func isAboutDuplicateServer(_ says: Proposition) -> Bool {
    let isAboutProcess =
      switch says.kind {
      case .started, .down: true
      case .suffers: says.cause?.effect != .cuts
      default: false
      }
    return isAboutProcess && says.subjects.contains(where: doubled.contains)
  }

  /// Whether a conclusion applies to the server of a log what other logs say about a peer.
  private func restsOnPresumedLog(_ says: Proposition, _ premises: [Claim]) -> Bool {
    says.subjects.contains { party in
      guard let files = presumed[party] else { return false }
      return premises.contains {
        $0.rule == nil && $0.says.subjects.contains(party) && !$0.lines.contains { files.contains($0.file) }
      }
    }
  }

  /// What a conclusion assumes about the server that wrote a log.
  private func doubtAboutIdentity(_ says: Proposition, _ premises: [Claim]) -> Assumption? {
    if isAboutDuplicateServer(says) { return .oneServer }
    return restsOnPresumedLog(says, premises) ? .isThatPeer : nil
  }

  /// Adds a conclusion of the current rule.
  ///
  /// It is a guess if it has an assumption, or if any premise is a guess.
  @discardableResult
  mutating func conclude(
    _ says: Proposition, during: Interval, _ extent: Claim.Extent = .ended, from premises: [Claim],
    assuming assumption: Assumption? = nil, lines: [SourcePosition] = [], fact: (any Fact)? = nil
  ) -> Claim {
    guard let rule else { preconditionFailure("only a rule draws conclusions") }
    let ids = premises.map(\.id).uniqued
    let doubt =
      assumption ?? premises.lazy.compactMap(\.assumption).first ?? doubtAboutIdentity(says, premises)
    let basis: Claim.Basis =
      doubt.map { .guessed(rule, from: ids, assuming: $0) } ?? .inferred(rule, from: ids)
    return append(says, basis, during, extent, lines, fact)
  }

  /// Adds that a `suffers` claim explains an effect.
  mutating func explain(
    _ effect: Claim, by cause: Claim, with others: [Claim] = [], assuming assumption: Assumption? = nil
  ) {
    let says = Proposition(.explains, cause.says.subjects, cause: cause.says.cause)
    let claim = conclude(
      says, during: effect.during, effect.extent, from: [cause, effect] + others, assuming: assumption)
    explanations[effect.id] = claim.id
  }

  private mutating func append(
    _ says: Proposition, _ basis: Claim.Basis, _ during: Interval, _ extent: Claim.Extent,
    _ lines: [SourcePosition], _ fact: (any Fact)?
  ) -> Claim {
    let claim = Claim(
      id: claims.count, says: says, basis: basis, during: during,
      extent: hasPresent ? extent : min(extent, .open),
      lines: lines.uniqued, fact: fact)
    byKind[says.kind, default: []].append(claim.id)
    for party in Set(says.subjects) {
      bySubject[party, default: [:]][says.kind, default: []].append(claim.id)
    }
    claims.append(claim)
    return claim
  }

  /// Takes a claim, and all that rests on it, out of the answers to all queries.
  mutating func withdraw(_ claim: Claim) {
    for later in claims[claim.id...]
    where later.id == claim.id || later.premises.contains(where: withdrawn.contains) {
      guard withdrawn.insert(later.id).inserted else { continue }
      byKind[later.kind]?.removeAll { $0 == later.id }
      for party in later.says.subjects { bySubject[party]?[later.kind]?.removeAll { $0 == later.id } }
    }
    explanations = explanations.filter { !withdrawn.contains($0.value) }
  }

  // MARK: - Queries

  /// Whether the logs have timestamps; without them, the periods of the claims tell no time.
  package var isDated: Bool { timelines.end != nil }

  /// A time of a claim as a report may show it; nil without timestamps.
  package func dated(_ time: WallTime) -> WallTime? { isDated ? time : nil }

  package var standing: [Claim] { claims.filter { !withdrawn.contains($0.id) } }

  package func all(_ kinds: Proposition.Kind...) -> [Claim] {
    kinds.flatMap { byKind[$0, default: []] }.map { claims[$0] }
  }

  /// The claims that hold when the logs end; all of them, or those about one party.
  package func current(_ kinds: Proposition.Kind..., about party: Party? = nil) -> [Claim] {
    kinds.flatMap { byKind[$0, default: []] }.filter { id in
      claims[id].isCurrent && party.map(claims[id].says.subjects.contains) != false
    }.map { claims[$0] }
  }

  /// Whether a claim of one of some kinds holds when the logs end; about anyone, or about one party.
  package func holds(_ kinds: Proposition.Kind..., about party: Party? = nil) -> Bool {
    kinds.contains { !current($0, about: party).isEmpty }
  }

  /// Whether a claim of one of some kinds about a party overlaps a period.
  package func has(
    _ kinds: Proposition.Kind..., about party: Party, during period: Interval,
    slack: Duration = Thresholds.reaction
  ) -> Bool {
    kinds.contains { !all($0, about: party, during: period, slack: slack).isEmpty }
  }

  /// The claims about a party that overlap a period.
  package func all(
    _ kind: Proposition.Kind, about party: Party, during period: Interval = .always,
    slack: Duration = Thresholds.reaction
  ) -> [Claim] {
    (bySubject[party]?[kind] ?? []).filter { claims[$0].during.overlaps(period, slack: slack) }.map {
      claims[$0]
    }
  }

  package func premises(of claim: Claim) -> [Claim] { claim.premises.map { claims[$0] } }

  /// The premises of a claim that rests on what a party's log covers.
  func log(of party: Party) -> [Claim] { all(.logShows, about: party) }

  /// The `suffers` claims with one cause.
  func sufferings(from cause: Cause?) -> [Claim] { all(.suffers).filter { $0.says.cause == cause } }

  /// The claim about the voters when the logs end, or else the last one.
  var latestVoters: Claim? { current(.voters).first ?? all(.voters).last }

  /// The `explains` claim about an effect.
  package func explanation(of effect: Claim) -> Claim? { explanations[effect.id].map { claims[$0] } }

  /// The `suffers` claim that explains an effect.
  package func cause(of effect: Claim) -> Claim? { explanation(of: effect).map { claims[$0.premises[0]] } }

  /// The row of the table of causes that explains an effect.
  func reason(for effect: Claim) -> Cause? { cause(of: effect)?.says.cause }

  /// Some claims with all that they rest on, each once.
  package func derivation(of roots: [Claim]) -> [Claim] {
    var seen: Set<Int> = []
    var next: [Int] = roots.map(\.id)
    while let id = next.popLast() {
      if seen.insert(id).inserted { next += claims[id].premises }
    }
    return seen.sorted().map { claims[$0] }
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    timelines.relocate(move)
    for i in claims.indices { claims[i].relocate(move) }
  }
}
