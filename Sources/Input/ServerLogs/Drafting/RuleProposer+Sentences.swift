/// Builds the rule for each kind of statement.
extension RuleProposer {
  /// Fills in a role change; `term` is the position of a term before the verb, as in `t10 became leader`.
  func takeRole(_ role: Role, _ rule: inout DraftRule, _ values: ShapeValues, term: Int? = nil) {
    switch role {
    case .candidate:
      rule.event = .campaignStarted
      if let term = term ?? values.term {
        rule.campaignTerm = values.text(term)
        rule.hints.append(Self.questionOnCampaign(values.text(term)))
      } else if let number = values.unnamedNumber(except: Set(rule.placeholders.keys)) {
        rule.hints.append(Self.questionOnCampaign(values.text(number)))
      }
      return
    case .preCandidate, .follower, .leader, .learner:
      rule.event = .roleChanged
      rule.settings = [("role", "\(role)")]
      guard role != .preCandidate else { return }
      if let term = term ?? values.term {
        rule.placeholders[term] = "{currentTerm}"
        if role == .leader, values.some(term).contains("0") {
          rule.drop(
            "currentTerm",
            because:
              "Term 0 has no leader, so this number may be the term of the last log entry. Write {currentTerm} for the server's current term."
          )
        }
      }
      if term != nil { return }
    }
    hintAtNumber(&rule, values)
  }

  /// Adds a hint to leader rules without a term that explains how to take it from the last election.
  static func addTermOfCampaign(to rules: inout [DraftRule]) {
    let campaigns = rules.filter { $0.event == .campaignStarted && $0.question == nil }
    guard let campaign = campaigns.max(by: { $0.shape.count < $1.shape.count }),
      let term = campaign.campaignTerm
    else { return }
    for i in rules.indices
    where rules[i].settings.contains(where: { $0.value == "leader" })
      && !rules[i].placeholders.values.contains("{currentTerm}")
    {
      rules[i].hints.append(
        "The line contains no term. If a leader's term is that of its last election, write {$term} for the \(term) in line \(campaign.shape.line), and give this rule set: {role: leader, currentTerm: $term}."
      )
    }
  }

  /// Asks which term a candidate's line shows: it may be the previous term, or the term that a pre-vote proposes.
  private static func questionOnCampaign(_ value: String) -> String {
    "If \(value) is the term of the election, and never that of a pre-vote, write {currentTerm} for it. If it is the previous term, write {before.currentTerm}."
  }

  /// Asks whether an unlabelled number near the start of the line is the current term.
  private func hintAtNumber(_ rule: inout DraftRule, _ values: ShapeValues) {
    guard values.term == nil, let number = values.unnamedNumber(except: Set(rule.placeholders.keys)) else {
      return
    }
    rule.hints.append(
      "If \(values.text(number)) is the logging server's current term, write {currentTerm} for it.")
  }

  /// Fills in a line that names a leader; with a term, it captures only the term and hints at the leader.
  func seeLeader(_ leader: Int, _ rule: inout DraftRule, _ values: ShapeValues) {
    guard !values.isNumbered(leader) else { return fillState(&rule, values, isOwn: false) }
    if let term = values.term {
      rule.event = .observed
      rule.placeholders[term] = "{currentTerm}"
      rule.hints.append(
        "If \(values.text(leader)) is the leader of this term, write {leader} for it and use event: leaderObserved."
      )
    } else {
      rule.event = .leaderObserved
      rule.placeholders[leader] = "{leader}"
      rule.question = "Is \(values.text(leader)) the leader of the logging server's current term?"
    }
  }

  /// Fills in a granted vote; `isReal` says that the wording cannot also describe a pre-vote.
  func vote(
    for candidate: Int, _ isPreVote: Bool, _ isReal: Bool, _ rule: inout DraftRule, _ values: ShapeValues
  ) {
    rule.placeholders[candidate] = "{candidate}"
    rule.event = isPreVote ? .preVoteGranted : .voteGranted
    if !isPreVote, let term = values.voteTerm { rule.placeholders[term] = "{term}" }
    if values.isPartOfPair(candidate) {
      rule.question = "Which value identifies the candidate? Write {candidate} for that value."
    } else if !isPreVote, values.voteTerm == nil {
      rule.question = "Does this line always report a granted vote, never a vote request or a pre-vote?"
    } else if !isPreVote, !isReal {
      rule.question = "Does this line always report a real vote, never a pre-vote?"
    }
  }

  /// Handles a state dump that includes the vote, which belongs to the term in the same line.
  func fillVote(for candidate: Int, _ rule: inout DraftRule, _ values: ShapeValues, isOwn: Bool) {
    fillState(&rule, values, isOwn: isOwn)
    addVote(for: candidate, &rule, values)
  }

  /// Captures `votedFor` in a line that also shows the term.
  func addVote(for candidate: Int, _ rule: inout DraftRule, _ values: ShapeValues) {
    let names = values.some(candidate)
    // Capture only known server names; otherwise `2` and `n2` in two lines would look like two different votes.
    guard rule.event == .observed, !rule.shape.isNegative(candidate), !serverNames.isDisjoint(with: names)
    else {
      return
    }
    rule.placeholders[candidate] = serverNames.contains("0") ? "{votedFor:word}" : "{votedFor:word?}"
  }

  /// Fills in a vote that the server received, as a response message from `voter`.
  func hearVote(
    from voter: Int, _ isPreVote: Bool, _ phrase: Phrase, _ rule: inout DraftRule, _ values: ShapeValues
  ) {
    rule.placeholders[voter] = "{message.from}"
    rule.event = .messageReceived
    rule.settings = [
      ("message.type", isPreVote ? "PreVoteResponse" : "RequestVoteResponse"),
      ("message.voteGranted", "true"),
    ]
    if !isPreVote, let term = values.term { rule.placeholders[term] = "{message.term}" }
    let isYes = phrase.has(["granted", "grant", "grants"])
    if !isYes || values.isAnswerAValue || !(isPreVote || isAboutRealVotes(phrase)) {
      rule.question = "Does this line always report a response that grants a real vote, never a pre-vote?"
    }
  }

  func progress(_ meaning: ValueMeaning, _ rule: inout DraftRule, _ values: ShapeValues) {
    guard let index = values.only(meaning) ?? values.only(.index) else {
      return fillState(&rule, values, isOwn: false)
    }
    rule.event = meaning == .commitIndex ? .committed : .applied
    rule.placeholders[index] = "{index}"
    if let term = values.only(.entryTerm) { rule.placeholders[term] = "{term}" }
    if meaning == .appliedIndex, let command = values.command, rule.placeholders[command] == nil {
      rule.placeholders[command] = "{payload}"
    } else if meaning == .appliedIndex {
      rule.hints.append(
        "No command was found in this line. If it shows one, write {payload:rest} for it; otherwise the servers' commands are not compared."
      )
    }
    if meaning == .commitIndex, let former = values.former(of: index) {
      rule.placeholders[former] = "{before.commitIndex}"
      if let term = values.term {
        rule.hints.append(
          "If \(values.text(term)) is the logging server's current term, not an entry's term, write {before.currentTerm} for it."
        )
      }
    }
    if !detectsRestarts {
      rule.question =
        "Which line does a new process log first? Give it event: start; otherwise the index appears to decrease after a restart."
    }
  }

  /// Fills in an `observed` event; `isOwn` says that the line's values are known to be the logging server's.
  func fillState(_ rule: inout DraftRule, _ values: ShapeValues, isOwn: Bool) {
    let own = values.only(.ownTerm)
    guard let term = own ?? values.only(.term) else { return }
    rule.event = .observed
    rule.placeholders[term] = "{currentTerm}"
    if own == nil, !isOwn {
      rule.question =
        "Is \(values.text(term)) the logging server's current term, not the term of a message or of another server?"
    }
    guard own != nil || isOwn, detectsRestarts else { return }
    if let index = values.only(.commitIndex) { rule.placeholders[index] = "{commitIndex}" }
    if let index = values.only(.appliedIndex) { rule.placeholders[index] = "{lastApplied}" }
  }
}
