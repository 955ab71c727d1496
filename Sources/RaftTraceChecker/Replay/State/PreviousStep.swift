/// The latest step of a process, in a trace of every step.
struct PreviousStep {
  var position: SourcePosition?
  /// Whether its line shows the state after it.
  var isUpToDate = true
}
