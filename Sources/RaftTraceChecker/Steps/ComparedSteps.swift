/// Turns the lines of a trace into the steps that `diff` compares.
package struct ComparedSteps {
  private struct Collector: StepConsumer {
    var trace: ComparedTrace

    mutating func judge(_ step: Step, before state: inout CarriedState) -> EventKind? {
      switch step.kind {
      case .recorded, .reportedVote: take(aside: step.line)
      // The lines that suggest a restart are compared themselves.
      case .unmarkedRestart, .possibleRestart, .summarizedRestart: break
      }
      return nil
    }

    mutating func take(aside line: SourceLine) { trace.append(line.event, dialect: line.dialect) }
    func take(_ step: Step, as event: TraceEvent, _ context: EventContext) {}
    func take(fact event: TraceEvent, _ context: EventContext) {}
  }

  private var stepper: Stepper
  private var collector: Collector

  package init(symbols: TraceSymbols, wordMaximum: Int = ComparedTrace.wordMaximum) {
    // A further truncation is a difference, even where a check would excuse it.
    stepper = Stepper(symbols: symbols, joinsHalfSteps: false)
    collector = Collector(trace: ComparedTrace(symbols: symbols, wordMaximum: wordMaximum))
  }

  /// Takes in the next line of a source.
  ///
  /// - Parameter input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  package mutating func append(_ event: TraceEvent, dialect: SourceDialect, input: Int) {
    stepper.add(SourceLine(event: event, dialect: dialect, input: input), passingTo: &collector)
  }

  package mutating func finish() -> ComparedTrace {
    stepper.release(to: &collector)
    return collector.trace
  }
}
