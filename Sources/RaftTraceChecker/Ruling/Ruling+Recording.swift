/// Objects to the findings that are artifacts of how the trace was recorded.
extension Ruling {
  /// A finding must not rest on two names of one server, or on one name of several.
  mutating func object(by names: ServerNames) {
    refute(.distinctNames, coversSort: true) { !$0.isRefutation && $0.values.isVoid(names.symbols) }
    leaveOpen(.oneCluster, coversSort: true) {
      !$0.isRefutation && names.isAmbiguous($0)
    }
  }

  /// A finding must not rely on a server's lines after a restart that its old process seems to have survived.
  mutating func object(by killed: [KilledInstance]) {
    guard !killed.isEmpty else { return }
    var first: KilledInstance?
    func isAffected(_ lines: [Witness], _ group: GroupID, isViolation: Bool = true) -> Bool {
      let instance = killed.first { instance in
        instance.group == group
          && lines.contains {
            $0.server == instance.server && $0.position.file == instance.start.file
              && $0.position >= instance.start
          }
      }
      if isViolation { first = first ?? instance }
      return instance != nil
    }
    frame.conformance?.removeDeviations { isAffected($0.witnesses, $0.group, isViolation: false) }
    leaveOpen(.oneProcess) { isAffected($0.witnesses, $0.group) }
    if let first { frame.reservation = .killedInstance(first) }
  }

  /// A finding must not rest on a value that is carried across lines which are shown to be missing.
  ///
  /// - Parameter suspects: the violations that a missing line would explain, although nothing shows that one is missing.
  mutating func objectToCarriedValues(suspecting suspects: [Finding]) {
    let changes = frame.recording.changes
    let dependent = standing.filter(changes.refutes)
    refute(.everyChange, coversSort: true, for: changes.refutes)
    dependentProperties = Set(dependent.compactMap(\.property)).subtracting(standing.compactMap(\.property))
    let unexplained = dependent.first {
      $0.property.map(dependentProperties.contains) == true && !changes[$0.group].explains($0)
    }
    openViolation = suspects.first { !changes.refutes($0) } ?? unexplained
  }

  /// A property that only an omitted line can save has not held.
  mutating func considerOmittedLines() {
    let changes = frame.recording.changes
    frame.reservation = frame.reservation ?? openViolation.map { .omittedLines($0) }
    let unexplained = changes.appending.compactMap(\.unexplainedEntry)
    if let first = unexplained.min(by: { $0.position < $1.position }) {
      frame.unusedEvidence.insert(first, at: 0)
    }
    guard let omission = changes.omission, !changes.appending.allSatisfy(\.showsMessages) else { return }
    // Entries that are numbered from 0 only look like omissions.
    guard !countsFromZero else { return }
    frame.unusedEvidence.insert(omission, at: 0)
    for kind in dependentProperties { doubtedProperties[kind] = "every change of the logs" }
  }

  /// Index 0 stands for an empty log, so a finding must not rest on the logs of a trace that has an entry there.
  mutating func object(toCountingFromZeroAt lines: [GroupID: SourcePosition]) {
    guard let line = lines.values.min(), !frame.recording.hasServerLogs else { return }
    let unaffected: [PropertyKind?] = [.electionSafety, .oneVotePerTerm, .voteDurable, .termMonotonic]
    leaveOpen(.firstIndex, coversSort: true) {
      lines[$0.group] != nil && !unaffected.contains($0.property)
    }
    frame.properties = frame.properties.map {
      unaffected.contains($0.kind) ? $0 : PropertyResult($0.kind, lacking: Needs.firstIndex.evidence)
    }
    countsFromZero = true
    frame.reservation = .countsFromZero(line)
  }

  /// A finding must not compare the files of separate runs.
  mutating func object(toComparing files: (String, String)) {
    frame.conformance?.removeDeviations(where: \.spansFiles)
    leaveOpen(.oneCluster, for: \.spansFiles)
    frame.reservation = .separateRuns(files.0, files.1)
  }

  /// A finding must not compare the states of separate tests.
  mutating func objectToMixedRuns() {
    let mixed = frame.recording.mixedRuns
    guard !mixed.isEmpty else { return }
    let all = standing + (frame.conformance?.departures ?? []) + frame.doubts
    guard let first = all.compactMap({ mixed[$0.group] }).min().map(symbols.located) else { return }
    leaveOpen(.oneTest, coversSort: true) { mixed[$0.group] != nil }
    frame.conformance?.removeDeviations { mixed[$0.group] != nil }
    frame.doubts.removeAll { mixed[$0.group] != nil }
    frame.mixedGroups = Set(mixed.keys)
    var lines = UnreadElectionLines()
    lines.add(.mixedTests, line: Int(first.line))
    frame.reservation = .unreadElectionLines(count: 1, file: symbols.path(of: first.file), first: lines)
  }

  /// A finding must not rely on a received message whose term the sender's later lines show to be outdated.
  mutating func object(by terms: OutdatedTerms) {
    let counting: [Rule] = [
      .leaderHasVotes, .countedVotesArrived, .commitNeedsQuorum, .readNeedsQuorum, .acknowledgesOnlyVerified,
      .matchWasAcknowledged, .matchWithinLog,
    ]
    func countsOutdated(_ line: Finding) -> Bool {
      line.rules.allSatisfy(counting.contains)
        && terms.mayHaveCountedOutdatedResponse(line.server, in: line.group)
    }
    func reliesOnOutdated(_ violation: Finding) -> Bool {
      switch violation.values {
      case .fewVotes, .fewCopies:
        return terms.mayHaveCountedOutdatedResponse(violation.culprit, in: violation.group)
      case .entryTermAheadOfServer(_, _, let term):
        return terms.mayBeMixed(term: term, in: violation.group)
      case .leaderLacksCommitted(_, _, _, let index, _, let term):
        let commits = violation.witnesses.filter { $0.statement.knownCommit == index }
        if commits.contains(where: {
          terms.mayHaveMixedCommit(index, term: term, at: $0.server, in: violation.group)
        }) {
          return true
        }
      default: break
      }
      return violation.witnesses.contains { line in
        guard case .countedVote = line.statement else { return false }
        return terms.mayHaveCountedOutdatedResponse(line.server, in: violation.group)
      }
    }
    refute(.messageTerms, coversSort: true) { finding in
      if finding.isRefutation { return countsOutdated(finding) }
      return [.leaderHasQuorum, .commitQuorum].contains(finding.property) && reliesOnOutdated(finding)
    }
    refute(.messageTerms) { !$0.isRefutation && reliesOnOutdated($0) }
  }
}

extension Statement {
  /// The commit index that the server has, announces or is told.
  fileprivate var knownCommit: LogIndex? {
    if case .received(let message) = self { message.body.commit } else { commitIndex }
  }
}

extension Finding {
  fileprivate var spansFiles: Bool { Set(witnesses.map(\.position.file)).count > 1 }
}
