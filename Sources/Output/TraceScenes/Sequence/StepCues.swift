import RaftTraceChecker
import TraceFormat
import TraceWording

/// Chooses what is written at each event of a script that draws every step; an event that would add nothing has no cue.
///
/// Each leader is announced once per term, so the events must be given in order. `WholeRunTests` tests the result.
struct StepCues {
  typealias Cue = SequenceScript.Cue

  /// By place.
  private(set) var all: [Int: Cue] = [:]
  @Indirect private var script: SequenceScript
  /// Whether bookkeeping is left out.
  private let isBrief: Bool
  private let linesWithArrows: Set<SourcePosition>
  private var announcedLeaders: Set<ServerTerm> = []

  private var ordered: OrderedEvents { script.ordered }
  private var isLog: Bool { ordered.hasServerLogs }

  init(at places: [Int], in script: SequenceScript, isBrief: Bool) {
    let ordered = script.ordered
    self.script = script
    self.isBrief = isBrief
    linesWithArrows = Set(
      places.filter { ordered.message(at: $0) != nil }.map { ordered.events[$0].event.position })
    // A beat announces its leader even if its event is not among these.
    for beat in script.beats.all where !places.contains(beat.place) {
      guard let term = script.messages.ledTerm(at: beat) else { continue }
      announcedLeaders.insert(ServerTerm(server: beat.server, term: term))
    }
    for place in places {
      if isOtherRowOfStep(place), ordered.events[place].event.kind.message == nil { continue }
      let office = announceLeader(at: place)
      all[place] = cue(at: place, announcing: office)
    }
  }

  /// Whether an event is a further part of a model's step, beside the one that has its number.
  private func isOtherRowOfStep(_ place: Int) -> Bool {
    script.beats.areStates && ordered.events[place].step == nil
  }

  /// The lines for the first event that shows a leader in its term; empty for any other event.
  private mutating func announceLeader(at place: Int) -> [String] {
    let selected = ordered.events[place]
    // A server log may show a role or a configuration that has ended since.
    let mayBeOutdated = isLog && !selected.isElected
    guard !isOtherRowOfStep(place), !mayBeOutdated, let term = selected.after.ledTerm else { return [] }
    let isNew = announcedLeaders.insert(ServerTerm(server: selected.event.server, term: term)).inserted
    return isNew ? script.leadership(in: term, at: place) : []
  }

  private func cue(at place: Int, announcing office: [String]) -> Cue? {
    let selected = ordered.events[place]
    if selected.mark != nil, script.beats.all.isEmpty { return Cue(isPlain: true) }
    if selected.event.kind.message != nil {
      return cue(ofState: place, saying: office + changes(at: place), hasArrow: script.isToldByArrows(place))
    }
    if selected.event.kind == .observed, !linesWithArrows.isEmpty {
      let hasArrow = linesWithArrows.contains(selected.event.position)
      return cue(ofState: place, saying: office + changes(at: place), hasArrow: hasArrow)
    }
    if selected.step == nil, !office.isEmpty {
      let isOnlyElection = selected.isElected && selected.event.kind.category != .log
      return Cue(lines: office, keepsOwnWords: !isOnlyElection)
    }
    let isLoggedCandidacy = isLog && selected.becomes(.candidate)
    if selected.step == nil, !isLoggedCandidacy, script.isToldByArrows(place) { return Cue(lines: []) }
    guard isBrief else { return Cue(isPlain: true) }
    return isWorthRow(place) ? Cue() : nil
  }

  private func cue(ofState place: Int, saying lines: [String], hasArrow: Bool) -> Cue? {
    if hasArrow || !lines.isEmpty { return Cue(lines: lines) }
    let selected = ordered.events[place]
    if let message = selected.event.kind.message {
      return message.destination == .known(message.source) ? nil : Cue()
    }
    if selected.becomes(.candidate) { return Cue(lines: script.isToldByArrows(place) ? [] : nil) }
    let hasEffect = ordered.changes[place].before != ordered.changes[place].after
    guard selected.step != nil else { return nil }
    return hasEffect || !isBrief ? Cue() : nil
  }

  private func isWorthRow(_ place: Int) -> Bool {
    let selected = ordered.events[place]
    switch selected.event.kind {
    case _ where selected.step != nil: return true
    case .observed: return !selected.isFirst && selected.after.showsNews(since: selected.before)
    case .committed where !linesWithArrows.isEmpty:
      return ordered.changes[place].after.leads || script.beats.argument.isAboutCommits
    case .entriesAppended(let batch) where batch.entries.count == 1:
      return !script.isSentAlone(batch.entries[0], by: selected.event.server)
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
      lines.append("steps down" + script.sentences.phrase(selected.after.term.exact, after: "in"))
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
