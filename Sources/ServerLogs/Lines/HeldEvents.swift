/// Events that a new process may have printed before the line of its start, until the next event tells.
///
/// etcd prints `became follower` and then the state that it recovered: both are of the new life. A process prints each
/// such line once before its start, so a second one of a kind proves that the first was of the life before. So does another
/// term than the one that the server starts in.
struct HeldEvents {
  private struct Held {
    var event: TraceEvent
    let rule: Int
  }

  private var held: [Held] = []

  /// Adds an event to the output, behind those of its server that it proves to be earlier.
  mutating func add(_ event: TraceEvent, rule: Int, mayPrecedeStart: Bool, to output: inout [TraceEvent]) {
    if held.isEmpty, !mayPrecedeStart { return output.append(event) }
    if case .troubleReported = event.kind, held.contains(where: { Self.areOfOne($0.event, event) }) {
      // It tells nothing of the life that it is in.
      held.append(Held(event: event, rule: -1))
    } else if mayPrecedeStart {
      let earlier = held.lastIndex { held in
        held.rule == rule && Self.areOfOne(held.event, event) && held.event.position != event.position
      }
      release(upTo: earlier, of: event, to: &output)
      held.append(Held(event: event, rule: rule))
    } else if event.kind == .start {
      let earlier = held.lastIndex { Self.areOfOne($0.event, event) && Self.showOtherTerms($0.event, event) }
      release(upTo: earlier, of: event, to: &output)
      output.append(event)
      release(upTo: held.indices.last, of: event, to: &output)
    } else {
      release(upTo: held.indices.last, of: event, to: &output)
      output.append(event)
    }
  }

  /// Takes note of who the server is that events were given to by the name of its file.
  mutating func rename(_ server: ServerID, to name: ServerID) {
    for i in held.indices where held[i].event.server == server { held[i].event.server = name }
  }

  /// Adds the start of a life that no held event is of.
  mutating func addBehindAll(_ start: TraceEvent, to output: inout [TraceEvent]) {
    release(upTo: held.indices.last, of: start, to: &output)
    output.append(start)
  }

  /// Adds what is held of a server, as the lines of its next process follow.
  mutating func release(of server: ServerID, to output: inout [TraceEvent]) {
    for held in held where held.event.server == server { output.append(held.event) }
    held.removeAll { $0.event.server == server }
  }

  /// Adds all that is held, at the input's end.
  mutating func releaseAll(to output: inout [TraceEvent]) {
    for held in held { output.append(held.event) }
    held = []
  }

  private mutating func release(upTo last: Int?, of event: TraceEvent, to output: inout [TraceEvent]) {
    guard let last else { return }
    var kept: [Held] = []
    for (i, one) in held.enumerated() {
      if i <= last, Self.areOfOne(one.event, event) {
        output.append(one.event)
      } else {
        kept.append(one)
      }
    }
    held = kept
  }

  private static func showOtherTerms(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    guard case .known(let a) = a.observation.currentTerm, case .known(let b) = b.observation.currentTerm
    else {
      return false
    }
    return a != b
  }

  private static func areOfOne(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    a.server == b.server && a.group == b.group
  }
}
