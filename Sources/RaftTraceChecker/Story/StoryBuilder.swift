/// Makes the story of a wrong step: the lines of its proof, where their facts came from, and the damage.
struct StoryBuilder {
  private enum Rank: Int {
    case wrongStep
    /// The end of the proof, and the gravest damage.
    case result
    /// The beginning of the proof, and what led directly to the wrong step.
    case premise
    case clashingDecision
    case proof
    case origin
    case lesserDamage
    case context
  }

  private let subject: Finding
  private let record: TermDecisions
  private let order: StepOrder
  private var steps: [Story.Step] = []
  /// The last line of the proof.
  private let end: ViolationStory.Step?

  /// - Parameters:
  ///   - lines: the proof with its cause and context, in order.
  ///   - traced: the cause, if the six rules found it.
  init(
    _ subject: Finding, lines: [ViolationStory.Step], traced: Finding? = nil,
    _ report: CheckReport, _ order: StepOrder
  ) {
    self.subject = subject
    self.order = order
    record = TermDecisions(of: subject.group, in: report)
    let proof = subject.witnesses.map(\.position)
    let end = lines.last { line in
      subject.isRefutation ? subject.position == line.position : proof.contains(line.position)
    }
    self.end = end
    let cited = Self.withoutEmptyStart(lines, of: subject)
    let wrong = cited.last { $0.part == .cause }?.position
    let beginning = [subject.trigger?.position, cited.first { $0.part == .proof }?.position]
    let premises = traced?.evidence.map(\.position) ?? beginning.compactMap(\.self)
    let byLine = Dictionary(grouping: cited, by: \.position)
    steps = cited.map(\.position).uniqued.map { line in
      let facts = byLine[line] ?? []
      let isCause = facts.contains { $0.part == .cause }
      let isContext = facts.allSatisfy { $0.part == .context }
      let isPremise = isCause || premises.contains(line)
      let rank: Rank =
        if line == wrong {
          .wrongStep
        } else if line == end?.position {
          .result
        } else if isPremise {
          .premise
        } else {
          isContext || traced != nil ? .context : .proof
        }
      var step = Story.Step(position: line, facts: facts, rank: rank.rawValue, isContext: isContext)
      if isCause {
        step.part = .wrongStep
      } else if line == end?.position {
        step.part = .damage
        step.harm = subject.isRefutation ? nil : subject
      }
      return step
    }
    addOrigins()
  }

  var linesUpToEnd: Set<SourcePosition> {
    Set(steps.filter { $0.rank != Rank.lesserDamage.rawValue }.map(\.position))
  }

  func story(blame: Story.Blame) -> Story {
    let lines = order.sorted(steps.map { $0.facts[0] }).map(\.position)
    let byLine = Dictionary(grouping: steps, by: \.position)
    return Story(
      group: subject.group, steps: lines.flatMap { byLine[$0] ?? [] }, blame: blame, end: end?.position)
  }

  /// Adds the lines at which later violations show, and the decisions that clash in them.
  mutating func add(damage: [ViolationStory.Consequence]) {
    let shown = damage.filter { $0.violation.values.shows(at: $0.step.statement) }
    let isDamageItself = Damage(subject.property) != nil
    let gravest = isDamageItself ? nil : shown.first { Damage($0.violation.property) != nil } ?? shown.last
    // The line of the gravest damage may have been added as an origin.
    steps.removeAll { $0.isContext && $0.position == gravest?.step.position }
    for consequence in gravest.asList + shown where !has(consequence.step.position) {
      let rank: Rank = consequence.violation == gravest?.violation ? .result : .lesserDamage
      steps.append(
        Story.Step(
          position: consequence.step.position, facts: [consequence.step], part: .damage, rank: rank.rawValue,
          harm: consequence.violation))
    }
    if gravest == nil, !isDamageItself { addElectionByWrongVote() }
    for consequence in gravest.asList + shown where Damage(consequence.violation.property) != nil {
      let rank: Rank = consequence.violation == gravest?.violation ? .clashingDecision : .lesserDamage
      for decision in decisions(in: consequence.violation) {
        add(decision.witness, rank, before: consequence.step)
      }
    }
  }

  /// Adds the decisions through which the wrong step has done its damage.
  mutating func add(chain: [Witness]) {
    for line in chain {
      add(line, .clashingDecision, before: nil)
      guard let place = steps.firstIndex(where: { $0.position == line.position }) else { continue }
      steps[place].isContext = false
      steps[place].rank = min(steps[place].rank, Rank.clashingDecision.rawValue)
    }
  }

  /// Adds the other leader of a term, which may have been elected before the wrong step.
  mutating func addRivalLeaders(in consequences: [Finding]) {
    for violation in consequences where violation.property == .electionSafety {
      for election in decisions(in: violation) { add(election.witness, .clashingDecision, before: end) }
    }
  }

  /// The first start of an empty server does not show what a restart lost.
  private static func withoutEmptyStart(_ lines: [ViolationStory.Step], of subject: Finding)
    -> [ViolationStory.Step]
  {
    guard subject.isRefutation, lines.map(\.position).uniqued.count > 2,
      case .restart? = lines.last?.content,
      case .statement(.started(let state)) = lines[0].content, state.term == .known(.zero)
    else { return lines }
    return lines.filter { $0.position != lines[0].position }
  }

  private func has(_ line: SourcePosition) -> Bool { steps.contains { $0.position == line } }

  /// Adds a line that the proof does not need, unless the story has its fact or cannot place it.
  private mutating func add(_ witness: Witness, _ rank: Rank, before later: ViolationStory.Step?) {
    let line = ViolationStory.Step(witness, .context)
    let isTold = steps.flatMap(\.facts).contains {
      $0.server == line.server && $0.statement?.states(witness.statement) == true
    }
    guard !isTold, !has(line.position), StepOrder.canOrder(steps.map(\.position) + [line.position]),
      later.map({ order.isNotAfter(line.line, $0.line) }) ?? true
    else { return }
    steps.append(Story.Step(position: line.position, facts: [line], rank: rank.rawValue, isContext: true))
  }

  private func decisions(in violation: Finding) -> [TermDecisions.Decision] {
    let decisions: [TermDecisions.Decision?] =
      switch violation.values {
      case .twoLeaders(let a, let b, let term): [a, b].map { record.leadership(of: $0, in: term) }
      case .leaderLacksCommitted(let leader, let term, _, let index, let entryTerm, _):
        [
          record.commit(of: index, since: entryTerm.value ?? .zero),
          record.leadership(of: leader, in: term),
        ]
      default: [violation.index.flatMap { record.commit(of: $0) }]
      }
    return decisions.compactMap(\.self)
  }

  /// Adds where the disputed entries were made and committed, and the election of a leader that commits wrongly.
  private mutating func addOrigins() {
    guard let end else { return }
    let isEarlier = { [order] (step: TermDecisions.Decision) in order.isNotAfter(step.witness.line, end.line)
    }
    for entry in subject.disputedEntries {
      let earlier = record.creations(at: entry.index).filter(isEarlier)
      for creation in earlier.filter({ entry.term.agrees(with: .known($0.term)) }).suffix(2) {
        add(creation.witness, .origin, before: end)
        guard let commit = record.commit(of: entry.index), commit.term == creation.term else { continue }
        add(commit.witness, .origin, before: end)
      }
    }
    guard subject.isAboutLeadersCommit,
      let election = record.leaderships.last(where: { $0.server == end.server && isEarlier($0) })
    else { return }
    add(election.witness, .origin, before: end)
    for entry in subject.disputedEntries { addRival(of: entry, committedBy: election) }
  }

  /// Adds the other entry at a wrongly committed index, if the server that made it goes on to lead.
  private mutating func addRival(of entry: LogEntry, committedBy election: TermDecisions.Decision) {
    guard let next = record.leaderships.first(where: { $0.term > election.term }),
      let rival = record.creations(at: entry.index).first(where: {
        $0.server == next.server && $0.term > entry.term.value ?? election.term && $0.term <= next.term
      })
    else { return }
    add(rival.witness, .lesserDamage, before: nil)
    add(next.witness, .lesserDamage, before: nil)
  }

  private mutating func addElectionByWrongVote() {
    guard let end, let election = record.election(byVoteOf: end.server, at: end.position) else { return }
    add(election.witness, .clashingDecision, before: nil)
  }
}

extension Statement {
  /// Whether this statement of a server says what a decision of it would add.
  fileprivate func states(_ other: Statement) -> Bool {
    switch (self, other) {
    case (.leads(let term), _), (.becameLeader(let term), _):
      other == .leads(term) || other == .becameLeader(term)
    case (.committed(let index, _), .committed(let lower, _)),
      (.commitIs(let index), .committed(let lower, _)):
      index == lower
    case (.appended(let entry), .appended(let same)): entry.position == same.position
    default: false
    }
  }
}

extension Values {
  /// Whether the line that completes the violation shows the harm itself.
  fileprivate func shows(at statement: Statement?) -> Bool {
    switch (self, statement) {
    case (_, nil): false
    case (.twoLeaders, .becameLeader?), (.twoLeaders, .leads?), (.votesTwice, .voted?),
      (.votesForStaleLog, .voted?),
      (.leaderLacksCommitted, .becameLeader?), (.leaderLacksCommitted, .leads?),
      (.leaderLacksCommitted, .committed?),
      (.committedEntryLost, .truncated?), (.removesAsLeader, .truncated?),
      (.fewCopies, .committed?),
      (.differentEntriesCommitted, _), (.entriesDiffer, _), (.predecessorsDiffer, .entryFollows?),
      (.stateHashesDiffer, .stateHash?), (.acknowledgedWriteLost, _), (.notLinearizable, .clientAnswered?):
      true
    default: false
    }
  }
}
