import TraceEvents

/// Holds back events that a new process may log before its start line, until the next event shows their incarnation.
///
/// etcd logs `became follower` before the state that it recovered, and both belong to the new incarnation. A process logs each
/// such line once before its start line, so a repeated line, or a term other than the start's, belongs to the previous
/// incarnation.
struct HeldEvents {
  private struct Held {
    var event: TraceEvent
    /// The rule that produced the event; -1 for a held diagnostic, which never counts as a repetition.
    let rule: Int
  }

  private var held: [Held] = []

  /// Holds or emits an event, after emitting the held events of its server that it proves to be earlier.
  mutating func add(_ event: TraceEvent, rule: Int, mayPrecedeStart: Bool, to output: inout [TraceEvent]) {
    if held.isEmpty, !mayPrecedeStart { return output.append(event) }
    if case .reported = event.kind,
      held.contains(where: { Self.haveSameServerAndGroup($0.event, event) })
    {
      // A diagnostic does not show which incarnation it belongs to.
      held.append(Held(event: event, rule: -1))
    } else if mayPrecedeStart {
      let earlier = held.lastIndex { held in
        held.rule == rule && Self.haveSameServerAndGroup(held.event, event)
          && held.event.position != event.position && !Self.isCopy(held.event, event)
      }
      release(upTo: earlier, of: event, to: &output)
      held.append(Held(event: event, rule: rule))
    } else if event.kind == .start {
      let earlier = held.lastIndex {
        Self.haveSameServerAndGroup($0.event, event) && Self.showOtherTerms($0.event, event)
      }
      release(upTo: earlier, of: event, to: &output)
      output.append(event)
      release(upTo: held.indices.last, of: event, to: &output)
    } else {
      release(upTo: held.indices.last, of: event, to: &output)
      output.append(event)
    }
  }

  /// Reassigns held events once a server that was named after its file is identified.
  mutating func rename(_ server: ServerID, to name: ServerID) {
    for i in held.indices where held[i].event.server == server { held[i].event.server = name }
  }

  /// Emits a start after all held events of its server, which belong to the previous incarnation.
  mutating func addAfterAll(_ start: TraceEvent, to output: inout [TraceEvent]) {
    release(upTo: held.indices.last, of: start, to: &output)
    output.append(start)
  }

  /// Emits a server's held events, before the lines of its next process.
  mutating func release(of server: ServerID, to output: inout [TraceEvent]) {
    for held in held where held.event.server == server { output.append(held.event) }
    held.removeAll { $0.event.server == server }
  }

  /// Emits all held events at the end of the input.
  mutating func releaseAll(to output: inout [TraceEvent]) {
    for held in held { output.append(held.event) }
    held = []
  }

  /// Emits the held events up to index `last` that have the server and group of `event`.
  private mutating func release(upTo last: Int?, of event: TraceEvent, to output: inout [TraceEvent]) {
    guard let last else { return }
    var kept: [Held] = []
    for (i, one) in held.enumerated() {
      if i <= last, Self.haveSameServerAndGroup(one.event, event) {
        output.append(one.event)
      } else {
        kept.append(one)
      }
    }
    held = kept
  }

  /// Overlapping pieces of a log repeat a line with its timestamp.
  private static func isCopy(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    a.time.isKnown && a.time == b.time && a.kind == b.kind && a.observation == b.observation
  }

  private static func showOtherTerms(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    guard case .known(let a) = a.observation.currentTerm, case .known(let b) = b.observation.currentTerm
    else {
      return false
    }
    return a != b
  }

  private static func haveSameServerAndGroup(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    a.server == b.server && a.group == b.group
  }
}
