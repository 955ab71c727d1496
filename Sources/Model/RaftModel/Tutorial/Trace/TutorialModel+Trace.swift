package import TraceEvents

extension TutorialModel {
  /// The trace of a run from the initial state.
  ///
  /// - Returns: nil if a step is not enabled in the state that precedes it.
  package func trace(of steps: some Sequence<TutorialStep>, symbols: TraceSymbols) -> TutorialTrace? {
    var trace = TutorialTrace(symbols: symbols)
    var state = TutorialState()
    for step in steps {
      guard let (next, occurrences) = perform(step, in: state) else { return nil }
      trace.append(occurrences)
      state = next
    }
    return trace
  }
}
