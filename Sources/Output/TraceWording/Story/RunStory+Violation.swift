import RaftTraceChecker
import TraceFormat

/// The story of a violation, from the lines that lead to the wrong step to the damage.
extension RunStory {
  mutating func describe(
    _ story: ViolationStory, in report: CheckReport, warnings: [ClusterWarning], _ words: StatisticsSentences
  ) {
    let sentences = words.sentences
    let explanation = words.explanation(of: story)
    func group(_ group: GroupID) -> String { " (group \(sentences.name(group)))" }
    headline = explanation.headline + (report.groups > 1 ? group(story.group) : "")
    rule = explanation.rule
    told = story.told
    steps = story.told.steps.map { Step($0, in: story, words) }
    func place(_ violation: Finding) -> Int {
      story.damage.firstIndex { $0.violation.hasValues(of: violation) } ?? -1
    }
    let own = story.subject.isRefutation ? [] : [story.subject]
    let violated = own + story.consequences.sorted { place($0) < place($1) } + story.others
    let name = report.name(of: story)
    alsoViolated = violated.map { $0.name + ($0.group == story.group ? "" : group($0.group)) }.filter {
      $0 != name
    }
    // While the cause is open, a suspended guarantee may be it. Availability is left to the details.
    let isLoss = if case .lostState = story.cause { true } else { false }
    let isOpen = !isLoss && !story.subject.isRefutation
    let grave = warnings.filter { $0.kind == .panic || isOpen && $0.kind.category == .guaranteesSuspended }
    alsoSeen =
      (grave.map { $0.sentence(words) } + DeviationSentences.all(in: report, sentences).map(\.brief)).uniqued
    let habit = report.possibleHabit(in: story.group)
    switch story.cause {
    case .unknown where story.sharedBlame != nil:
      cause = story.sharedBlame.map { .init(text: sentences.alternatives(ofShared: $0), isCertain: false) }
      advice = "Check that AppendEntries deletes conflicts, and acknowledges only the end of the request."
    case .unknown where habit != nil: break
    case .lostState: cause = words.cause(of: story)
    case .unknown where !report.allowed.isEmpty:
      remarks = ["An allowed step may have caused this. Check again without --allow."]
    case .unknown where report.isConditional: remarks = ["The lines do not show a cause."]
    case .unknown:
      let canRecordMore =
        story.subject.property?.isSymptom == true && !report.isFromIncidentalLines(story.group)
      remarks = ["The trace proves the violation but does not show its cause."]
      if canRecordMore { remarks.append(report.wishForCause(in: story.group)) }
    case .wrongStep where story.traced != nil:
      cause = words.cause(of: story)
      if !report.recording.hasServerLogs { advice = story.traced?.hint }
    case .wrongStep:
      let parts = [words.fault(in: story), sentences.trigger(of: story.subject)]
      if let text = String(joining: parts), !steps.contains(where: { $0.sentence == text }) {
        cause = .init(text: text, isCertain: true)
      }
    }
    if story.breaks(.candidateRaisesTerm), steps.contains(where: { $0.isWrong && $0.line?.caller != nil }) {
      advice = "If the server only asks for pre-votes here, record its role as preCandidate."
    }
    if let habit { remarks.append(habit.sentence) }
    let violation = story.subject
    if case .unknown = story.cause, habit == nil,
      case .committedEntryLost(let server, _, _) = violation.values,
      violation.witnesses.last?.statement.changesLog == true
    {
      remarks.append(
        report.recording.kind == .test || report.recording.changes.areAssumed
          ? "\(words.name(server)) may just have followed a leader that lacks these entries."
          : sentences.earlierCause(ofLossAt: server))
    }
    if story.harm == nil,
      let count = report.properties.first(where: { $0.kind == violation.property })?.violationCount,
      count > 1
    {
      rule =
        "\(explanation.rule) It \(report.isConditional ? "seems to be" : "is") violated \(Numerals.times(count))."
    }
  }
}

extension RunStory.Step {
  fileprivate init(_ step: Story.Step, in story: ViolationStory, _ words: StatisticsSentences) {

    let isLaterDamage = step.position != story.told.end
    let events = step.facts.filter { fact in !step.facts.contains { $0.implies(fact) } }.map { fact in
      let harm = isLaterDamage || story.traced != nil ? step.harm : nil
      return harm.flatMap { words.damage($0.values, at: fact) } ?? words.event(fact, in: story) + "."
    }
    self.init(
      line: step.position, sentence: events.uniqued.joined(separator: " "),
      isWrong: step.part == .wrongStep, rank: step.rank, isContext: step.isContext)
  }
}

extension StatisticsSentences {
  /// The step's sentence without its place in the source code.
  fileprivate func event(_ step: ViolationStory.Step) -> String {
    let caller = sentences.caller(of: step.position)
    return caller.isEmpty ? sentence(step) : sentence(step).replacing(caller, with: "")
  }

  /// The same, with what is wrong about it: a wrong state is worded as the change that it is.
  fileprivate func event(_ step: ViolationStory.Step, in story: ViolationStory) -> String {
    let who = name(step.server)
    if case .statement(.becameLeader(let term)) = step.content,
      case .twoLeaders(let a, let b, term) = story.subject.values,
      step.part != .context, step.position == story.steps.last?.position
    {
      return "\(event(step)), in which \(name(a == step.server ? b : a)) was leader too"
    }
    if case .leaderLacksCommitted(step.server, let term, let log, let index, _, _) = story.subject.values,
      step.statement == .becameLeader(term), !story.showsLogEnd
    {
      let end = sentences.phrase(log).map { "; its log \($0)" } ?? ""
      return "\(event(step)) without the committed entry \(index)\(end)"
    }
    if story.traced?.values.followsStepDown == true, case .roleIs(.follower, let term)? = step.statement {
      return "\(who) steps down\(sentences.phrase(term, after: "in"))"
    }
    if story.traced?.values.hasAlternative == true, case .votedForNobody(let term)? = step.statement {
      return "\(who) no longer has its vote of term \(term)"
    }
    guard step.part == .cause, case .wrongStep = story.cause else { return event(step) }
    if case .followerLeads? = story.traced?.values, let term = story.traced?.term {
      return "\(who) sends as leader of term \(term)"
    }
    switch (step.content, story.subject.isRefutation) {
    case (.restart(let state), _) where state.votedFor == .known(nil) && story.isAboutKeptVote:
      return "\(who) restarts\(sentences.phrase(state.term, after: "in")) without a vote"
    case (.statement(.sent(let message)), _) where story.breaks(.leaderHasVotes):
      return
        "\(who) acts as leader\(sentences.phrase(message.term, after: "of")) and sends \(message.body.type.title)"
    case (.statement(.commitIs(let index)), _) where story.breaks(.commitDoesNotFall):
      return "\(who) lowers its commit index to \(index)"
    case (.statement(.commitIs(let index)), _): return "\(who)'s commit index is now \(index)"
    case (.statement(.committed(let index, _)), _):
      if case .lowersCommit = story.subject.values {
        return "\(who) lowers its commit index to \(index)"
      }
      if case .commitBeyondLog = story.subject.values { return "\(who) tries to commit up to entry \(index)" }
    case (.statement(.votedForNobody(let term)), _): return "\(who) now has no vote in term \(term)"
    case (.statement(.configurationIs(let voters)), _):
      let isInUse = story.breaks(.configurationIsLatest) || story.traced != nil
      return "\(who) \(isInUse ? "now uses" : "proposes") the configuration {\(sentences.phrase(voters))}"
    case (.statement(.roleIs), true), (.statement(.leads), true):
      return sentences.wrongStep(of: story.subject)
    default: break
    }
    return event(step)
  }

  /// The event that completes a later violation, and the harm; nil if the event does not show the harm itself.
  fileprivate func damage(_ values: Values, at step: ViolationStory.Step) -> String? {
    guard case .statement(let statement) = step.content else { return nil }
    let event = event(step)
    switch (values, statement) {
    case (.twoLeaders(let a, let b, _), .becameLeader), (.twoLeaders(let a, let b, _), .leads):
      return "\(event), in which \(name(a == step.server ? b : a)) was leader too."
    case (.votesTwice(let a, let b), .voted(let candidate, _)):
      return "\(event), although it voted for \(sentences.name(a == candidate ? b : a, from: step.server))."
    case (.votesForStaleLog(let candidate, _, _), .voted):
      return "\(event), although \(name(candidate))'s log is less up-to-date."
    case (.leaderLacksCommitted(_, _, _, let index, _, _), .becameLeader),
      (.leaderLacksCommitted(_, _, _, let index, _, _), .leads):
      return "\(event) without the committed entry \(index)."
    case (.committedEntryLost(_, let index, _), .truncated):
      return "\(event), although it has committed up to entry \(index)."
    case (.leaderLacksCommitted(let leader, let term, _, let index, _, _), .committed):
      return "\(event). \(name(leader)), the leader of term \(term), lacks entry \(index)."
    case (.removesAsLeader, .truncated): return "\(event), although it is leader."
    case (.predecessorsDiffer, .entryFollows): return "\(event), unlike the same entry in another log."
    case (.fewCopies, .committed): return "\(event) without a quorum."
    // The server's commit index need not have moved, if its entry was replaced.
    case (.differentEntriesCommitted(let index, _, _), .committed(let own, let term)):
      let entry = sentences.phrase(LogEntry(index: own, term: term))
      return
        "\(name(step.server)) has \(entry) as committed. Two different entries are now committed at index \(index)."
    case (.differentEntriesCommitted(let index, _, _), _):
      return "\(event). Two different entries are now committed at index \(index)."
    case (.entriesDiffer(let index, let term), _):
      return "\(event). Two different entries now have index \(index) and term \(term)."
    case (.stateHashesDiffer, .stateHash): return "\(event), which differs from an earlier hash."
    case (.acknowledgedWriteLost(let index, _, _), _):
      return "\(event). The write that was acknowledged at index \(index) is lost."
    case (.notLinearizable, .clientAnswered):
      return "\(event). No order of the operations explains the results."
    default: return nil
    }
  }
}

extension ViolationStory {
  fileprivate func breaks(_ rule: Rule) -> Bool { subject.isRefutation && subject.rule == rule }

  /// Whether a line of the proof states where a log ends, which a reader must otherwise gather from its appends.
  fileprivate var showsLogEnd: Bool {
    steps.contains { step in
      switch step.statement {
      case .candidateLog?, .logEnd?: true
      default: false
      }
    }
  }

  fileprivate var isAboutKeptVote: Bool {
    subject.property == .voteDurable || breaks(.restartKeepsVote)
  }
}

extension ViolationStory.Step {
  /// Whether this step's sentence makes that of another step on the same line redundant.
  fileprivate func implies(_ other: Self) -> Bool {
    guard case .statement(let own) = content, case .statement(let fact) = other.content else { return false }
    switch (own, fact) {
    case (.received, .hearsAcknowledgement), (.received, .candidateLog), (.received, .askedToAppend),
      (.sent, .acknowledged), (.sent, .candidateLog), (.becameLeader, .leads):
      return true
    case (.becameCandidate(let term), .inTerm(let same)), (.voted(_, let term), .becameCandidate(let same)):
      return term == same && other.part != .cause
    default: return false
    }
  }
}

extension Values {
  fileprivate var followsStepDown: Bool {
    switch self {
    case .followerLeads(deposedIn: _?), .appendsAfterSteppingDown: true
    default: false
    }
  }
}
