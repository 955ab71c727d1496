import RaftTraceChecker
import TraceFormat
import TraceWording

/// Finds the steps of a story among the events of a trace, and gives each its caption and the servers' values.
struct EventBeats {
  /// A beat with the lines that it stands for.
  private struct Draft {
    var beat: Beat
    var lines: [CitedFinding.Line] = []

    var isCause: Bool { lines.contains(where: \.isCause) }
  }

  /// Up to this many servers are all drawn.
  private static let serverMaximum = 16

  let ordered: OrderedEvents
  private(set) var beats = Scene()
  private let captions: BeatCaptions
  private let sentences: Sentences
  private var drafts: [Draft] = []

  /// Nil if the lines of the story are not among the events.
  init?(_ finding: CitedFinding, in pool: [SelectedEvent], recording: Recording, _ sentences: Sentences) {
    let argument = finding.argument
    self.init(
      OrderedEvents(
        pool, appliedAt: argument.comparesCommands ? argument.indices : [], recording: recording, sentences),
      argument,
      sentences)
    addLines(of: finding)
    guard let last = drafts.indices.last else { return nil }
    let end = drafts.lastIndex { $0.lines.contains { $0.position == finding.story.end } } ?? last
    let wrong = drafts.lastIndex(where: \.isCause) ?? end
    markParts(wrong: wrong, finding)
    beats.argument.addRivalEntries(
      in: ordered.values(at: drafts[end].beat.place), of: drafts[end].beat.server)
    finish()
    beats.argument.trigger = argument.trigger ?? staleVotes(before: drafts[wrong].beat)
    if argument.distrustsMessage { distrust(from: drafts[wrong].beat.place) }
    beats.establish(at: drafts[end].beat.place)
  }

  /// The beats of a cluster's incident, or of a test that makes no progress.
  ///
  /// - Parameter ordinals: the events that may be beats, the most important first.
  init(of ordinals: [Int], in pool: [SelectedEvent], recording: Recording, _ sentences: Sentences) {
    self.init(
      OrderedEvents(pool, appliedAt: [], recording: recording, sentences), StoryArgument(subject: .terms),
      sentences
    )
    let places = Dictionary(zip(ordered.events.map(\.ordinal), 0...)) { first, _ in first }
    let labels = EventLabels(sentences)
    for place in ordinals.compactMap({ places[$0] }) where drafts.count < Beat.maximum {
      let selected = ordered.events[place]
      let isTold = drafts.contains { ordered.exchange(of: $0.beat.place).contains(place) }
      guard !isTold || selected.mark != nil else { continue }
      let term = selected.becomes(.leader) ? selected.after.term.value : nil
      let election = term.map {
        captions.caption(.becameLeader($0), of: selected.event, before: ServerValues())
      }
      var beat = beat(
        at: place, election ?? "\(labels.name(selected.event.server)) \(labels.label(selected))")
      beat.rank = drafts.count
      drafts.append(Draft(beat: beat))
    }
    drafts.sort { $0.beat.place < $1.beat.place }
    finish()
  }

  private init(_ ordered: OrderedEvents, _ argument: StoryArgument, _ sentences: Sentences) {
    self.ordered = ordered
    self.sentences = sentences
    captions = BeatCaptions(argument: argument, sentences: sentences)
    beats.argument = argument
    beats.servers = ordered.servers
  }

  private func beat(at place: Int, _ caption: String) -> Beat {
    let selected = ordered.events[place]
    var beat = Beat(
      place: place, position: selected.event.position, server: selected.event.server, caption: caption)
    guard !selected.becomes(.leader) || selected.mark?.part == .cause else { return beat }
    if case .voteDecided(let vote) = selected.event.kind {
      beat.arrow = Beat.Arrow(
        from: beat.server, to: vote.candidate, label: vote.isGranted ? "vote" : "refusal")
    }
    if let message = selected.event.kind.message {
      beat.arrow = Beat.Arrow(message)
      // Among logs, a follower's acceptance is drawn as the request whose entries it takes.
      let request = ordered.exchange(of: place).compactMap { ordered.events[$0].event.arrivingMessage }.first
      {
        $0.body.comesFromLeader
      }
      if beats.argument.isAboutLogs, message.body.isResponse, message.source == beat.server, let request {
        beat.arrow = Beat.Arrow(request)
      }
    }
    return beat
  }

  private mutating func addLines(of finding: CitedFinding) {
    let placed = finding.lines.compactMap { line in
      ordered.place(of: line.position, line.server, line.statement).map { (place: $0, line: line) }
    }
    let hasOnlyStarts = placed.allSatisfy { ordered.events[$0.place].event.kind == .start }
    for (place, line) in placed.sorted(by: { $0.place < $1.place }) {
      // A first start shows nothing that a later beat would not.
      if case .started? = line.statement, !line.isCause, ordered.events[place].isFirst, !hasOnlyStarts {
        continue
      }
      var next = draft(of: line, at: place)
      while let last = drafts.last, let joined = joining(last, with: next) {
        next = joined
        drafts.removeLast()
      }
      drafts.append(next)
    }
  }

  private func draft(of line: CitedFinding.Line, at place: Int) -> Draft {
    var event = ordered.events[place].event
    event.server = line.server
    var statement = line.statement
    // The replay's term after an arrival is the one that the server should have.
    if case .inTerm? = statement, let message = event.arrivingMessage { statement = .received(message) }
    let caption = statement.map { captions.caption($0, of: event, before: ordered.changes[place].before) }
    var beat = beat(at: place, deed(showing: statement, of: event) ?? caption ?? line.sentence)
    beat.rank = line.step.rank
    beat.statement = statement
    if !line.isCause, statement?.isAboutMessage == false, event.departingMessage?.body.isResponse == false {
      beat.arrow = nil
    }
    return Draft(beat: beat, lines: [line])
  }

  /// What a server does at a line of which the story cites only a value; nil if the line changes nothing notable.
  private func deed(showing statement: Statement?, of event: TraceEvent) -> String? {
    switch statement {
    case .logEnd?, .inTerm?: break
    default: return nil
    }
    guard let change = ordered.change(of: event.server, at: event.position) else { return nil }
    return captions.deed(from: change.before, to: change.after, of: event.server)
  }

  /// One beat for two that follow each other and are one step: a request and its effect, an election, or several restarts.
  private func joining(_ first: Draft, with second: Draft) -> Draft? {
    let a = ordered.events[first.beat.place]
    let b = ordered.events[second.beat.place]
    func joined(as main: Draft) -> Draft {
      var joined = Draft(beat: main.beat, lines: first.lines + second.lines)
      let proof = [first, second].filter { !$0.lines.allSatisfy(\.step.isContext) }
      joined.beat.rank = min(first.beat.rank, second.beat.rank)
      joined.beat.places = proof.flatMap { $0.beat.places + [$0.beat.place] }.filter { $0 != main.beat.place }
      return joined
    }
    if first.isCause, second.isCause, a.event.server != b.event.server,
      case .started(let state)? = second.beat.statement, case .started(let other)? = first.beat.statement,
      captions.recovery(state) == captions.recovery(other)
    {
      var restarts = joined(as: second)
      restarts.beat.companions =
        first.beat.companions + [(first.beat.place, first.beat.position, first.beat.server)]
      restarts.beat.caption =
        "\(sentences.names(restarts.lines.map(\.server).uniqued)) restart\(captions.recovery(state))"
      return restarts
    }
    if a.event.position == b.event.position {
      let isDetail = b.event.kind.message != nil || first.beat.statement?.ledTerm != nil
      return joined(as: first.isCause || !second.isCause && isDetail ? first : second)
    }
    let isOneExchange = ordered.exchange(of: first.beat.place).contains(second.beat.place)
    if case .followsLeader? = second.beat.statement, isOneExchange, !second.isCause {
      return joined(as: first)
    }
    guard !first.isCause else { return nil }
    let isOnlyMessage = first.beat.statement?.isAboutMessage == true
    let isRestart = b.event.kind == .start
    if a.event.server == b.event.server, isOneExchange, isOnlyMessage || isRestart {
      var step = joined(as: second)
      step.beat.arrow = second.beat.arrow ?? first.beat.arrow
      return step
    }
    if case .messageReceived(let reply) = b.event.kind, !second.isCause, reply.term == b.before.term.exact,
      a.event.departingMessage?.source == reply.source, isOneExchange,
      second.beat.statement?.isAboutMessage == true
    {
      return joined(as: first)
    }
    let isWon = b.becomes(.leader) && !second.isCause && first.lines.allSatisfy { $0.step.harm == nil }
    return isWon && a.election != nil && a.election == b.election
      && a.event.kind.message?.body.isPositive != false
      ? joined(as: second) : nil
  }

  private mutating func markParts(wrong: Int, _ finding: CitedFinding) {
    beats.blame = finding.story.blame
    drafts[wrong].beat.part = .wrongStep
    drafts[wrong].beat.detail = finding.story.blame.noun
    for i in drafts.indices[wrong...].dropFirst() {
      guard let damage = drafts[i].lines.last(where: { $0.step.part == .damage }) else { continue }
      drafts[i].beat.part = .damage
      drafts[i].beat.detail = damage.step.harm.flatMap(captions.harm)
    }
    let gravest = drafts.map(\.beat).filter { $0.part == .damage }.min { $0.rank < $1.rank }
    let headingStatesDamage = finding.violation.flatMap(captions.harm) != nil || beats.argument.isTraced
    if !headingStatesDamage { beats.damage = gravest?.detail.map { "Later, \($0)." } }
  }

  /// A sentence on the repeated votes, or those of an earlier term, that a wrongly elected server has received as a candidate.
  private func staleVotes(before beat: Beat) -> String? {
    guard beats.argument.supporters != nil, let term = beat.statement?.ledTerm else { return nil }
    let votes = ordered.events[...beat.place].compactMap { selected -> Message? in
      let isCandidate = selected.event.server == beat.server && selected.before.term.value == term
      guard isCandidate, selected.event.kind.grantsVote, case .messageReceived(let vote) = selected.event.kind
      else { return nil }
      return vote
    }
    guard let earlier = votes.compactMap(\.term.value).filter({ $0 < term }).max() else {
      let repeated = votes.map(\.source).uniqued.filter { voter in votes.count { $0.source == voter } > 1 }
      return repeated.isEmpty
        ? nil : "It had received the vote of \(sentences.names(repeated)) more than once."
    }
    let voters = votes.filter { $0.term == .known(earlier) }.map(\.source).uniqued
    return
      "It had received \(voters.count == 1 ? "a vote" : "votes") of term \(earlier), from \(sentences.names(voters))."
  }

  private mutating func finish() {
    beats.all = drafts.map { draft in
      var beat = draft.beat
      beat.values = values(of: draft)
      let effects = ordered.exchange(of: beat.place).filter {
        ordered.events[$0].event.server == beat.server && ordered.message(at: $0) == nil
      }
      let first = (effects + beat.companions.map(\.place)).reduce(beat.place, min)
      let previous = drafts.map(\.beat.place).filter { $0 < beat.place }.max() ?? 0
      if first > 0 { beat.valuesBefore = ordered.values(at: max(first - 1, previous)) }
      return beat
    }
    beats = beats.limited(to: Beat.rowMaximum)
    leaveOutBystanders()
  }

  /// Of very many servers, keeps those that the story is about, and a few others.
  private mutating func leaveOutBystanders() {
    guard beats.servers.count > Self.serverMaximum else { return }
    let acting = beats.all.flatMap { $0.companions.map(\.server) + [$0.server] + ($0.arrow?.to).asList }
    let involved = (acting + beats.argument.sides.compactMap(\.server)).uniqued
    let kept = Set((involved + beats.servers).uniqued.prefix(max(involved.count, RunScene.serverMaximum)))
    beats.hiddenServerCount = beats.servers.count { !kept.contains($0) }
    beats.servers = beats.servers.filter(kept.contains)
  }

  private func values(of draft: Draft) -> [ServerID: ServerValues] {
    let beat = draft.beat
    var values = ordered.values(at: beat.place)
    // Each of several restarts shows what its server recovered.
    for companion in beat.companions { values[companion.server] = ordered.changes[companion.place].after }
    for line in draft.lines {
      if case .started? = line.statement {
        values[line.server, default: ServerValues()].hasJustStarted = true
      }
    }
    for line in draft.lines where line.server == beat.server && line.position == beat.position {
      // The message of a vote or a leadership may carry a term other than the one that the check has established.
      let statedTerm = ordered.events[beat.place].event.termAfter
      if case .voted(let candidate, let term)? = line.statement, statedTerm.mayBeAtMost(term) {
        values[beat.server]?.take(.vote(candidate, in: term))
      }
      if case .leads(let term)? = line.statement, values[beat.server]?.role != .role(.follower) {
        values[beat.server]?.take(.leads(term))
      }
      guard let entry = line.statement?.entry, entry.term.isKnown || beats.argument.subject == .commands
      else { continue }
      values[beat.server]?.take(.entry(entry))
    }
    return values
  }

  /// Keeps what a message claims about its sender's log out of that log.
  private mutating func distrust(from place: Int) {
    let change = ordered.changes[place]
    for i in beats.all.indices where beats.all[i].place >= place {
      let log = beats.all[i].place == place ? change.before.log : ShownLog()
      beats.all[i].values[change.server]?.log = log
    }
  }
}

extension Statement {
  /// Whether the arrows of its exchange say all that it says.
  var isAboutMessage: Bool {
    switch self {
    case .sent, .received, .voted, .countedVote, .candidateLog, .askedToAppend, .acknowledged,
      .hearsAcknowledgement, .verified, .followsLeader:
      true
    default: false
    }
  }
}
