import RaftTraceChecker
import TraceFormat
import TraceWording

/// The argument of each kind of finding. One without a comparison states the report's cause instead.
extension StoryArgument {
  init(_ finding: Finding, _ sentences: Sentences) {
    self = finding.isRefutation ? Self(step: finding, sentences) : Self(violation: finding, sentences)
  }

  private init(step refutation: Finding, _ sentences: Sentences) {
    let words = sentences.explanation(of: refutation)
    let comparisons = Comparisons(server: refutation.server, sentences: sentences)
    self =
      comparisons.of(refutation)
      ?? comparisons.fallback(
        refutation.witnesses, values: [refutation.expected, refutation.found].compactMap { $0 })
    conclusion = conclusion ?? words.cause
    rule = rule ?? words.rule
    reason = words.cause?.firstSentence ?? words.headline
    trigger = sentences.trigger(of: refutation)
    let lines = [trigger == nil ? nil : refutation.trigger?.position, refutation.position]
    let callers = lines.compactMap { $0?.caller }.uniqued.map { VisibleText.escaped(sentences.symbols[$0]) }
    code = callers.isEmpty ? nil : callers.joined(separator: ", then ")
    if [.requestShowsOwnLog, .entriesSentAreOwn].contains(refutation.rule) { distrustsMessage = true }
  }

  private init(violation: Finding, _ sentences: Sentences) {
    let words = sentences.explanation(of: violation)
    guard let last = violation.witnesses.last else {
      self.init(conclusion: words.cause, rule: words.rule, property: violation.name)
      return
    }
    self =
      Comparisons.of(violation, sentences)
      ?? Comparisons(server: last.server, sentences: sentences).fallback(violation.witnesses)
    conclusion = conclusion ?? words.cause
    rule = words.rule
    property = violation.name
    reason = words.cause?.firstSentence ?? words.headline
    code = (violation.firstUnexplained ?? last.position).caller.map {
      VisibleText.escaped(sentences.symbols[$0])
    }
  }

  init(_ step: Finding, _ words: BehaviorSentences, _ sentences: Sentences) {
    if step.isInferred {
      self.init()
    } else if step.isRecorded {
      self =
        Comparisons(server: step.server, sentences: sentences).of(step.values, in: step.term)
        ?? StoryArgument(step, sentences)
    } else {
      self.init(step, sentences)
    }
    if sides.isEmpty { conclusion = words.cause(step).firstSentence }
    rule = words.rule(step)
    reason = words.headline(step)
    trigger = nil
  }

  /// Points to the step to which the violation was traced back.
  mutating func take(_ traced: Finding, _ sentences: Sentences) {
    if !traced.values.isGuessedInterruption { reason = sentences.words(for: traced).fault }
    code = traced.step.position.caller.map { VisibleText.escaped(sentences.symbols[$0]) }
  }
}

extension Comparisons {
  fileprivate func of(_ refutation: Finding) -> StoryArgument? {
    ofTerms(refutation) ?? ofVotes(refutation) ?? ofLogs(refutation) ?? ofCommits(
      refutation)
      ?? ofAppliedEntries(refutation.witnesses, inLogs: true)
  }

  private func ofTerms(_ refutation: Finding) -> StoryArgument? {
    guard case .term(let wanted)? = refutation.expected, case .term(let term)? = refutation.found,
      term < wanted
    else {
      return nil
    }
    switch refutation.rule {
    case .termDoesNotFall, .restartKeepsTerm: return termFalls(from: wanted, to: term)
    case .higherTermIsAdopted:
      return compare(
        .terms, plain("term that \(n) has seen", "\(wanted)", .term(wanted)),
        now("\(n)'s term afterwards", "\(term)", .term(term)),
        "\(wanted) > \(term), so \(n) must move to term \(wanted).")
    case .staleRequestIsRejected:
      return compare(
        .terms, earlier("term that \(n) had reached", "\(wanted)", .term(wanted)),
        plain("term of the request", "\(term)"),
        "\(term) < \(wanted), so \(n) must reject the request.")
    case .responseOfRequestTerm:
      return compare(
        .terms, plain("term of the request", "\(wanted)", .term(wanted)),
        plain("term of \(n)'s reply", "\(term)"),
        "\(n) accepts the request, so it must reply with term \(wanted).")
    default: return nil
    }
  }

  private func ofVotes(_ refutation: Finding) -> StoryArgument? {
    let term = refutation.shown.term
    switch (refutation.rule, refutation.expected, refutation.found, refutation.shown) {
    case (.voteIsKept, .server(let given?)?, _, .sent(let message)) where message.body.comesFromLeader:
      guard let term else { return nil }
      return compare(
        .votes,
        earlier("\(n)'s vote in term \(term)", "for \(sentences.name(given))", .vote(given, in: term)),
        now("\(n) acts as", "leader of term \(term)", .leads(term)),
        "A leader needs its own vote, and \(n) has only one.")
    case (.voteIsKept, .server(let given?)?, .server(let other)?, _),
      (.grantNeedsVote, .server(let given?)?, .server(let other)?, _),
      (.restartKeepsVote, .server(let given?)?, .server(let other)?, _):
      return votes(given, then: other, in: term)
    case (.voteLogUpToDate, .position(let own)?, .position(let theirs)?, let shown):
      // The replay knows an entry that the voter has stored, which need not be its last, and may be lost in a restart.
      var argument = shown.peer.map { staleVote(of: server, own, for: $0, theirs) }
      let hasRestarted = refutation.causes.contains {
        if case .started = $0.statement { $0.server == server } else { false }
      }
      argument?.sides[0].label = "\(n) had stored"
      argument?.sides[0].isNow = !hasRestarted
      return argument
    case (.leaderHasVotes, .count(let needed)?, .servers(let voters)?, _) where voters.count < needed:
      return election(of: term, by: voters, needing: needed)
    default: return nil
    }
  }

  private func ofLogs(_ refutation: Finding) -> StoryArgument? {
    switch (refutation.rule, refutation.expected, refutation.found) {
    case (.requestShowsOwnLog, .position(let own)?, .position(let claimed)?):
      compare(
        .logs, earlier("\(n)'s log has reached", words(own), entry(own)),
        plain("its vote request says", words(claimed)),
        "The request must show the end of \(n)'s log.")
    case (.acceptNeedsPrevious, .position(let previous)?, .term(let own)?):
      acceptance(after: previous, own: own)
    case (.acceptNeedsPrevious, .position(let previous)?, .position(let own)?)
    where own.index == previous.index:
      acceptance(after: previous, own: own.term)
    case (.acceptNeedsPrevious, .position(let previous)?, .index(let last)?) where last < previous.index:
      acceptance(after: previous, own: nil)
    case (.logAfterAccept, .position(let sent)?, .position(let own)?) where own.index == sent.index,
      (.entriesWereSent, .position(let sent)?, .position(let own)?) where own.index == sent.index:
      compare(
        .logs, plain("the leader's entry \(sent.index)", "term \(sent.term)", entry(sent)),
        now("\(n)'s entry \(own.index)", "term \(own.term)", entry(own)),
        "\(n) must store the entry as its leader has it.")
    case (.entriesWereSent, _, .position(let own)?): entryBehindSnapshot(own, refutation.causes)
    case (.installKeepsTerm, .position(let sent)?, .position(let own)?):
      compare(
        .logs, plain("the snapshot ends at", words(sent), entry(sent)),
        now("\(n) records", words(own), entry(own)),
        "\(n) must keep the term of the snapshot.")
    case (.acknowledgedEntryIsKept, .index(let index)?, .index(let last)?) where last < index:
      loss(of: index, "stored", leaving: last)
    case (.restartKeepsLog, .index(let index)?, .index(let last)?) where last < index:
      loss(of: index, "stored", leaving: last)
    case (.committedNotTruncated, .index(let commit)?, .index(let index)?) where index <= commit:
      loss(of: commit, "committed", leaving: index.previous)
    default: nil
    }
  }

  /// An entry that a server keeps after a snapshot which ends in a later term.
  private func entryBehindSnapshot(_ own: LogPosition, _ lines: [Witness]) -> StoryArgument? {
    let ends = lines.compactMap { line -> LogPosition? in
      guard case .received(let message) = line.statement,
        case .installSnapshotRequest(let request) = message.body
      else { return nil }
      return request.snapshot.lastIncludedTerm.value.map {
        LogPosition(term: $0, index: request.snapshot.lastIncludedIndex)
      }
    }
    guard let end = ends.first(where: { $0.index < own.index && $0.term > own.term }) else { return nil }
    var argument = compare(
      .logs, plain("the snapshot ends at", words(end), entry(end)),
      now("\(n) still has", words(own), entry(own)),
      "Term \(own.term) cannot follow term \(end.term), so \(n) must discard its log.")
    argument.rule =
      "A follower keeps the entries after a snapshot only if its log has the snapshot's last entry (Raft §7, Figure 13)."
    return argument
  }

  private func ofCommits(_ refutation: Finding) -> StoryArgument? {
    if case .installedSnapshot = refutation.shown { return nil }
    let committed = refutation.shown.commitIndex
    switch (refutation.rule, refutation.expected, refutation.found) {
    case (.commitDoesNotFall, .index(let had)?, .index(let index)?) where index < had:
      return commitFalls(from: had, to: index)
    case (.commitWithinLog, .index(let last)?, .index(let index)?) where index > last:
      return commit(index, beyond: last, "its last entry")
    case (.followerCommitBound, .index(let bound)?, .index(let index)?) where index > bound:
      return commit(index, beyond: bound, "its leader's requests allow")
    case (.commitNeedsQuorum, .count(let needed)?, .servers(let holders)?) where holders.count < needed:
      return committed.map { commit(of: $0, "acknowledged", by: holders, needing: needed) }
    case (.commitNeedsCurrentTerm, .term(let own)?, .term(let term)?) where term < own:
      return committed.map { commitOfOldTerm($0, term, in: own) }
    case (.commitNeedsCurrentTerm, .term(let own)?, nil):
      return committed.map { commitOfOldTerm($0, nil, in: own) }
    case (.appliedWithinCommit, .index(let commit)?, .index(let index)?) where index > commit:
      return applies(
        index, "\(n)'s commit index", commit, "\(index) > \(commit), so \(n) must not apply it yet.")
    case (.appliedInOrder, .index(let next)?, .index(let index)?) where index != next:
      guard case .applied = refutation.shown else { return nil }
      var argument = applies(
        index, "the next entry to apply", next, "\(n) must apply each entry once, and in order.")
      argument.details = [earlier("", "", .applied(LogEntry(index: next.previous, term: .unknown)))]
      return argument
    default: return nil
    }
  }

  /// Two lines that apply different commands at one index.
  ///
  /// - Parameter inLogs: whether the broken rule is about the logs that the commands come from.
  private func ofAppliedEntries(_ lines: [Witness], inLogs: Bool = false) -> StoryArgument? {
    let applied = lines.compactMap { line in
      if case .applied(let entry) = line.statement { (server: line.server, entry: entry) } else { nil }
    }
    guard applied.count == 2, applied[0].entry.index == applied[1].entry.index,
      !applied[0].entry.payload.agrees(with: applied[1].entry.payload)
    else { return nil }
    return entries(applied[0], applied[1], areApplied: !inLogs)
  }

  /// Nil for a violation that compares no two values, such as `.appliedBeyondCommit`.
  fileprivate static func of(_ violation: Finding, _ sentences: Sentences) -> StoryArgument? {
    let lines = violation.witnesses
    func by(_ server: ServerID) -> Comparisons {
      Comparisons(server: sentences.symbols.canonical(server), sentences: sentences)
    }
    switch violation.values {
    case .twoLeaders(let a, let b, let term):
      let first = by(a)
      let second = by(b)
      return first.compare(
        .votes, first.earlier("leader of term \(term)", first.n, .leads(term)),
        second.earlier("leader of term \(term)", second.n, .leads(term)), "A term must not have two leaders.")
    case .fewVotes, .fewCopies: return nil
    case .voteChanged(let voter, let given, let now, let term):
      return by(voter).votes(given, then: now, in: term)
    case .durableTermLost(let server, let had, let term): return by(server).termFalls(from: had, to: term)
    case .commitBeyondLog(let server, let index, let last):
      let own = by(server)
      let end = own.now("its log", last == .zero ? "is empty" : "ends at entry \(last)", .noEntry(last.next))
      if lines.showsOnlyCommitIndex {
        return own.compare(
          .logs, own.plain("\(own.n) has committed", "entry \(index)"), end,
          "\(own.n) must keep each entry that it has committed.")
      }
      return own.compare(
        .logs, own.plain("\(own.n) is to commit", "entry \(index)"), end,
        "\(own.n) cannot commit an entry that it lacks.")
    case .committedBeyondVerified(let server, let index, _, let verified):
      return by(server).commit(index, beyond: verified, "its leader's requests allow")
    case .durableEntriesLost(let server, let had, let last):
      return by(server).loss(of: had, "committed", leaving: last)
    case .acknowledgedBehindOther(let server, _, let previous, let own):
      return by(server).acceptance(after: previous, own: own)
    case .leaderLacksCommitted(let leader, let term, let log, let index, let entryTerm, _):
      let own = by(leader)
      guard let end = log.position else { return nil }
      let committed = LogEntry(index: index, term: entryTerm)
      var argument = own.compare(
        .logs,
        own.plain(
          "committed", "entry \(index)" + sentences.phrase(entryTerm, after: "of"), .entry(committed)),
        own.earlier("\(own.n)'s last entry", own.words(end), own.entry(end)),
        "\(own.n) lacks the committed entry, so it must not lead term \(term).")
      argument.leader = own.server
      return argument
    case .differentEntriesCommitted(let index, _, _), .entriesDiffer(let index, _):
      let all = lines.compactMap { line in line.statement.entry.map { (server: line.server, entry: $0) } }
      let held = all.filter { $0.entry.index == index }
      if held.count == 1, let term = held[0].entry.term.value,
        let later = all.first(where: { $0.entry.index > index && $0.entry.term.value.isKnownBelow(term) })
      {
        var argument = by(later.server).entries(held[0], later, areApplied: false)
        argument.conclusion = "Terms never fall within a log, so their entries at index \(index) differ."
        return argument
      }
      guard let a = held.first, let b = held.last,
        !a.entry.term.agrees(with: b.entry.term) || !a.entry.payload.agrees(with: b.entry.payload)
      else { return nil }
      return by(b.server).ofAppliedEntries(lines) ?? by(b.server).entries(a, b, areApplied: false)
    default: return by(violation.culprit).of(violation.values, in: violation.term)
    }
  }
}

extension Statement {
  /// The candidate of a vote, or the other end of a message.
  var peer: ServerID? {
    switch self {
    case .voted(let candidate, _), .candidateLog(let candidate, _, _): candidate
    case .countedVote(let other, _), .hearsAcknowledgement(let other, _), .followsLeader(let other, _): other
    case .sent(let message): message.destination.value
    case .received(let message): message.source
    default: nil
    }
  }

  var ledTerm: Term? {
    switch self {
    case .becameLeader(let term), .leads(let term): term
    default: nil
    }
  }

  /// The entry that the server's log has.
  var entry: LogEntry? {
    switch self {
    case .appended(let entry), .applied(let entry), .entryFollows(let entry, _): entry
    case .committed(let index, let term): LogEntry(index: index, term: term)
    case .started(let state):
      state.lastLog.position.flatMap {
        $0.index > .zero ? LogEntry(index: $0.index, term: .known($0.term)) : nil
      }
    case .logEnd(let end): end.index.value.map { LogEntry(index: $0, term: end.term) }
    default: nil
    }
  }
}
