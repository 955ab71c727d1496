/// What the replay has proven when the trace ends.
package struct ReplayResult {
  /// For some rules, the deviation that the same defect causes.
  private static let milderForms: [Rule: Rule] = [
    .requestShowsOwnLog: .requestShowsOwnLog, .appliedInOrder: .appliedInOrder, .voteIsKept: .voteIsKept,
    .termDoesNotFall: .responseOfRequestTerm, .higherTermIsAdopted: .responseOfRequestTerm,
  ]

  package private(set) var conformance: ConformanceResult
  package var contradictions: [Finding]
  /// The lines that break a rule unless something happened that the trace cannot show.
  package private(set) var doubts: [Finding] = []
  /// Whether a finding that was only counted may hold, although the listed ones of its sort do not.
  package private(set) var mayHideFinding = false
  /// The first acknowledgement or commit that was dropped, although it may have shown a false matchIndex.
  package private(set) var unjudgedMatch: SourcePosition?
  package private(set) var riskySteps: [RiskyStep] = []
  private var testCounts: [Int]
  private let writtenTestCounts: [Int]
  private var proven: [PendingRefutation] = []
  private var unexplained: [Finding]

  /// Those doubts that no habit bears on; the record of terms knows whether restarts have lines.
  var ownDoubts: [Finding] { doubts.filter { $0.needs != .everyRestart } }

  package func testCount(of rule: Rule, assuming premises: Needs = .everyChange) -> Int {
    testCounts[rule.number] + (premises.contains(.everyChange) ? writtenTestCounts[rule.number] : 0)
  }

  package init(_ replay: Replay) {
    let found = replay.run.findings
    conformance = found.result
    contradictions = found.contradictions.findings
    testCounts = found.testCounts
    writtenTestCounts = found.writtenTestCounts

    unexplained = found.unexplained.findings
    for sign in replay.run.quorums.groups.compactMap(\.unrecordedChange)
    where conformance.checkedMessages > 0 {
      conformance.unusedEvidence.note(.unrecordedChange, server: sign.stranger, at: sign.position)
    }
    for finding in found.sample.findings { judge(finding, replay) }
    proven += Self.falseMatches(in: replay)
    unjudgedMatch = replay.run.groups.flatMap { $0.claimedMatches.values.compactMap(\.unjudgedLine) }.min()
    contradictions += replay.run.groups.flatMap {
      $0.unwritten.contradictions(replay) + $0.secondVotes.findings(in: $0.record, replay.symbols)
    }
    listRefutations()
    riskySteps = replay.run.repeatedCampaigns.riskySteps
    let hasOtherFault = !proven.isEmpty || !ownDoubts.isEmpty || !riskySteps.isEmpty
    riskySteps += replay.outdatedTerms.mixedCommits.riskySteps(hasOtherFault: hasOtherFault)
    riskySteps.removeAll { !$0.step.hasDistinctServers(replay.symbols) }

    conformance.deviations = found.deviations.deviations {
      replay.symbols.isDoubtful($0) || found.serversWithMissingLines.contains($0)
    }
    // A deviation is not called harmless once one like it has done harm.
    let harmful = Set(
      proven.filter { !$0.isDirect }.compactMap(\.refutation.rule).map { Self.milderForms[$0] })
    conformance.removeDeviations { harmful.contains($0.rule) }
    conformance.suspects = Rule.allCases.compactMap { found.suspects[$0] }
    if found.partial.events > 0 {
      let open = unexplained.filter { $0.hasDistinctServers(replay.symbols) }
      conformance.partial = found.partial
      conformance.partial?.unexplained = Array(open.prefix(ConformanceResult.refutationMaximum))
      conformance.partial?.unexplainedCount = open.totalCount
    }
    conformance.settleStatus()
  }

  private static func falseMatches(in replay: Replay) -> [PendingRefutation] {
    let all = replay.run.groups.indices.flatMap { group in
      replay.run.groups[group].claimedMatches.sorted { $0.key < $1.key }.flatMap {
        $0.value.findings(in: GroupID(UInt32(group)), replay)
      }
    }
    return all.filter { $0.refutation.hasDistinctServers(replay.symbols) }
  }

  /// Adds the steps that the six rules have proven wrong.
  package mutating func add(_ steps: [Finding]) {
    guard let file = steps.first?.position.file else { return }
    conformance.refutations += steps
    let isOneFile = conformance.refutations.allSatisfy { $0.position.file == file }
    if isOneFile { conformance.refutations.sort { $0.position < $1.position } }
    conformance.settleStatus()
  }

  /// Turns the risky steps that have done harm from deviations into violations.
  package mutating func add(harmful steps: [Finding]) {
    conformance.removeDeviations { line in steps.contains { $0.position == line.position } }
    add(steps)
  }

  /// Counts their tests for a property; the replay's own tests are mostly of the same steps.
  package mutating func credit(_ rule: Rule, _ count: Int) {
    testCounts[rule.number] += max(0, count - testCount(of: rule))
  }

  private mutating func judge(_ finding: PendingRefutation, _ replay: Replay) {
    let line = finding.refutation
    if line.missingStep != nil {
      if replay.run.findings.inputsWithMissingLines.contains(finding.input) {
        return unexplained.append(line)
      }
      guard line.hasDistinctServers(replay.symbols) else { return }
    }
    let judge = FindingJudge(
      group: replay.run.groups[Int(line.group.rawValue)].record, quorums: replay.run.quorums,
      servers: replay.run.servers)
    switch judge.outcome(of: finding) {
    case .proven(let finding):
      proven.append(finding)
      guard var contradiction = finding.contradiction else { return }
      if contradiction.witnesses.isEmpty {
        contradiction.witnesses = finding.refutation.causes + [line.step]
      }
      contradiction.unlistedCount = line.unlistedCount
      contradictions.append(contradiction)
    // A server that logs its writes shows that the response was still waiting for one.
    case .doubted(.delivery)
    where judge.group.slots[line.server]?.contains { replay.run.servers[$0].promises.disk.logsWrites }
      == true:
      break
    case .doubted(let needs):
      doubts.append(line.doubted(needing: needs, withholdsVerdict: needs == .configurationAfterGap))
      if needs == .delivery, line.unlistedCount > 0 { mayHideFinding = true }
    case .void: if line.unlistedCount > 0 { mayHideFinding = true }
    case .unknownConfiguration where judge.quorums[line.group].unrecordedChange == nil:
      conformance.unusedEvidence.note(.unknownConfiguration, server: line.server, at: line.position)
    case .unknownConfiguration, .unrecorded: break
    }
  }

  /// The direct findings about one line become one refutation, which replaces those from bounds.
  private mutating func listRefutations() {
    let direct = Set(proven.filter(\.isDirect).map(\.refutation.position))
    proven.removeAll { !$0.isDirect && direct.contains($0.refutation.position) }
    if proven.contains(where: { $0.refutation.missingStep != nil }) { proven.sort { $0.input < $1.input } }
    var all: [Finding] = []
    var startsWithLostTerm: Set<SourcePosition> = []
    for finding in proven {
      let line = finding.refutation
      // Each reply from before a restart may prove the same loss.
      let losesTerm = !finding.isDirect && line.rule == .restartKeepsTerm
      if losesTerm, !startsWithLostTerm.insert(line.position).inserted { continue }
      guard finding.isDirect, let last = all.last, last.position == line.position, last.server == line.server
      else {
        all.append(line)
        continue
      }
      let isRepeated = last.breaches.contains { $0.rule == line.rule }
      if !isRepeated { all[all.count - 1].furtherBreaches.append(line) }
    }
    // A bound may blame an earlier line than the one that exposes it.
    let isOneFile = all.allSatisfy { $0.position.file == all[0].position.file }
    if isOneFile, !proven.allSatisfy(\.isDirect) { all.sort { $0.position < $1.position } }
    conformance.refutations = all
  }
}

extension Finding {

  /// Whether its server has a name of its own, and the two servers that it tells apart are two.
  ///
  /// A server's ID may appear after the rejected line, or never, if only its file names it.
  fileprivate func hasDistinctServers(_ symbols: TraceSymbols) -> Bool {
    let distinctServers = values.distinctServers
    return !symbols.isDoubtful(server)
      && Set(distinctServers.map(symbols.canonical)).count == distinctServers.count
      && !distinctServers.contains(where: symbols.isNamedByFile)
  }
}
