import RaftTraceChecker
import TraceFormat

/// Scripts that draw every step of a stretch: a causal past, a window, or a whole run.
extension SequenceScript {
  /// More events than this are not expected to fold into a story's rows.
  static let pastMaximum = 1_000

  /// The story with all that its steps depend on, or a correct run as a whole; nil if that does not fit.
  ///
  /// - Parameter isNeeded: narrows the past further.
  func withCausalPast(where isNeeded: (SelectedEvent) -> Bool = { _ in true }) -> SequenceScript? {
    let isCorrect = beats.all.allSatisfy { $0.part == .origin }
    guard let end = isCorrect ? ordered.events.indices.last : beats.all.map(\.place).max(),
      end < Self.pastMaximum,
      ordered.events[..<end].allSatisfy({ $0.knownUntil == nil })
    else { return nil }

    let past = isCorrect ? Array(0...end) : ordered.causalPast(of: beats.all.map(\.place))
    let ends = past.filter { isNeeded(ordered.events[$0]) }.flatMap {
      [$0] + ordered.pairing.departures[$0].asList
    }
    let drawn = exchanged.union(ends)
    let signs = Set(beats.all.map(\.place)).subtracting(drawn)
    let whole = SequenceScript(
      beats, in: ordered, showing: drawn.union(signs), signs: signs, isBrief: true, sentences)
    return whole.rowCount <= Self.rowMaximum ? whole : nil
  }

  /// What is written at each of these events; one that would add nothing has no cue.
  ///
  /// - Parameter isBrief: whether bookkeeping is left out.
  func notes(at places: [Int], isBrief: Bool) -> [Int: Cue] {
    let linesWithArrows = Set(
      places.filter { ordered.message(at: $0) != nil }.map { ordered.events[$0].event.position })
    let isLog = sentences.symbols.hasServerLogs
    // A beat announces its leader even if its event is not among these.
    let signs = beats.all.filter { !places.contains($0.place) }
    var leaders = Set(
      signs.compactMap { beat in messages.ledTerm(at: beat).map { ServerTerm(server: beat.server, term: $0) }
      })
    var notes: [Int: Cue] = [:]
    for place in places {
      let selected = ordered.events[place]
      let isMessage = selected.event.kind.message != nil
      let isOtherRowOfStep = beats.areStates && selected.step == nil
      if isOtherRowOfStep, !isMessage { continue }

      // A server log may show a role or a configuration that has ended since.
      let ledTerm = isOtherRowOfStep || isLog && !selected.isElected ? nil : selected.after.ledTerm
      let newTerm = ledTerm.flatMap {
        leaders.insert(ServerTerm(server: selected.event.server, term: $0)).inserted ? $0 : nil
      }
      let office = newTerm.map { leadership(in: $0, at: place) } ?? []
      let showsOnlyState = isMessage || selected.event.kind == .observed && !linesWithArrows.isEmpty
      if selected.mark != nil, beats.all.isEmpty {
        notes[place] = Cue(isPlain: true)
      } else if showsOnlyState {
        let hasArrow = isMessage ? isToldByArrows(place) : linesWithArrows.contains(selected.event.position)
        notes[place] = cue(
          ofState: place, saying: office + changes(at: place), hasArrow: hasArrow, isBrief: isBrief)
      } else if !office.isEmpty, selected.step == nil {
        notes[place] = Cue(
          lines: office, keepsOwnWords: !selected.isElected || selected.event.kind.countedAs == .log)
      } else if selected.step == nil, isToldByArrows(place), !(isLog && selected.becomes(.candidate)) {
        notes[place] = Cue(lines: [])
      } else if !isBrief || isWorthRow(place, hasMessages: !linesWithArrows.isEmpty) {
        notes[place] = Cue(isPlain: !isBrief)
      }
    }
    return notes
  }

  private func cue(ofState place: Int, saying lines: [String], hasArrow: Bool, isBrief: Bool) -> Cue? {
    if hasArrow || !lines.isEmpty { return Cue(lines: lines) }
    let selected = ordered.events[place]
    if let message = selected.event.kind.message {
      return message.destination == .known(message.source) ? nil : Cue()
    }
    if selected.becomes(.candidate) { return Cue(lines: isToldByArrows(place) ? [] : nil) }
    let hasEffect = ordered.changes[place].before != ordered.changes[place].after
    return selected.step != nil && (hasEffect || !isBrief) ? Cue() : nil
  }

  private func isWorthRow(_ place: Int, hasMessages: Bool) -> Bool {
    let selected = ordered.events[place]
    switch selected.event.kind {
    case _ where selected.step != nil: return true
    case .observed: return !selected.isFirst && selected.after.showsNews(since: selected.before)
    case .committed where hasMessages:
      return ordered.changes[place].after.leads || beats.argument.isAboutCommits
    case .entriesAppended(let batch) where batch.entries.count == 1:
      return !isSentAlone(batch.entries[0], by: selected.event.server)
    default: return !selected.isBookkeeping
    }
  }

  /// What a line's own state shows beyond the arrows.
  private func changes(at place: Int) -> [String] {
    let selected = ordered.events[place]
    let change = ordered.changes[place]
    let isStated = selected.step != nil || !selected.event.observation.isEmpty
    var lines: [String] = []
    if isStated, selected.stepsDown {
      lines.append("steps down" + sentences.phrase(selected.after.term.exact, after: "in"))
    }
    if isStated, let lost = change.lostEntry {
      lines.append("no longer has entry \(lost.index) of term \(lost.term)")
    }
    if change.after.leads, let commit = change.after.commit, commit > change.before.commit ?? .zero {
      lines.append(isStated ? "commits up to entry \(commit)" : "announces commit index \(commit)")
    }
    return lines
  }
}

extension ValueChange {
  /// The log's former last entry, if it is shown to be removed or replaced.
  fileprivate var lostEntry: LogPosition? {
    guard let last = before.log[before.log.lastKnownIndex].position.value,
      last.index > after.log.snapshotIndex.value ?? .zero
    else { return nil }
    let isCut = after.log.end.value.map { $0 < last.index } ?? false
    return isCut || !after.log[last.index].term.agrees(with: .known(last.term)) ? last : nil
  }
}

extension OrderedEvents {
  /// The places on which these depend, without the requests that do not arrive among them.
  ///
  /// If no message is seen at both ends, any earlier event may be a cause.
  fileprivate func causalPast(of ends: [Int]) -> [Int] {
    let earlier = 0...(ends.max() ?? 0)
    guard earlier.contains(where: { message(at: $0) != nil && pairing.departures[$0] != nil }) else {
      return Array(earlier)
    }
    let links = CausalLinks(events, pairing: pairing)
    var reach: [ServerID: Int] = [:]
    func include(_ places: [Int]) {
      for place in places {
        reach[events[place].event.server] = max(place, reach[events[place].event.server] ?? 0)
      }
    }
    include(ends)
    var past: Set<Int> = []
    for place in earlier.reversed() where place <= reach[events[place].event.server] ?? -1 {
      let isRequest = events[place].event.departingMessage?.body.isResponse == false
      let isUnheard = isRequest && pairing.arrivals[place].map(past.contains) != true
      guard !isUnheard, events[place].event.kind.name != .messageDropped else { continue }
      past.insert(place)
      include(links.predecessors[place] + links.votesOfElection[place])
    }
    return past.sorted()
  }
}
