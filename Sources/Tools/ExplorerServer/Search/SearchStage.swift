import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// One method of searching for a violation, and what its result proves.
struct SearchStage<Move> {
  struct Outcome {
    /// The actions that lead to a violation; nil if none was found.
    var actions: [Move]?
    /// A sentence that says whether the counterexample is a shortest one or, without one, what was searched.
    var sentence: String
  }

  /// Searches for a violation of the named properties while `shouldContinue`, which is told the progress, returns true.
  let run: (_ properties: Set<String>, _ shouldContinue: (String) -> Bool) -> Outcome

  /// Leaves a processor for the requests of the page.
  private static var workerCount: Int { max(1, Platform.processorCount - 1) }

  /// Visits the states within the system's bounds, nearest first.
  init<System: TransitionSystem>(breadthFirst system: System, bounds: [String]) where System.Action == Move {
    let within = bounds.joined(separator: ", ")
    run = { properties, shouldContinue in
      var explorer = Explorer(RestrictedSystem(system) { properties.contains($0.name) })
      explorer.workerCount = Self.workerCount
      // One chunk per worker, so that progress and cancellation are checked often.
      explorer.batchSize = 256 * Self.workerCount
      // Bounds the memory of a search.
      explorer.distinctMaximum = 4_000_000
      let result = explorer.runIfRepeatable {
        shouldContinue(
          "Breadth-first search: \(Numerals.count($0.distinctCount, "state")), depth \($0.depth)")
      }
      guard let result else { return Outcome(sentence: "The breadth-first search was inconclusive.") }
      if let path = result.broken.compactMap(\.counterexample).min(by: { $0.steps.count < $1.steps.count }) {
        return Outcome(
          actions: path.steps.map(\.action), sentence: "It is a shortest one within the bounds: \(within).")
      }
      let states = Numerals.count(result.distinctCount, "state")
      return Outcome(
        sentence: result.isExhaustive
          ? "The searched properties hold in the \(states) within these bounds: \(within)."
          : "A breadth-first search stopped after \(states), so it proves nothing about the others.")
    }
  }

  /// Takes random walks, which reach deep states but prove nothing.
  init(randomWalks model: RaftModel) where Move == Action {
    run = { properties, shouldContinue in
      var hunt = Hunt(model)
      hunt.model.invariants = model.invariants.filter { properties.contains($0.name) }
      hunt.walkMaximum = .max
      hunt.workerCount = Self.workerCount
      // The search for a shorter run cannot be interrupted.
      hunt.shorteningStateMaximum = 0
      let result = hunt.run { shouldContinue("Random search: \(Numerals.count($0, "walk"))") }
      guard let find = result.find else {
        return Outcome(sentence: "\(Numerals.count(result.walkCount, "random walk")) found nothing.")
      }
      return Outcome(
        actions: find.behavior.steps.map(\.action),
        sentence: "A random search found it and removed the needless steps. A shorter one may exist.")
    }
  }
}
