import RaftTraceChecker
import TraceFormat
import TraceWording

/// Chooses what a sequence diagram writes at each event of a script; a "place" is an index into the ordered events.
///
/// An event is drawn exactly if it has a cue, and no cue may repeat what an arrow says. The order of the passes in `init` matters:
/// those up to the beats replace earlier cues, and the later ones only fill gaps. `BeatCues` words the beats.
struct ScriptCues {
  typealias Cue = SequenceScript.Cue

  /// By place.
  private(set) var all: [Int: Cue] = [:]
  @Indirect private var script: SequenceScript

  private var events: [SelectedEvent] { script.ordered.events }

  init(_ script: SequenceScript) {
    self.script = script
    if let wholeCues = script.wholeCues { all = wholeCues } else { addExchanges() }
    addHandlingSteps()
    addElections()
    addBeats()
    addFaults()
    addRestarts()
    for (place, requests) in script.inferred { all[place, default: Cue(lines: [])].inferred = requests }
  }

  private mutating func addExchanges() {
    for place in script.exchanged {
      let isStepOfModel = events[place].step != nil
      let isSilent = isStepOfModel || script.isToldByArrows(place)
      all[place] = Cue(lines: isSilent ? [] : nil)
    }
  }

  /// An arrow ends at the step of a model that handles its message.
  private mutating func addHandlingSteps() {
    for arrival in script.exchanged where events[arrival].event.arrivingMessage != nil {
      let next = arrival + 1
      guard next < events.count, events[next].step != nil else { continue }
      guard events[next].event.position == events[arrival].event.position else { continue }
      all[next] = script.wholeCues?[next] ?? Cue(lines: [])
    }
  }

  private mutating func addElections() {
    for place in script.elections {
      all[place] = Cue(lines: events[place].after.term.value.map { script.leadership(in: $0, at: place) })
    }
  }

  private mutating func addBeats() {
    let beatCues = BeatCues(script)
    for beat in script.beats.all {
      for companion in beat.companions { all[companion.place] = Cue(part: beat.part) }
      let own = beatCues.cue(for: beat)
      all[beat.place] = own
      // A beat that adds nothing to its arrows keeps the words that it has among all steps.
      guard own.isSilent, beat.part == .origin else { continue }
      if let plain = script.wholeCues?[beat.place], plain.lines != nil { all[beat.place] = plain }
    }
  }

  private mutating func addFaults() {
    for place in script.faults where all[place] == nil {
      all[place] = Cue(lines: [events[place].event.kind.lifecycleVerb])
    }
  }

  /// A server that is seen to stop must not act again without a restart.
  private mutating func addRestarts() {
    for beat in script.beats.all where beat.statement == .stopped {
      guard let restart = script.ordered.exchange(of: beat.place).last, all[restart] == nil else { continue }
      let actsAgain = all.keys.contains { $0 > restart && events[$0].event.server == beat.server }
      if actsAgain { all[restart] = Cue(lines: ["restarts"]) }
    }
  }
}

extension SequenceScript {
  /// One for each drawn event, by its place.
  var cues: [Int: Cue] { ScriptCues(self).all }

  /// Names the voters unless they are all the lanes.
  ///
  /// A server's log may not show that its configuration has changed, so it is named only if the story is about it.
  func leadership(in term: Term, at place: Int) -> [String] {
    let role = "leader in term \(term)"
    let mayBeOutdated = ordered.hasServerLogs && beats.argument.subject != .members
    guard !mayBeOutdated, let members = ordered.changes[place].after.members else { return [role] }
    let voters = Set(sentences.symbols[members].voters.map(sentences.symbols.canonical))
    return voters == Set(ordered.servers) ? [role] : [role, "of \(sentences.set(members))"]
  }
}
