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
}

/// Receives the steps of all servers, those of each server in order.
protocol StepConsumer {
  /// The servers' states after the steps so far; the `Stepper` only selects a server and reads.
  var state: CarriedState { get set }

  mutating func take(_ step: Step)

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
