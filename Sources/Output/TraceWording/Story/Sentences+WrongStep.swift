package import RaftTraceChecker
import TraceFormat

/// What a report says about a step that one of the six rules contradicts.
package struct TracedWords {
  let server: String
  /// What the server did wrong, in the past tense.
  let deed: String
  /// Sentences on what it needed, or on how that came about.
  let explanation: String

  package var fault: String { "\(server) \(deed)" }
  var probableFault: String { "\(server) probably \(deed)" }
  package var cause: String { explanation.isEmpty ? "\(fault)." : "\(fault). \(explanation)" }
}

extension Sentences {
  package func words(for faulty: Finding) -> TracedWords {
    let (deed, explanation) = FaultWords(
      fault: faulty.values, server: faulty.culprit, term: faulty.term, sentences: self,
      circumstances: faulty.circumstances
    ).parts
    let answers = faulty.circumstances.answers.compactMap(sentence)
    return TracedWords(
      server: name(faulty.culprit), deed: deed,
      explanation: ([explanation] + answers).joined(separator: " "))
  }

  /// The same words for a fault that the replay or a property has found.
  func words(for fault: Values, by server: ServerID, in term: Term) -> TracedWords {
    let (deed, explanation) = FaultWords(fault: fault, server: server, term: term, sentences: self).parts
    return TracedWords(server: name(server), deed: deed, explanation: explanation)
  }
}

private struct FaultWords {
  let fault: Values
  let server: ServerID
  let term: Term
  let sentences: Sentences
  var circumstances: Circumstances?

  private var seemsRestarted: Bool { circumstances?.seemsRestarted == true }
  private var losesOwnCommit: Bool { circumstances?.losesOwnCommit == true }

  var parts: (deed: String, explanation: String) {
    switch fault {
    case .lowersTerm(let had, let now, inRestart: true):
      ("forgot term \(had) when it restarted", "It went on in term \(now).")
    case .lowersTerm(let had, let now, inRestart: false)
    where circumstances?.answers.contains { $0.habit == .losesUnsentTerm } == true:
      ("lost term \(had)", "It went on in term \(now), as if it had restarted.")
    case .lowersTerm(let had, let now, inRestart: false):
      (
        "went back from term \(had) to term \(now)",
        "No line shows a restart, and a restart must keep the term too."
      )
    case .forgetsVote(let candidate, inRestart: true):
      (
        "forgot its vote for \(name(candidate)) when it restarted",
        "It could then vote again in term \(term)."
      )
    case .forgetsVote(let candidate, inRestart: false) where seemsRestarted:
      (
        "lost its vote for \(name(candidate))",
        "Its commit index was reset too, as in a restart. \(secondVote)"
      )
    case .forgetsVote(let candidate, inRestart: false):
      ("cleared its vote for \(name(candidate))", secondVote)
    case .votesTwice(let first, let second):
      (
        "voted for both \(name(first)) and \(name(second)) in term \(term)", ""
      )
    case .votesForStaleLog(let candidate, let theirs, let own): staleVote(for: candidate, theirs, own)
    case .winsWithStaleLog(let own, let voter, let theirs):
      (
        "was elected with a log that no quorum may vote for",
        "Its log \(end(own)), and \(name(voter))'s \(end(theirs)). Either a voter compared the logs wrongly, or the votes were miscounted."
      )
    case .fewVotes(let tally) where !tally.forgetful.isEmpty:
      (
        "led term \(term) without a quorum, or with second votes",
        "\(sentences.names(tally.forgetful)) had lost a vote of that term, and may have voted again without recording it. "
          + "Otherwise the votes were miscounted. It needed \(needed(tally))."
      )
    case .fewVotes(let tally):
      ("led term \(term) without a quorum", "\(shown("vote", "votes", tally)) It needed \(needed(tally)).")
    case .followerLeads(let led?):
      (
        "had stepped down, and still sent as leader, with the new term \(term)",
        "It was elected only in term \(led); no quorum for it in term \(term) is shown."
      )
    case .followerLeads(nil):
      ("was a follower in term \(term), and sent as its leader", "No quorum for it in that term is shown.")
    case .keepsOffice(let led):
      (
        "stayed leader when it entered term \(term)",
        "It was elected only in term \(led), and had to step down."
      )
    case .removesAsLeader(let index):
      ("truncated its log from index \(index) while it was leader in term \(term)", "")
    case .createsInOtherTerm(let own):
      ("appended \(entry(own)) while it led term \(term)", "A leader gives new entries its own term.")
    case .keepsConflict(let own, let theirs):
      (
        "appended after \(entry(own)), which its leader did not have",
        (theirs.map { "The leader's entry \(own.index) has term \($0). " } ?? "")
          + "The follower had to reject the request, or to remove that entry."
      )
    case .storesForeignEntry(let own, let leader?):
      (
        "stored \(entry(own)), which its leader did not have",
        "It was in term \(term), which \(name(leader)) led."
      )
    case .storesForeignEntry(let own, nil):
      ("stored \(entry(own)) without a leader", "It was in term \(term), for which no leader was shown.")
    case .storesOtherCommand(let own, let leader, movesSnapshot: true):
      (
        "had another command than its leader as \(entry(own)) when its snapshot changed",
        "Only \(name(leader)) could create that entry."
      )
    case .storesOtherCommand(let own, let leader, _):
      (
        "stored another command than its leader as \(entry(own))",
        "Only \(name(leader)) could create that entry."
      )
    case .acceptsAfterVote(let index, let requestTerm, let isInterrupted):
      (
        "accepted a request of term \(requestTerm) after it had voted in term \(term)",
        (isInterrupted ? "The vote came between the request's arrival and its reply. " : "")
          + "So \(sentences.name(server)) helped to commit entry \(index) and to elect a leader that lacks it."
      )
    case .removesEntry(let own, _) where seemsRestarted:
      ("lost \(lostEntry(own))", "Its commit index was reset too, as in a restart.")
    case .removesEntry(let own, _) where losesOwnCommit:
      ("dropped \(lostEntry(own))", "No leader that lacks this entry was shown.")
    case .removesEntry(let own, let leader):
      (
        "dropped \(entry(own)) without a conflict" + (leader == nil ? "" : " with its leader"),
        leader.map { "Its leader \(name($0)) had the same entry." }
          ?? "No leader that lacks this entry was shown."
      )
    case .followsEarlierLeader(let own, let leader, let led, let mayHaveSentLater):
      (
        "replaced \(entry(own)) with entries of \(name(leader)), the leader of term \(led)",
        mayHaveSentLater
          ? "Either it accepted a delayed request of term \(led), or \(name(leader)) had stepped down and still sent as leader, with the new term \(term)."
          : "It was already in term \(term), in which no leader with those entries is shown."
      )
    case .forgetsEntry(let own) where losesOwnCommit:
      (
        "lost entry \(circumstances?.indices?.lowerBound ?? own.index) when it restarted",
        "It had committed that entry."
      )
    case .forgetsEntry(let own):
      (
        "lost entry \(own.index) when it restarted",
        "It had to keep each entry that a leader may count toward a commit."
      )
    case .lacksEntry(let index):
      ("did not store entry \(index), or did not keep it", "It had acknowledged that entry.")
    case .commitsAhead(let own, let theirs?):
      (
        "committed \(entry(own)), which its leader did not have",
        "The leader's entry \(own.index) has term \(theirs)."
      )
    case .commitsAhead(let own, nil):
      ("committed \(entry(own)) before a leader had", "No line shows that a leader had committed it by then.")
    case .commitsOldTerm(let own, let isOnEveryVoter):
      (
        "committed entry \(own.index), of \(own.term.value.map { "term \($0)" } ?? "an earlier term"), as leader of term \(term)",
        isOnEveryVoter
          ? "That was safe here, because every server that is shown stored the entry."
          : "It first needed a quorum for an entry of term \(term)."
      )
    case .fewCopies(let index, let tally):
      (
        "committed entry \(index) without a quorum",
        "\(shown("copy", "copies", tally)) It needed \(needed(tally)).\(falseAcknowledgement(of: index))"
      )
    case .countsLaterTerm(let index, let helper, let later):
      (
        "committed entry \(index) with the help of a server in a later term",
        "\(name(helper)) was already in term \(later) when it stored that entry."
      )
    case .lowersCommit(let had, let index):
      ("lowered its commit index from \(had) to \(index)", "Only a restart may do that.")
    case .lowersApplied(let had, let index):
      ("lowered its applied index from \(had) to \(index)", "Only a restart may take a state machine back.")
    case .appliesAgain(let index, let last):
      (
        index == last ? "applied entry \(index) twice" : "applied entry \(index) after entry \(last)",
        "Only a restart may take a state machine back."
      )
    case .disjointQuorums(let first, let firstQuorum, let second, let secondQuorum):
      (
        "moved to a configuration whose quorums need not overlap those of one still in use",
        "\(sentences.set(firstQuorum)) decided for \(sentences.set(first)), and \(sentences.set(secondQuorum)) for \(sentences.set(second))."
      )
    case .leadsWithOutdatedVoters(let own, let later):
      (
        "was elected under the outdated configuration \(sentences.set(own))",
        "Its log had two later changes, the first to \(sentences.set(later))."
      )
    case .countsForeignVote(let voter, let voteTerm?, let isKept):
      (
        "counted a vote of \(voteTerm < term ? "an earlier" : "another") term",
        "It \(isKept ? "kept" : "took") \(sentences.name(voter))'s vote of term \(voteTerm) for the election of term \(term)."
      )
    case .countsForeignVote(let voter, nil, _):
      (
        "counted a vote that it was not given",
        "\(sentences.name(voter)) had not voted for it in term \(term)."
      )
    case .countsFewVotes(let tally):
      (
        "became leader of term \(term) without the votes of a quorum",
        "It had counted \(Numerals.count(tally.supporters.count, "vote")), and needed \(needed(tally))."
      )
    case .overstatesMatch(let follower, let index, let isKept):
      (
        "counted an entry that \(name(follower)) did not have",
        "It \(isKept ? "kept" : "set") its match index for \(name(follower)) \(isKept ? "at" : "to") \(index), and a commit relied on that."
      )
    case .acknowledgesUnheld(let index, let leader):
      (
        "acknowledged an entry that it did not have",
        "It reported the match index \(index) to \(name(leader)), and a commit relied on that."
      )
    case .acceptsFromOldLeader(let own, let leader, let ownTerm):
      (
        "accepted an entry from a deposed leader",
        "It stored \(entry(own)) while it was in term \(ownTerm), and \(name(leader)) counted that for a commit."
      )
    case .changesMembers(let new, let change): sentences.words(for: change, to: new)
    case .commitsOutOfOrder(let lower, let higher):
      (
        "replicated entries \(lower) and \(higher) at the same time, and finished them in the wrong order",
        "It set its commit index to \(lower) without comparing it with \(higher)."
      )
    case .appendsAfterSteppingDown(let led):
      (
        "appended an entry of term \(led) after it had stepped down in term \(term)",
        "It made the entry as leader, was interrupted, and did not check its role again."
      )
    default: ("took a step that no rule of Raft explains", "")
    }
  }

  private func staleVote(for candidate: ServerID, _ theirs: LogEnd, _ own: LogEnd) -> (
    deed: String, explanation: String
  ) {
    guard let theirs = theirs.position, let own = own.position else {
      return ("voted for \(name(candidate)), whose log was behind its own", "")
    }
    return (
      "voted for \(name(candidate)), which lacked \(entry(own))",
      "\(name(candidate))'s log \(end(theirs)), so it was less up-to-date than the voter's."
    )
  }

  private func falseAcknowledgement(of index: LogIndex) -> String {
    guard let holders = circumstances?.staleHolders, !holders.isEmpty else { return "" }
    return " \(sentences.names(holders)) had another entry \(index), and may have acknowledged that."
  }

  private var secondVote: String {
    circumstances?.laterVote.map { "It then voted for \(name($0)), still in term \(term)." }
      ?? "It could then vote again in term \(term)."
  }

  /// Of a log that is known only by its end, an earlier entry may be the committed one.
  private func lostEntry(_ own: LogPosition) -> String {
    guard losesOwnCommit else { return entry(own) }
    return "entry \(circumstances?.indices?.lowerBound ?? own.index), which it had committed"
  }

  private func name(_ peer: ServerID) -> String { sentences.name(peer, from: server) }

  private func entry(_ entry: LogPosition) -> String { "entry \(entry.index) of term \(entry.term)" }

  private func entry(_ own: LogEntry) -> String { own.position.value.map(entry) ?? "entry \(own.index)" }

  private func end(_ last: LogPosition) -> String {
    last.index == .zero ? "was empty" : "ended at \(entry(last))"
  }

  private func needed(_ tally: Values.Tally) -> String { "\(tally.needed) of \(tally.voterCount) voters" }

  private func shown(_ noun: String, _ plural: String, _ tally: Values.Tally) -> String {
    let others = tally.shown.filter { $0 != server }
    guard !others.isEmpty else { return "No other voter's \(noun) is shown by then." }
    let countsItself = tally.supporters.contains(server)
    return
      "The trace shows at most the \(others.count == 1 ? noun : plural) of \(sentences.names(others)) by then"
      + (countsItself ? ", apart from its own." : "; its own does not count.")
  }
}
