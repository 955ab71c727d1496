import RaftTraceChecker
import TraceFormat

/// Chooses the beats of a trace of events: where each clashing fact came from, the wrong step, and the damage.
struct EventBeats {
  /// A beat with the lines that it stands for; the one of the lowest rank is kept first.
  private struct Candidate {
    var beat: Beat
    var rank: Int
    var lines: [CitedFinding.Line] = []
  }

  let ordered: OrderedEvents
  private(set) var beats = Beats()
  private let captions: BeatCaptions
  private let sentences: Sentences
  private var candidates: [Candidate] = []

  /// Nil if the lines of the finding are not among the events.
  init?(_ finding: CitedFinding, in pool: [SelectedEvent], _ sentences: Sentences) {
    let argument = finding.argument
    self.init(
      OrderedEvents(pool, appliedAt: argument.comparesCommands ? argument.indices : [], sentences), argument,
      sentences)
    addCitedLines(of: finding)
    let end = candidates.last { $0.lines.contains { $0.position == finding.end } }?.beat.place
    guard let end = end ?? candidates.last?.beat.place else { return nil }
    let wrong =
      candidates.lastIndex { $0.lines.contains(where: \.isCause) } ?? candidates.firstIndex {
        $0.beat.place == end
      } ?? 0
    (candidates[wrong].beat.part, candidates[wrong].beat.detail, candidates[wrong].rank) = (
      .wrongStep, finding.verdict, 0
    )
    let wrongPlace = candidates[wrong].beat.place
    for i in candidates.indices where candidates[i].beat.place == end && i != wrong { candidates[i].rank = 0 }
    addDamage(of: finding, after: max(wrongPlace, end))
    addOrigins(before: end)
    finish()
    if argument.distrustsMessage { distrust(from: wrongPlace) }
    beats.establish(at: end)
  }

  /// The beats of a run in which no step is blamed.
  ///
  /// - Parameter ordinals: the events that may be beats, the most important first.
  init(of ordinals: [Int], in pool: [SelectedEvent], _ sentences: Sentences) {
    self.init(OrderedEvents(pool, appliedAt: [], sentences), Argument(subject: .terms), sentences)
    let places = Dictionary(zip(ordered.events.map(\.ordinal), 0...)) { first, _ in first }
    let labels = EventLabels(sentences)
    for place in ordinals.compactMap({ places[$0] }) where candidates.count < Beat.maximum {
      guard
        !candidates.contains(where: { $0.beat.places.contains(place) }) || ordered.events[place].mark != nil
      else { continue }
      let (selected, change) = (ordered.events[place], ordered.changes[place])
      let election = change.after.term.flatMap {
        selected.becomes(.leader) ? captions.caption(change, bringing: .leads($0)) : nil
      }
      let caption = election ?? "\(labels.name(selected.event.server)) \(labels.label(selected))"
      candidates.append(Candidate(beat: beat(at: place, caption), rank: candidates.count))
    }
    finish()
  }

  private init(_ ordered: OrderedEvents, _ argument: Argument, _ sentences: Sentences) {
    (self.ordered, self.sentences) = (ordered, sentences)
    captions = BeatCaptions(argument: argument, sentences: sentences)
    (beats.argument, beats.servers) = (argument, ordered.servers)
  }

  private func beat(at place: Int, _ caption: String) -> Beat {
    let selected = ordered.events[place]
    var beat = Beat(
      place: place, position: selected.event.position, server: selected.event.server, caption: caption)
    beat.places =
      ordered.exchange(of: place) + (selected.becomes(.leader) ? ordered.election(endingAt: place) : [])
    guard !selected.becomes(.leader) || selected.mark?.part == .cause else { return beat }
    if case .voteDecided(let vote) = selected.event.kind {
      beat.arrow = Beat.Arrow(
        from: beat.server, to: vote.candidate, label: selected.event.kind.grantsVote ? "vote" : "refusal")
    }
    if let message = selected.event.kind.message {
      beat.arrow = Beat.Arrow(message)
      // Among logs, a follower's acceptance is drawn as the request whose entries it takes.
      let request = beat.places.lazy.compactMap { ordered.events[$0].event.arrivingMessage }.first {
        $0.body.comesFromLeader
      }
      if captions.isAboutLogs, message.body.isResponse, message.source == beat.server, let request {
        beat.arrow = Beat.Arrow(request)
      }
    }
    return beat
  }

  // MARK: - The cited lines

  private mutating func addCitedLines(of finding: CitedFinding) {
    let placed = finding.lines.compactMap { line in
      ordered.place(of: line.position, line.server, line.statement).map { (place: $0, line: line) }
    }
    let hasOnlyStarts = placed.allSatisfy { ordered.events[$0.place].event.kind == .start }
    for (place, line) in placed.enumerated().sorted(by: { ($0.1.place, $0.0) < ($1.1.place, $1.0) }).map(\.1)
    {
      let before = ordered.changes[place].before
      // A first start shows nothing that a later beat would not.
      if case .started? = line.statement, !line.isCause, ordered.events[place].isFirst, !hasOnlyStarts {
        continue
      }
      var statement = line.statement
      // The replay's term after an arrival is the one that the server should have.
      if case .inTerm? = statement, let message = ordered.events[place].event.arrivingMessage {
        statement = .received(message)
      }
      let caption = statement.map { captions.caption($0, of: line.server, before: before) } ?? line.sentence
      var next = Candidate(beat: beat(at: place, caption), rank: line.isContext ? 6 : 3, lines: [line])
      while let last = candidates.last, let joined = joining(last, with: next, trigger: finding.trigger) {
        next = joined
        candidates.removeLast()
      }
      candidates.append(next)
    }
    // Of many lines, those that show a compared value count most, and then the latest.
    for i in candidates.indices
    where beats.argument.sides.contains(where: { shows($0, at: candidates[i].beat.place) }) {
      candidates[i].rank = 1
    }
  }

  private func shows(_ side: Argument.Side, at place: Int) -> Bool {
    let change = ordered.changes[place]
    return side.value.map { change.server == side.server ?? change.server && change.after.shows($0) } == true
  }

  /// One beat for two that follow each other and are one step: a request and its effect, an election, or several restarts.
  private func joining(_ first: Candidate, with second: Candidate, trigger: SourcePosition?) -> Candidate? {
    let (a, b) = (ordered.events[first.beat.place], ordered.events[second.beat.place])
    let (hasCause, isCause) = (
      first.lines.contains(where: \.isCause), second.lines.contains(where: \.isCause)
    )
    var joined = second
    (joined.lines, joined.rank) = (first.lines + second.lines, min(first.rank, second.rank))
    joined.beat.places += first.beat.places
    if hasCause, isCause, a.event.server != b.event.server,
      case .started(let state)? = second.lines[0].statement,
      case .started(let other)? = first.lines[0].statement,
      captions.recovery(state) == captions.recovery(other)
    {
      joined.beat.companions =
        first.beat.companions + [(first.beat.place, first.beat.position, first.beat.server)]
      joined.beat.caption =
        "\(sentences.names(joined.lines.map(\.server).uniqued)) restart\(captions.recovery(state))"
      return joined
    }
    if a.event.position == b.event.position {
      if hasCause || !isCause && b.event.kind.message != nil { joined.beat.caption = first.beat.caption }
      return joined
    }
    guard !hasCause else { return nil }
    if a.event.server == b.event.server, ordered.exchange(of: first.beat.place).contains(second.beat.place),
      a.event.kind.countedAs != .lifecycle || b.event.kind == .start
    {
      joined.beat.arrow = second.beat.arrow ?? first.beat.arrow
      return joined
    }
    if case .messageReceived(let reply) = b.event.kind, !isCause, reply.term == b.before.term.exact,
      a.event.departingMessage?.source == reply.source,
      ordered.exchange(of: first.beat.place).contains(second.beat.place)
    {
      joined.beat = first.beat
      return joined
    }
    let isWon = b.becomes(.leader) && !isCause
    return isWon && a.election != nil && a.election == b.election ? joined : nil
  }

  // MARK: - What the report does not cite

  private mutating func addDamage(of finding: CitedFinding, after end: Int) {
    let cited = finding.damage.compactMap { line, clash -> Beat? in
      guard let statement = line.statement,
        let place = ordered.place(of: line.position, line.server, statement), place > end,
        let harm = captions.harm(clash)
      else { return nil }
      var beat = beat(
        at: place, captions.caption(statement, of: line.server, before: ordered.changes[place].before))
      beat.detail = harm
      return beat
    }
    guard var beat = cited.last ?? overwrite(after: end) ?? undeservedElection(after: end) else { return }
    beat.part = .damage
    if beat.detail != nil { beats.damage = "Later, \(beat.detail ?? "")." }
    candidates.append(Candidate(beat: beat, rank: 2))
  }

  private func overwrite(after end: Int) -> Beat? {
    guard let (change, index) = ordered.changes.overwrite(after: end, at: beats.argument.indices) else {
      return nil
    }
    let term = sentences.phrase(change.after.log[index].term, after: "of")
    var beat = beat(at: change.place, "\(sentences.name(change.server)) accepts entry \(index)\(term)")
    beat.detail = "committed entry \(index) is overwritten"
    return beat
  }

  /// The election of a candidate that got a wrong vote.
  private func undeservedElection(after end: Int) -> Beat? {
    let vote = ordered.events[end]
    guard vote.event.kind.grantsVote, let election = vote.election,
      let won = ordered.changes[end...].first(where: {
        $0.server == election.server && $0.brings(.leads(election.term))
      })
    else { return nil }
    return beat(at: won.place, captions.caption(won, bringing: .leads(election.term)))
  }

  private mutating func addOrigins(before end: Int) {
    beats.argument.addRivalEntries(in: ordered.values(at: end), of: ordered.events[end].event.server)
    for (change, value) in ordered.changes.origins(of: beats.argument, before: end) {
      // A cited line that shows the same value at the same server makes its origin redundant.
      let isCited = candidates.contains { candidate in
        let own = ordered.changes[candidate.beat.place]
        return own.place == change.place
          || candidate.beat.part == .origin && own.server == change.server && own.after.shows(value)
      }
      var beat = beat(at: change.place, captions.caption(change, bringing: value))
      guard !isCited, !candidates.contains(where: { $0.beat.caption == beat.caption }) else { continue }
      if ordered.events[change.place].event.departingMessage?.body.isResponse == false { beat.arrow = nil }
      candidates.append(Candidate(beat: beat, rank: 4))
    }
  }

  // MARK: - The choice

  private mutating func finish() {
    let order = candidates.indices.sorted { a, b in
      let (first, second) = (candidates[a], candidates[b])
      return first.rank != second.rank ? first.rank < second.rank : first.lines.isEmpty ? a < b : a > b
    }
    let kept = order.prefix(Beat.maximum).map { candidates[$0] }.sorted { $0.beat.place < $1.beat.place }
    beats.all = zip(1..., kept).map { number, candidate in
      var beat = candidate.beat
      (beat.number, beat.values) = (number, ordered.values(at: beat.place))
      // Each of several restarts shows what its server recovered.
      for line in candidate.lines where line.isCause && line.server != beat.server {
        beat.values[line.server] = ordered.place(of: line.position, line.server, line.statement).map {
          ordered.changes[$0].after
        }
      }
      for line in candidate.lines {
        if case .started? = line.statement {
          beat.values[line.server, default: ServerValues()].hasJustStarted = true
        }
      }
      for line in candidate.lines where line.server == beat.server && line.position == beat.position {
        // The message of a vote or a leadership may carry a term other than the one that the check has established.
        if case .voted(let candidate, let term)? = line.statement {
          beat.values[beat.server]?.take(.vote(candidate, in: term))
        }
        if case .leads(let term)? = line.statement { beat.values[beat.server]?.take(.leads(term)) }
        guard let entry = line.statement?.entry, entry.term.isKnown || beats.argument.subject == .commands
        else { continue }
        beat.values[beat.server]?.take(.entry(entry))
      }
      return beat
    }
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
