import RaftExploration
import TraceFormat

/// Searches for a short run in which a counterexample's wrong step leads to the same violation.
///
/// To build a run, `minimize` turns each printed step into a rule: the conditions under which it was taken, and the
/// assignments that compute its outcome. It then removes and reorders steps, and lets servers change places. A step is
/// enabled only under conditions in which the original shows it. Snapshots and membership changes are not re-executed.
final class ShorterBehavior: ReductionProblem {
  typealias Element = SpecRerun.Move

  /// The shortest run so far whose check names the wrong step.
  private(set) var best: Counterexample?
  private(set) var calls = 0
  private(set) var isOneMinimal = false
  /// Whether the search was ended before it had finished.
  private(set) var isStopped = false
  private let original: Counterexample
  private let target: ViolationTarget
  private let symbols: TraceSymbols
  private let rerun: SpecRerun
  private let wrongStep: SpecStep
  private let keptRules: KeptRules
  private var mayContinue: () -> Bool = { true }
  /// A longer run is not worth a check.
  private var lengthMaximum = Int.max

  /// Nil if the wrong step cannot be executed again.
  init?(_ original: Counterexample, target: ViolationTarget, _ symbols: TraceSymbols, mayContinue: () -> Bool)
  {
    let behavior = original.behavior
    guard behavior.origin != .excerpt, behavior.droppedStates == 0,
      let rerun = SpecRerun(behavior.states, dialect: original.dialect, mayContinue: mayContinue),
      let wrong = rerun.schedule.first(where: { $0.id == original.wrongState })
    else { return nil }
    self.original = original
    self.target = target
    self.symbols = symbols
    self.rerun = rerun
    wrongStep = wrong.precedent.printed
    keptRules = KeptRules(original.report)
  }

  func run(progress: @escaping (MinimizationProgress) -> Bool) {
    var latest = MinimizationProgress(pass: "steps", size: rerun.schedule.count, oracleCalls: 0)
    mayContinue = { progress(latest.waiting) }
    func report(_ now: MinimizationProgress) -> Bool {
      latest = now
      return progress(now)
    }
    guard var reduction = Reduction(self, start: rerun.schedule, progress: report) else { return }
    reduction.pass = "steps"
    ChunkReduction.reduce(&reduction)
    repeat {
      OneByOne.reduce(&reduction)
    } while OneByOne.removePair(&reduction) || splice(&reduction) || merge(&reduction)
    calls = reduction.callCount
    isStopped = reduction.isStopped
    isOneMinimal = !reduction.isStopped && best?.behavior.states.count == reduction.current.count + 1
  }

  func attempt(_ candidate: [Element]) -> [Element]? {
    guard let run = rerun.run(candidate, mayContinue: mayContinue),
      let place = run.steps.firstIndex(where: wrongStep.repeats), place < lengthMaximum
    else {
      return nil
    }
    let states = run.states(from: original.behavior.states[0], in: original.group, symbols)
    guard let whole = original.replacing(states: states, origin: .rerun, symbols),
      let result = shortestPrefix(of: whole, from: place + 2), keptRules.areKept(in: result.report)
    else { return nil }
    let end = result.behavior.states.count
    let named = result.wrongState
    if named >= 2, wrongStep.repeats(run.steps[named - 2]),
      result.fault.finding.name == original.fault.finding.name
    {
      if end < best?.behavior.states.count ?? .max { best = result }
    } else if end < best?.behavior.states.count ?? 0 {
      // Only a long run may still have another fault in front.
      return nil
    }
    return Array(run.moves.prefix(end - 1))
  }

  /// Some faults are proven only by a later step, as a miscounted vote is by the election.
  private func shortestPrefix(of whole: Counterexample, from wrong: Int) -> Counterexample? {
    guard let first = whole.end(of: target, from: wrong) else { return nil }
    let states = whole.behavior.states
    let ends = ViolationTarget.all(of: whole.report).compactMap { whole.end(of: $0, from: first) }
    for end in Set(ends).sorted() where end < states.count {
      guard mayContinue() else { return nil }
      let prefix = original.replacing(states: Array(states.prefix(end)), origin: .rerun, symbols)
      if prefix?.end(of: target, from: wrong) != nil { return prefix }
    }
    return whole
  }

  /// Cuts out a stretch of steps, and lets servers change places in the rest.
  ///
  /// Removal alone cannot skip an election, because the later steps need its winner.
  private func splice(_ reduction: inout Reduction<ShorterBehavior>) -> Bool {
    let moves = reduction.current
    let exchanges = pairs.filter { $0 < $1 }.map { [$0: $1, $1: $0] }
    let exchanged = exchanges.map { names in moves.map { $0.renamed(names) } }
    let rotated = exchanges.dropFirst().map { names in exchanged[0].map { $0.renamed(names) } }
    for length in moves.indices.reversed() {
      for begin in 1..<moves.count - length where !reduction.isStopped {
        for rest in [moves] + exchanged + rotated
        where shortens(Array(moves[..<begin] + rest[(begin + length)...]), &reduction) {
          return true
        }
      }
    }
    return false
  }

  /// Takes one step earlier, also with one server's steps given to another.
  private func merge(_ reduction: inout Reduction<ShorterBehavior>) -> Bool {
    for names in pairs.map({ [$0: $1] }) + [[:]] {
      let moves = reduction.current.map { $0.renamed(names) }
      for place in moves.indices where !reduction.isStopped {
        // Passing a step of another server changes nothing.
        for earlier in 0...place where moves[earlier].server == moves[place].server {
          var candidate = moves
          candidate.insert(candidate.remove(at: place), at: earlier)
          if earlier < place || place == 0, shortens(candidate, &reduction) { return true }
        }
      }
    }
    return false
  }

  private var pairs: [(ServerID, ServerID)] {
    rerun.servers.flatMap { a in rerun.servers.filter { $0 != a }.map { (a, $0) } }
  }

  private func shortens(_ candidate: [Element], _ reduction: inout Reduction<ShorterBehavior>) -> Bool {
    lengthMaximum = reduction.current.count - 1
    defer { lengthMaximum = .max }
    guard let shorter = reduction.attempt(candidate), shorter.count <= lengthMaximum else { return false }
    reduction.replace(with: shorter)
    return true
  }
}
