import TraceCore
import TraceEvidence

/// A leader advances its commit index only to an entry of its own term.
///
/// Raft §5.4.2, Figure 8 and Figure 2 (Leaders).
///
/// What the server committed before it led is no advance. If every commit has a line, the baseline is the incarnation's highest
/// commit index. Otherwise it is the first one shown as leader, which may be repeated or late.
extension Step {
  func missOfEntryTerm(_ entryTerm: Term?, _ term: Term) -> NearMiss {
    NearMiss(of: .commitNeedsCurrentTerm, expected: .term(term), found: entryTerm.map { .term($0) })
  }

  func noteTestOfEntryTerm() { tested(.commitNeedsCurrentTerm) }

  /// Whether an entry is from an earlier term and not on every voter, so that counting replicas does not commit it.
  func isFromEarlierTerm(_ index: LogIndex, _ k: Int) -> Bool {
    guard index <= server.campaigns[k].lastOlder?.index ?? .zero else { return false }
    let known = possibleConfigurations
    return !known.isEmpty && !known.contains { symbols[$0].voters.allSatisfy { holds($0, index, k) } }
  }

  /// After a restart, only the commit itself shows that the entry has survived.
  private func carriedEntry(at commit: LogIndex) -> HeldEntry? {
    let known = carried.entry(at: commit, after: event)
    guard known == nil, carried.knowsLog else { return known }
    var next = carried
    next.follow(event, dialect: dialect)
    return next.entry(at: commit, after: event)
  }

  func checkTermOfCommit() {
    if process.olderCommitTerm != nil, event.committedEntry == nil { process.olderCommitTerm = nil }
    guard let commit = event.commitInShownTerm, !event.isStart, let term = carried.ledTerm(at: event) else {
      return
    }

    let office = carried.after.office?.term == term ? carried.after.office : nil
    let isStatedAdvance = state.currentTerm.isKnown && commit > office?.commitIndex ?? commit
    let isCommit = event.kind.name == .committed && isAfter
    let showsEach = isCommit && carried.isWhole
    guard showsEach ? commit > carried.after.highestCommit?.value ?? .zero : isStatedAdvance else { return }

    var entry = LogEntry(index: commit, term: isCommit ? event.committedEntry?.term ?? .unknown : .unknown)
    let campaign = carried.after.campaign.flatMap { $0.value.term == term ? $0 : nil }
    let lastOlder = campaign?.value.end.index.value
    let needsLog = !entry.term.isKnown && lastOlder == nil
    let stated = needsLog ? event.statedEntry(at: commit) : nil
    let held = needsLog ? stated ?? carriedEntry(at: commit) : nil
    if let known = held?.entry.term.value, known > .zero { entry.term = .known(known) }
    guard entry.term.isKnown || lastOlder != nil else { return }

    let restsOnWriting = !isComplete && (!isStatedAdvance || needsLog && stated == nil)
    credit(.commitNeedsCurrentTerm, restsOnWriting: restsOnWriting)
    guard entry.term.value.map({ $0 < term }) ?? (commit <= lastOlder ?? .zero) else {
      if process.olderCommitTerm.take() == term { group.olderCommits[term] = nil }
      return
    }

    let proof = [
      held?.witness, campaign.map { $0.witness(.candidateLog(candidate: event.server, term, $0.value.end)) },
      office?.witness ?? event.witness(.leads(term)),
      event.witness(.committed(commit, entryTerm: entry.term)),
    ]
    let found = PropertyFinding(
      group: event.group, clash: .commitsOldTerm(leader: event.server, term, commit, entryTerm: entry.term),
      witnesses: proof.compactMap(\.self), blamed: event.position, restsOnWriting: restsOnWriting,
      assumesOffice: !isComplete && !state.currentTerm.isKnown)
    if isStatedAdvance || isComplete {
      shared.findings.contradictions.add(found)
    } else if group.olderCommits[term] == nil {
      // Some traces have a line for each entry, so the next commit may still reach one of the leader's term.
      group.olderCommits[term] = found
      process.olderCommitTerm = term
    }
  }
}
