import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Finds the steps of a tutorial specification that produce a trace.
///
/// Many steps, such as an assignment to a local variable, leave no event, so the steps are searched for. The search always
/// continues from the state that has matched the most events.
struct TutorialImport {
  private struct Node {
    let state: TutorialState
    /// The node that it was reached from, and how.
    let origin: (node: Int, step: TutorialStep)?
  }

  /// The numbers of concurrent actions to try, and whether an action may be abandoned; the cheapest come first.
  private static let attempts = [(1, true), (2, false), (2, true), (3, false), (3, true), (4, true)]
  /// The number of states after which one search gives up.
  private static let nodeMaximum = 30_000

  private let events: [TraceEvent]
  private let symbols: TraceSymbols
  /// A trace that has only the start of the servers.
  private let blank: TutorialTrace

  init(_ trace: RecordedTrace, symbols: TraceSymbols) {
    events = trace.lines.map(\.event)
    self.symbols = symbols
    blank = TutorialTrace(symbols: symbols)
  }

  func run() throws(WhiteboardError) -> ImportedRun {
    var furthest = zip(blank.events, events).prefix { Self.isSame($0, $1) }.count
    for (concurrency, abandons) in furthest == blank.events.count ? Self.attempts : [] {
      for specification in [TutorialSpecification.election, .replication, .firstElection] {
        let usual = TutorialSetup(specification).concurrency
        let model = TutorialSetup(specification, concurrency: concurrency).model
        guard let steps = search(model, abandons: abandons, &furthest) else { continue }
        let setup = TutorialSetup(specification, concurrency: max(usual, concurrency))
        var run = ModelRun(SteppableTutorial(setup))
        for step in steps { try run.append(step) }
        return ImportedRun(setup: .tutorial(setup), steps: run.names)
      }
    }
    let place = Sentences(symbols: symbols).location(events[min(furthest, events.count - 1)].position)
    throw WhiteboardError(
      "no run of the tutorial's specifications was found that continues with the event at \(place)")
  }

  /// - Parameter furthest: raised to the number of events that some run has matched.
  private func search(_ model: TutorialModel, abandons: Bool, _ furthest: inout Int) -> [TutorialStep]? {
    var nodes = [Node(state: model.initialState, origin: nil)]
    // The nodes to expand and the fingerprints seen, both indexed by the number of matched events.
    var waiting = [ArraySlice<Int>](repeating: [], count: events.count + 1)
    var seen = [Set<UInt64>](repeating: [], count: events.count + 1)
    waiting[blank.events.count] = [0]
    var bytes = StateBytes()
    var scratch = EncodingScratch()
    while nodes.count < Self.nodeMaximum, let matched = waiting.lastIndex(where: { !$0.isEmpty }) {
      let number = waiting[matched].removeFirst()
      furthest = max(furthest, matched)
      if matched == events.count { return Self.path(to: number, in: nodes) }
      let state = nodes[number].state
      model.forEachSuccessor(of: state) { step, after in
        if !abandons, case .end = step { return }
        guard let next = match(step, in: state, of: model, at: matched) else { return }
        bytes.removeAll()
        model.encode(after, into: &bytes, &scratch)
        guard seen[next].insert(bytes.fingerprint).inserted else { return }
        waiting[next].append(nodes.count)
        nodes.append(Node(state: after, origin: (number, step)))
      }
    }
    return nil
  }

  /// The number of matched events after a step; nil if the step produces other events than the trace has next.
  private func match(_ step: TutorialStep, in state: TutorialState, of model: TutorialModel, at matched: Int)
    -> Int?
  {
    guard let occurrences = model.perform(step, in: state)?.occurrences else { return nil }
    var trace = blank
    trace.append(occurrences)
    let produced = trace.events.dropFirst(blank.events.count)
    guard matched + produced.count <= events.count, zip(produced, events[matched...]).allSatisfy(Self.isSame)
    else { return nil }
    return matched + produced.count
  }

  private static func isSame(_ a: TraceEvent, _ b: TraceEvent) -> Bool {
    a.server == b.server && a.kind == b.kind && a.observation == b.observation
  }

  private static func path(to last: Int, in nodes: [Node]) -> [TutorialStep] {
    var steps = [TutorialStep]()
    var number = last
    while let origin = nodes[number].origin {
      steps.append(origin.step)
      number = origin.node
    }
    return steps.reversed()
  }
}
