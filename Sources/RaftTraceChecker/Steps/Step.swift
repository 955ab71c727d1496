/// An event as a source has recorded it.
struct SourceLine {
  var event: TraceEvent
  let dialect: SourceDialect
  /// Distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  let input: Int

  /// Another event in the place of this one.
  func replaced(by other: TraceEvent) -> SourceLine {
    SourceLine(event: other, dialect: dialect, input: input)
  }
}

/// What one server did next, as `Stepper` reads it from the lines of any format.
struct Step {
  enum Kind {
    /// What a line shows, without the values from the middle of a handler.
    case recorded
    /// A diagnostic that shows a second vote, and no state.
    case reportedVote
    /// The start of a server that logs after its end, or whose source has lost a line.
    case unmarkedRestart
    /// A start that the next step suggests or allows.
    case possibleRestart(PossibleRestart)
    /// A start among the steps that a summary stands for.
    case summarizedRestart
  }

  let kind: Kind
  /// The event of a restart is a start that the `Stepper` has made up.
  let line: SourceLine
  /// A dense number for the lines of one server in one group and file.
  let slot: Int
  /// The vote of an earlier step, with the term that this one confirms.
  var earlierVote: VoteTerms.Vote?

  /// Whether it is the state that a report of trouble shows in passing.
  var isDiagnostic: Bool {
    guard case .recorded = kind else { return false }
    return line.event.name == .troubleReported
  }
}

/// Receives the steps of all servers, those of each server in order.
protocol StepConsumer {
  /// Sees a step with the state before it.
  ///
  /// - Parameter state: `inout` only spares a copy.
  /// - Returns: the event without the values that would mislead; nil if the step's line can be taken as it is.
  mutating func judge(_ step: Step, before state: inout CarriedState) -> EventKind?
  /// Takes in a step once its event has changed the state.
  mutating func take(_ step: Step, as event: TraceEvent, _ context: EventContext)
  /// Takes in a further fact that the line of a step shows, and that changes no state.
  mutating func take(fact event: TraceEvent, _ context: EventContext)
  /// Takes in a line that is no step of a server: that of a client, or a diagnostic without state.
  mutating func take(aside line: SourceLine)
}

extension TraceEvent {
  /// A start of the same server at the same line.
  var impliedStart: TraceEvent { TraceEvent(group: group, server: server, position: position, kind: .start) }

  /// A start of the same server that has no line.
  var unseenStart: TraceEvent {
    TraceEvent(
      group: group, server: server, position: SourcePosition(file: position.file, line: 0), kind: .start)
  }
}
