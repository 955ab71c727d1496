import ArgumentParser
import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The specifications of FizzBee's tutorial.
extension Explore {
  /// Rejects the options of the Raft model for a tutorial model, and the reverse.
  func validateTutorial() throws {
    guard let specification = model.specification else {
      guard tutorial.isSet else { return }
      throw ValidationError(
        """
        --concurrent, --elections, --submits, --heartbeat-rounds, --no-crashes and --count-as-fizzbee apply only to \
        the tutorial models. Select one with --model.
        """)
    }
    if bounds.boundsStates || arguments.isSet {
      throw ValidationError(
        "A tutorial model has fixed servers and features, and its own bounds. See 'raft-trace help explore'."
      )
    }
    if let problem = tutorial.problem(with: specification) { throw ValidationError(problem) }
    guard tutorial.countAsFizzbee else { return }
    let isChecked = !only.isEmpty || keepGoing || counterexample != nil || graph != nil
    if isChecked || bounds.depth != nil || bounds.states != nil {
      throw ValidationError(
        "--count-as-fizzbee cannot be combined with --only, --keep-going, -o, --graph, --max-steps or --max-states."
      )
    }
  }

  func explore(_ model: TutorialModel) throws {
    try explore(
      model, named: "FizzBee's tutorial, \(self.model.rawValue)", tutorial.words(model) + bounds.limits,
      words: \.description, effect: TutorialWords(model).effect, sketch: StateSketch.init(tutorial:)
    ) { steps in
      let symbols = TraceSymbols()
      let trace = model.trace(of: steps.map(\.action), symbols: symbols)
      return CounterexampleTrace(
        events: trace?.events ?? [], dialect: TutorialTrace.dialect, symbols: symbols)
    }
  }

  /// Prints the counts of an exploration for comparison with FizzBee, the first line in FizzBee's own format.
  func count(_ model: TutorialModel) throws {
    let counts = TutorialExploration(model).counts
    try Console.write(
      """
      Valid Nodes: \(counts.nodes) Unique states: \(counts.uniqueStates)
      Links: \(counts.links) Depth: \(counts.depth)
      Bounds: \(tutorial.words(model).joined(separator: ", "))

      """)
  }
}
