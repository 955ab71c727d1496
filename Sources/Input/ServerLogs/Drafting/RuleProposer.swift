/// Proposes rules for the shapes of a log; each rule claims only what its wording proves.
struct RuleProposer {
  let survey: LogSurvey
  /// Whether any line format includes a process ID.
  let hasProcessID: Bool
  /// The server of each file, if the first values of its lines name it.
  private let owners: [Int: String]?
  /// The servers, if several share one file.
  let merged: MergedServers?
  /// The pre-vote messages, reworded as the corresponding messages about real votes.
  private let preVoteTwins: Set<String>
  /// The indices of the startup shapes in `survey.shapes`, the earliest first.
  private let starts: [Int]
  private var head: LineHead?

  init(_ survey: LogSurvey, hasProcessID: Bool, serverKey: String?) {
    self.survey = survey
    self.hasProcessID = hasProcessID
    let servers = survey.owners.servers(at: .message)
    let isFromOneServer = survey.fileNames.count > 1 && servers != nil
    merged = isFromOneServer || serverKey != nil ? nil : MergedServers(survey)
    owners = merged == nil ? servers : nil
    preVoteTwins = Set(survey.shapes.map { Phrase($0.pieces) }.filter(\.isAboutPreVote).map(Self.ofVote))
    starts = Self.starts(survey, merged)
    head = LineHead(survey.shapes) { shape in ownerPlaceholders(shape).first { $0.value == "{server}" }?.key }
  }

  /// Whether restarts can be detected, from a process ID or a startup line.
  var detectsRestarts: Bool { hasProcessID || !starts.isEmpty }

  func rules() -> [DraftRule] {
    var rules = rulesOfShapes()
    Self.addTermOfCampaign(to: &rules)
    return (head.map { [$0.rule] } ?? []) + rules
  }

  private func rulesOfShapes() -> [DraftRule] {
    survey.shapes.enumerated().flatMap { number, shape -> [DraftRule] in
      // In a merged log, a line that names no server cannot be attributed.
      if let merged, merged.place(in: shape.pieces) == nil { return [] }
      if starts.contains(number) { return [start(shape, isFirst: number == starts.first)] }
      let changes = rolesTaken(shape)
      return changes.isEmpty ? [rule(shape) ?? ruleForTag(shape)].compactMap { $0 } : changes
    }
  }

  /// The rule for a startup line.
  func start(_ shape: MessageForm, isFirst: Bool) -> DraftRule {
    var rule = DraftRule(shape: shape, placeholders: ownerPlaceholders(shape), event: .start)
    let isNamed = rule.placeholders.values.contains("{server}")
    if isFirst, !isNamed, owners != nil { rule.ownerFollows = true }
    rule.hints.append(
      "This rule assumes that each new process logs this line once, before it logs its state.")
    let values = ShapeValues(shape, Phrase(shape.pieces))
    if let term = values.term, rule.placeholders[term] == nil {
      rule.hints.append(
        "If \(values.text(term)) is the term that the server recovered from disk, write {currentTerm} for it."
      )
    }
    return rule
  }

  /// The placeholders for the line's server and group.
  private func ownerPlaceholders(_ shape: MessageForm) -> [Int: String] {
    var placeholders: [Int: String] = [:]
    if let group = ShapeValues(shape, Phrase(shape.pieces)).group { placeholders[group] = "{group}" }
    if let merged {
      if let place = merged.place(in: shape.pieces) { placeholders[place] = "{server}" }
    } else if let first = LineOwners.first(shape.pieces), isOwner(first, shape) {
      placeholders[first] = "{server}"
    }
    return placeholders
  }

  /// Whether the value at a position is the file's server in every line of the shape.
  private func isOwner(_ place: Int, _ shape: MessageForm) -> Bool {
    guard let servers = owners else { return false }
    return shape.values.allSatisfy { file, values in
      servers[file] != nil && values[place]?.only == servers[file]
    }
  }

  /// The known names that servers use for themselves.
  var serverNames: Set<String> { merged?.names ?? Set((owners ?? [:]).values) }

  /// Whether 0 occurs among `names` and means "none", because the servers are known and none is named 0.
  func mayBeNobody(_ names: Set<String>) -> Bool {
    names.contains("0") && !serverNames.isEmpty && !serverNames.contains("0")
  }

  /// Whether the statement's subject is the logging server.
  private func isPrinter(_ subject: RaftStatement.Subject, _ rule: DraftRule) -> Bool {
    switch subject {
    case .printer: true
    case .word: false
    case .value(let place): rule.placeholders[place] != nil || isOwner(place, rule.shape)
    }
  }

  /// The words of a message, concatenated, with "pre-vote" reduced to "vote".
  private static func ofVote(_ phrase: Phrase) -> String {
    String(phrase.words.filter { $0 != "pre" }.joined().replacing("prevote", with: "vote"))
  }

  /// Whether a message refers only to real votes: the log has no pre-votes, or they have a parallel message of their own.
  func isAboutRealVotes(_ phrase: Phrase) -> Bool {
    preVoteTwins.isEmpty || preVoteTwins.contains(Self.ofVote(phrase))
  }

  /// The rule for a shape's statement; nil if it yields no event or the catch-all rule covers it.
  func rule(_ shape: MessageForm) -> DraftRule? {
    let phrase = Phrase(shape.pieces)
    let term = head?.term(in: shape) ?? tag(of: shape)?.number
    let values = ShapeValues(shape, phrase, ownTerm: term)
    var rule = DraftRule(shape: shape, placeholders: ownerPlaceholders(shape))
    let isPreVote = phrase.isAboutPreVote
    let statement = RaftStatement(phrase)
    let isKeyed = !shape.keys.isEmpty && statement != nil
    if values.isStatus, term == nil, !isKeyed, !phrase.isAboutMessage, !phrase.appliesEntry {
      // A status line, such as `term: 3, commit: 7, applied: 7`.
      fillState(&rule, values, isOwn: !values.namesOthers(except: survey.owners.serverKeys))
      return rule.event == nil ? nil : rule
    }
    if let candidate = RaftStatement.grantedVote(phrase, values) {
      vote(for: candidate, isPreVote, isAboutRealVotes(phrase), &rule, values)
      if let answer = values.answer {
        rule.placeholders[answer] = "true"
      } else if !phrase.has(Vocabulary.grants) {
        rule.question = "Does this line always report a granted vote, never a pre-vote?"
      }
      return rule
    }
    switch statement {
    case .takesRole(let role, .value(let term))? where values.isTerm(term):
      takeRole(isPreVote && role == .candidate ? .preCandidate : role, &rule, values, term: term)
    case .takesRole(let role, let subject)?:
      takeRole(isPreVote && role == .candidate ? .preCandidate : role, &rule, values)
      if !isPrinter(subject, rule) {
        rule.question = "Does this line always refer to the server that logs it?"
      }
    case .winsElection?:
      guard !isPreVote else { return nil }
      takeRole(.leader, &rule, values)
    case .hasMajority?:
      guard !isPreVote else { return nil }
      takeRole(.leader, &rule, values)
      rule.question = "Does this line always mean that the logging server becomes leader?"
    case .campaigns?:
      guard !isPreVote else { return nil }
      takeRole(.candidate, &rule, values)
    case .seesLeader? where phrase.isAboutMessage:
      fillState(&rule, values, isOwn: false)
    case .seesLeader(let leader)?:
      seeLeader(leader, &rule, values)
    case .reportsVote(let candidate)?:
      fillVote(for: candidate, &rule, values, isOwn: !phrase.isAboutMessage)
    case .votes(let candidate)? where mayBeNobody(values.some(candidate)) || shape.isNegative(candidate):
      fillVote(for: candidate, &rule, values, isOwn: !phrase.isAboutMessage)
    case .votes(let candidate)?:
      vote(for: candidate, isPreVote, isAboutRealVotes(phrase), &rule, values)
    case .isGivenVote(let voter)?:
      hearVote(from: voter, isPreVote, phrase, &rule, values)
    case .commits?:
      progress(.commitIndex, &rule, values)
    case .applies?:
      progress(.appliedIndex, &rule, values)
    case .reportsState?:
      fillState(&rule, values, isOwn: !phrase.isAboutMessage)
    case nil where phrase.namesLeaderOnly:
      takeRole(.leader, &rule, values)
      rule.question = "Does this line mean that the logging server becomes leader?"
    case nil:
      fillState(&rule, values, isOwn: false)
    }
    if values.showsOwnTerm, let vote = RaftStatement.namedVote(phrase) { addVote(for: vote, &rule, values) }
    // The catch-all rule already captures the term in the line prefix.
    if let term, rule.event == .observed,
      rule.placeholders.values.filter({ $0 != "{server}" }) == ["{currentTerm}"],
      rule.placeholders[term] != nil
    {
      return nil
    }
    return rule.event == nil ? nil : rule
  }

  /// The role and the term after the server, as in `p2(L,4)`; nil unless the shape shows both.
  private func tag(of shape: MessageForm) -> StateTag? {
    let server = ownerPlaceholders(shape).first { $0.value == "{server}" }?.key
    return server.map { StateTag(shape.pieces, server: $0) }.flatMap { $0.role == nil ? nil : $0 }
  }

  /// The rule for a line with no recognized statement but with its server's role and term.
  private func ruleForTag(_ shape: MessageForm) -> DraftRule? {
    guard let tag = tag(of: shape), let role = tag.role, let term = tag.number else { return nil }
    var rule = DraftRule(shape: shape, placeholders: ownerPlaceholders(shape), event: .observed)
    rule.placeholders[term] = "{currentTerm}"
    rule.settings = [("role", "\(role)")]
    // A leader that adopts a higher term may log that before it changes its role.
    if role == .leader,
      !Phrase(shape.pieces).has(["votes", "won", "majority"])
    {
      rule.question =
        "Is the server always the leader of the term in this line, even when it has just seen a higher term?"
    }
    return rule
  }

  /// A question for each shape about applying, committing or voting that no rule reads.
  func questions(besides rules: [DraftRule]) -> [DraftRule] {
    let rules = rules.filter { !$0.takesAnyLine }
    let known = Set(rules.map { [$0.shape.file, $0.shape.line] })
    let templates = rules.compactMap(\.template)
    return survey.shapes.compactMap { shape in
      guard !known.contains([shape.file, shape.line]),
        RaftWords.mentionsCheckedStep(Array(shape.text.utf8).span)
      else { return nil }
      var rule = DraftRule(shape: shape, placeholders: ownerPlaceholders(shape))
      if let own = rule.template, templates.contains(where: { $0.takesAll(of: own) }) { return nil }
      rule.question = Self.openQuestion(on: Phrase(shape.pieces))
      return rule
    }
  }

  private static func openQuestion(on phrase: Phrase) -> String {
    let words = phrase.words
    if words.contains(where: { $0.hasPrefix("appl") }) {
      return "Does the server apply an entry? Add event: applied, with {index} and {payload:rest}."
    }
    return words.contains { $0.hasPrefix("vot") }
      ? "Does the server grant its vote? Add event: voteGranted, with {candidate} and {term}."
      : "Does the server's commit index advance? Add event: committed, with {index}."
  }

  /// One rule per role for a role change whose new role is a key's value: `state transition` with `to=Leader`.
  private func rolesTaken(_ shape: MessageForm) -> [DraftRule] {
    let changes: Set<String> = [
      "transition", "transitioned", "transitioning", "change", "changed", "changes", "changing", "switched",
      "new",
    ]
    let phrase = Phrase(shape.pieces)
    // Lines about other changes, such as `commit index changed`, also have the role in a key.
    guard !shape.keys.isEmpty, phrase.has(["role", "state"]),
      phrase.has(changes),
      RaftStatement(phrase) == nil || RaftStatement(phrase) == .reportsState
    else { return [] }
    let values = ShapeValues(shape, phrase)
    guard let (key, roles) = values.newRole else { return [] }
    return roles.map { word, role in
      var rule = DraftRule(shape: shape, placeholders: ownerPlaceholders(shape))
      takeRole(role, &rule, values)
      rule.placeholders[key] = word
      if values.namesOthers(except: survey.owners.serverKeys) {
        rule.question = "Does this line always refer to the server that logs it?"
      }
      return rule
    }
  }
}
