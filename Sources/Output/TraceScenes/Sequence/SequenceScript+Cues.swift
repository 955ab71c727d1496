import RaftTraceChecker
import TraceFormat

/// The notes of a script, none of which repeats an arrow, and the fields of its arrows.
extension SequenceScript {
  /// One for each drawn event, by its place.
  var cues: [Int: Cue] {
    var cues = wholeCues ?? [:]
    for place in exchanged where wholeCues == nil {
      let isOtherStepOfModel = ordered.events[place].step != nil
      cues[place] = Cue(lines: isOtherStepOfModel || isToldByArrows(place) ? [] : nil)
    }
    // An arrow ends at the step of a model that handles its message.
    for place in exchanged where ordered.events[place].event.arrivingMessage != nil {
      let next = ordered.events.dropFirst(place + 1).first
      if next?.step != nil, next?.event.position == ordered.events[place].event.position {
        cues[place + 1] = wholeCues?[place + 1] ?? Cue(lines: [])
      }
    }
    for place in elections {
      cues[place] = Cue(lines: ordered.events[place].after.term.value.map { leadership(in: $0, at: place) })
    }
    for beat in beats.all {
      for companion in beat.companions { cues[companion.place] = Cue(part: beat.part) }
      let own = cue(for: beat)
      cues[beat.place] =
        own.isSilent && beat.part == .origin
        ? wholeCues?[beat.place].flatMap { $0.lines == nil ? nil : $0 } ?? own : own
    }
    for place in faults where cues[place] == nil {
      cues[place] = Cue(lines: [ordered.events[place].event.kind.lifecycleVerb])
    }
    // A server that is seen to stop must not act again without a restart.
    for beat in beats.all where beat.statement == .stopped {
      guard let restart = ordered.exchange(of: beat.place).last, cues[restart] == nil,
        cues.keys.contains(where: { $0 > restart && ordered.events[$0].event.server == beat.server })
      else { continue }
      cues[restart] = Cue(lines: ["restarts"])
    }
    for (place, requests) in inferred { cues[place, default: Cue(lines: [])].inferred = requests }
    return cues
  }

  private func drawnMessages(among places: [Int]) -> [Message] {
    places.filter(exchanged.contains).compactMap(ordered.message)
  }

  func isToldByArrows(_ place: Int) -> Bool {
    let selected = ordered.events[place]
    if let message = selected.event.arrivingMessage ?? selected.event.departingMessage {
      let isBroadcast = drawsBroadcasts && !message.body.isResponse && ordered.servers.count > 1
      let hasReceiver = isBroadcast || message.destination.isKnown || ordered.pairing.arrivals[place] != nil
      return exchanged.contains(place) && hasReceiver && message.destination != .known(message.source)
    }
    if selected.becomes(.candidate) {
      return selected.election.map(solicited.contains) ?? false
    }
    switch selected.event.kind {
    case .voteDecided, .entriesAppended:
      return drawnMessages(among: ordered.exchange(of: place)).contains { $0.body.isResponse }
    case .observed where selected.step != nil:
      let change = ordered.changes[place]
      let messages = drawnMessages(among: ordered.handledMessage(at: place))
      let isVote =
        change.before.vote != change.after.vote
        && messages.contains { $0.body.isVoteAnswer && $0.source == change.server }
      return isVote || change.before == change.after && !messages.isEmpty
    default: return false
    }
  }

  private func cue(for beat: Beat) -> Cue {
    var cue = Cue(lines: lines(for: beat), part: beat.part)
    // A decision whose messages did not fit must not seem to lack a quorum.
    if !exchanged.isSuperset(of: backings[beat.place] ?? []), cue.lines != [] {
      cue.lines? += support(for: beat).asList
    }
    switch beat.part {
    case .origin: break
    case .damage: cue.verdict = beat.result
    case .wrongStep:
      cue.verdict = beats.verdict
      let action = beats.areStates ? beat.detail.map { "in \($0)" } : nil
      cue.lines = cue.lines.map { $0.isEmpty ? action.asList + ownValues(at: beat) : $0 + action.asList }
    }
    return cue
  }

  private func lines(for beat: Beat) -> [String]? {
    let selected = ordered.events[beat.place]
    let isWrongMessage =
      beat.part == .wrongStep && selected.event.departingMessage != nil && isToldByArrows(beat.place)
    if let term = ledTerm(at: beat) {
      if isWrongMessage { return ["acts as leader of term \(term)"] }
      return leadership(in: term, at: beat.place) + append(besideElection: beat, in: term).asList
    }
    if isWrongMessage, beats.argument.isAboutCommits, let index = beat.statement?.commitIndex,
      beats.argument.leader != nil
    {
      return ["commits up to entry \(index)"]
    }
    if beat.part == .origin, case .appended(let entry)? = beat.statement, isSentAlone(entry, by: beat.server)
    {
      return []
    }
    guard beat.statement != nil || beats.areStates, beat.companions.isEmpty else {
      return selected.mark == nil && isToldByArrows(beat.place) ? [] : nil
    }
    let mayRepeat = beat.statement?.isAboutMessage != false || selected.becomes(.candidate)
    if mayRepeat, isToldByArrows(beat.place) {
      return beats.areStates && selected.stepsDown ? ["steps down"] : []
    }
    return [SequenceWords.withoutSubject(beat.caption, sentences.name(beat.server))]
  }

  /// The entries that a printed state shows together with its new role; nil if the story is not about logs.
  private func append(besideElection beat: Beat, in term: Term) -> String? {
    let places = ordered.places(of: beat.server, at: beat.position)
    let hasOwnBeat = beats.all.contains { $0.place != beat.place && places.contains($0.place) }
    guard beats.argument.isAboutLogs, !hasOwnBeat, let first = places.first, let last = places.last
    else { return nil }
    let before = ordered.changes[first].before.log
    let log = ordered.changes[last].after.log
    let start = before.end.value?.next ?? log.lastKnownIndex
    guard log[start].term == .known(term), before[start].term != .known(term) else { return nil }
    return "appends \(Numerals.entries(from: start, to: log.lastKnownIndex)) of term \(term)"
  }

  func isSentAlone(_ entry: LogEntry, by leader: ServerID) -> Bool {
    drawnMessages(among: Array(exchanged)).contains { message in
      guard case .appendEntriesRequest(let request) = message.body else { return false }
      return message.source == leader && message.term == entry.term
        && request.entries.entries.map(\.index) == [entry.index]
    }
  }

  /// Names the voters unless they are all the lanes.
  ///
  /// A server's log may not show that its configuration has changed, so it is named only if the story is about it.
  func leadership(in term: Term, at place: Int) -> [String] {
    let mayBeOutdated = sentences.symbols.hasServerLogs && beats.argument.subject != .members
    guard !mayBeOutdated else { return ["leader in term \(term)"] }
    let members = ordered.changes[place].after.members.flatMap { id in
      Set(sentences.symbols[id].voters.map(sentences.symbols.canonical)) == Set(ordered.servers) ? nil : id
    }
    return ["leader in term \(term)"] + members.map { "of \(sentences.set($0))" }.asList
  }

  /// The compared values of the server's own state, which no arrow shows.
  private func ownValues(at beat: Beat) -> [String] {
    let sides = beats.argument.sides.filter { side in
      switch side.value {
      case .entry?, .noEntry?, .term?: side.server == beat.server
      default: false
      }
    }
    guard sides.isEmpty, let request = drawnMessages(among: ordered.exchange(of: beat.place)).first,
      case .appendEntriesRequest(let body) = request.body, request.source != beat.server,
      let previous = body.prevLog.value,
      let own = beat.valuesBefore[beat.server]?.log[previous.index].term.value, own != previous.term
    else { return sides.map { "\($0.label): \($0.text)" } }
    return ["its entry \(previous.index) is of term \(own)"]
  }

  /// Nil unless the beat is a decision whose supporters are shown.
  private func support(for beat: Beat) -> String? {
    let replies = backings[beat.place, default: []].compactMap(ordered.message).filter { $0.body.isResponse }
    let supporters = replies.map(\.source).uniqued
    guard !supporters.isEmpty else { return nil }
    let votes = supporters.count == 1 ? "with the vote of" : "with the votes of"
    return "\(ledTerm(at: beat) == nil ? "acknowledged by" : votes) \(sentences.names(supporters))"
  }

  /// What a graph, which has no arrows for messages, says beside each beat: its supporters, or the request that it answers.
  func asides(_ words: SequenceWords) -> [SourcePosition: String] {
    var asides: [SourcePosition: String] = [:]
    for beat in beats.all {
      let own = ownMessages(of: beat).first ?? []
      let isPairingCertain = own.allSatisfy { ordered.rivals[$0] == nil }
      let request = drawnMessages(among: own).first {
        isPairingCertain && !$0.body.isResponse && $0.source != beat.server
      }
      let isArrival =
        ordered.events[beat.place].event.arrivingMessage != nil && beat.statement?.isAboutMessage == true
      let isVote = request?.body.isReplication == false
      if let support = support(for: beat) {
        asides[beat.position] = support
      } else if let request, !isArrival,
        !isVote || beat.part == .wrongStep || ordered.events[beat.place].stepsDown
      {
        asides[beat.position] = "on \(sentences.name(request.source))'s \(words.label(request))"
      }
    }
    return asides
  }

  /// The fields that decide each drawn exchange.
  var fields: [Message: SequenceWords.Fields] {
    let wrong = beats.all.filter { $0.part == .wrongStep }.flatMap {
      ordered.handledMessage(at: $0.place) + $0.places
    }
    let cited = Set(beats.all.flatMap { [$0.place] + $0.places } + wrong)
    let commitsWrongly = beats.all.contains {
      $0.part == .wrongStep
        && ordered.changes[$0.place].before.commit != ordered.changes[$0.place].after.commit
    }
    let payloads = Dictionary(
      grouping: exchanged.compactMap(ordered.message).compactMap(\.soleEntry), by: \.index
    )
    .mapValues { Set($0.compactMap(\.payload.value)) }
    let doubtful = Set(ordered.rivals.values)
    var all: [Message: SequenceWords.Fields] = [:]
    for place in exchanged.sorted() {
      guard let message = ordered.message(at: place) else { continue }
      let exchange = ordered.exchange(of: place)
      let messages = exchange.compactMap(ordered.message)
      let isWrong = exchange.contains(where: wrong.contains)
      let isCited = exchange.contains(where: cited.contains)
      let isRefused = messages.contains { $0.body.isPositive == false }
      let receivers = exchange.filter { ordered.events[$0].event.arrivingMessage?.body.isResponse == true }
      let terms = messages.map(\.term) + receivers.map { ordered.events[$0].before.term.exact }
      var fields = SequenceWords.Fields()
      fields.replyTerm =
        !terms.allSatisfy { $0.agrees(with: message.term) } || isWrong && !beats.argument.isAboutLogs
      fields.logEnd = beats.argument.isAboutLogs || isRefused
      let mayBeRefused =
        isRefused || exchange.contains(where: doubtful.contains) || all[message]?.previous == true
      fields.previous =
        mayBeRefused && (wholeCues != nil || beats.argument.isAboutLogs)
        || isCited && beats.argument.isAboutLogs
      fields.payload = message.soleEntry.flatMap { payloads[$0.index]?.count } ?? 0 > 1
      fields.commit =
        (isCited && beats.argument.isAboutCommits || isWrong && commitsWrongly)
        && message.body.commit != .zero
      all[message] = fields
    }
    return all
  }
}

extension Message {
  fileprivate var soleEntry: LogEntry? {
    guard case .appendEntriesRequest(let request) = body, request.entries.isWhole else { return nil }
    return request.entries.entries.sole
  }
}
