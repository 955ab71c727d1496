// RaftExploration takes a model and hands on runs of it. Start with `Explorer`, which visits every state and
// returns an `Exploration`. `Hunt` searches by random walks, and `Simulator` takes one long walk with faults.
// `BehaviorTrace` turns a run into events for the checker, and `Reduction` shortens a failing sequence.

public import RaftModel

/// Visits every state of a model within its bounds, nearest first, and judges every step.
///
/// The search is breadth-first, so it finds a shortest counterexample. The result is the same in every run and for every
/// number of threads.
///
/// `explore` checks every step, including those that lead to a known state. It evaluates only the invariants whose
/// `concerns` include an aspect of the step, and a property's count in the report is the number of such steps. It also
/// reuses the encoding of unchanged servers, and in unmutated Raft it attempts no step that must exceed the bounds.
/// FastPathTests verifies, for every invariant and mutant, that these shortcuts change no result.
public struct Explorer<System: TransitionSystem>: Sendable {
  public var system: System
  /// The number of threads that expand states.
  public var workerCount = 1
  /// The maximum number of steps from the initial state, or nil for no limit.
  public var depthMaximum: Int?
  /// The maximum number of distinct states.
  ///
  /// The exploration ends after the batch that reaches it.
  public var distinctMaximum: Int?
  /// Whether to continue until every property is broken or every state is found.
  public var findsAllBreaks = false
  /// The number of states expanded between two calls of `progress` and checks of `distinctMaximum`.
  package var batchSize = 8192

  public init(_ system: System) { self.system = system }

  /// Runs the search.
  ///
  /// Symmetry reduction is unsound for rules that treat servers differently, by name or through `extra`. If a
  /// counterexample cannot be reconstructed, the search is repeated without the reduction. Otherwise the counterexample is
  /// a run of the model, but it may not be the shortest. Set `RaftModel.usesSymmetry` to false for such rules.
  ///
  /// - Parameter progress: called after each batch; returns whether to continue.
  public func run(progress: (ExplorationProgress) -> Bool = { _ in true }) -> Exploration<System> {
    if let result = runIfRepeatable(progress: progress) { return result }
    if let plain = system.withoutSymmetry {
      var explorer = self
      explorer.system = plain
      if let result = explorer.runIfRepeatable(progress: progress) { return result }
    }
    fatalError("a step found once is not found again: the model is not deterministic")
  }

  /// Explores, and returns nil if the path to a violation cannot be reconstructed.
  package func runIfRepeatable(
    progress: (ExplorationProgress) -> Bool = { _ in true }
  ) -> Exploration<System>? {
    var run = ExplorationRun(self)
    run.explore(progress)
    return run.result()
  }
}

/// The state of an exploration.
private struct ExplorationRun<System: TransitionSystem> {
  private static var chunkSize: Int { 256 }

  private let explorer: Explorer<System>
  private var tree: SearchTree
  private var generatedCount = 0
  private var depth = 0
  private var isExhaustive = true
  /// For each property, the number of steps that tested it.
  private var decidedCounts: [Int]
  /// For each property, the first step that violated it.
  private var breaks: [ChunkExpansion.Break?]
  /// The indices of the properties that no step has violated.
  private var unbroken: [Int]
  /// A bit for each condition of `system.sometimes` that no state has met yet.
  private var conditionsToMeet: UInt64

  private var system: System { explorer.system }

  init(_ explorer: Explorer<System>) {
    self.explorer = explorer
    tree = SearchTree(root: explorer.system.fingerprint(of: explorer.system.initialState))
    let properties = explorer.system.properties
    decidedCounts = Array(repeating: 0, count: properties.count)
    breaks = Array(repeating: nil, count: properties.count)
    unbroken = Array(properties.indices)
    conditionsToMeet = (1 << UInt64(explorer.system.sometimes.count)) - 1
  }

  /// Whether a property is violated or, with `findsAllBreaks`, all of them are.
  private var isFinished: Bool {
    !unbroken.isEmpty && unbroken.count < breaks.count && !explorer.findsAllBreaks
      || unbroken.isEmpty && !breaks.isEmpty
  }

  mutating func explore(_ progress: (ExplorationProgress) -> Bool) {
    var frontier = Frontier(firstNumber: 0)
    var room = StateBytes()
    var scratch = EncodingScratch()
    system.encode(system.initialState, into: &room, &scratch)
    room.withBytes { frontier.append($0) }

    while frontier.count > 0 {
      if let depthMaximum = explorer.depthMaximum, depth >= depthMaximum {
        isExhaustive = false
        return
      }
      var next = Frontier(firstNumber: tree.count)
      for begin in stride(from: 0, to: frontier.count, by: explorer.batchSize) {
        let end = min(begin + explorer.batchSize, frontier.count)
        expand(begin..<end, of: frontier, into: &next)
        let shouldContinue = progress(
          ExplorationProgress(
            generatedCount: generatedCount, distinctCount: tree.count,
            queueCount: frontier.count - end + next.count, depth: depth + 1))
        let isFull = explorer.distinctMaximum.map { tree.count >= $0 } ?? false
        if isFinished || isFull || !shouldContinue {
          isExhaustive = false
          if next.count > 0 { depth += 1 }
          return
        }
      }
      if next.count > 0 { depth += 1 }
      frontier = next
    }
  }

  private mutating func expand(_ states: Range<Int>, of frontier: Frontier, into next: inout Frontier) {
    let chunks = stride(from: states.lowerBound, to: states.upperBound, by: Self.chunkSize).map {
      $0..<min($0 + Self.chunkSize, states.upperBound)
    }
    // A single thread merges each chunk at once, while it is still in the cache.
    let groupSize = explorer.workerCount > 1 ? chunks.count : 1
    for first in stride(from: 0, to: chunks.count, by: groupSize) {
      for expansion in expand(Array(chunks[first..<first + groupSize]), of: frontier) {
        merge(expansion, into: &next)
      }
    }
    unbroken.removeAll { breaks[$0] != nil }
  }

  /// Expands chunks, in parallel if there are several workers.
  private func expand(_ chunks: [Range<Int>], of frontier: Frontier) -> [ChunkExpansion] {
    let system = system
    let unbroken = unbroken
    let conditions = conditionsToMeet
    let expansion: @Sendable (Int) -> ChunkExpansion = {
      ChunkExpansion(of: chunks[$0], frontier, in: system, unbroken: unbroken, conditionsToMeet: conditions)
    }
    let workerCount = min(explorer.workerCount, chunks.count)
    guard workerCount > 1 else { return chunks.indices.map(expansion) }
    return Array(count: chunks.count, workerCount: workerCount, element: expansion)
  }

  private mutating func merge(_ expansion: ChunkExpansion, into next: inout Frontier) {
    generatedCount += expansion.successors.count
    for property in unbroken { decidedCounts[property] += expansion.tally.decidedCounts[property] }
    for found in expansion.breaks where breaks[found.property] == nil { breaks[found.property] = found }
    // Adding the new states returns the conditions that they meet.
    conditionsToMeet &= ~tree.add(expansion, to: &next)
  }

  // MARK: Result

  /// The result, or nil if the path to a violation cannot be reconstructed.
  func result() -> Exploration<System>? {
    let properties = system.properties
    let counterexamples = breaks.map { $0.flatMap { path(to: $0) } }
    guard zip(breaks, counterexamples).allSatisfy({ ($0 == nil) == ($1 == nil) }) else { return nil }
    return Exploration(
      distinctCount: tree.count, generatedCount: generatedCount, depth: depth, isExhaustive: isExhaustive,
      properties: properties.indices.map { i in
        Exploration.Property(
          summary: properties[i], decidedCount: decidedCounts[i], counterexample: counterexamples[i])
      },
      sometimes: system.sometimes.enumerated().map { ($1, conditionsToMeet & (1 << UInt64($0)) == 0) })
  }

  /// The run that leads to a step that breaks a property.
  ///
  /// The states on the path are not stored, so the run is repeated from the initial state.
  ///
  /// - Returns: nil if the run cannot be repeated.
  private func path(to found: ChunkExpansion.Break) -> Path<System>? {
    var path = Path<System>(initialState: system.initialState, steps: [])
    guard let fingerprints = fingerprints(along: tree.ordinals(to: found.parent)) else { return nil }
    for fingerprint in fingerprints {
      guard append(to: &path, where: { system.fingerprint(of: $1) == fingerprint }) else { return nil }
    }
    let before = path.lastState
    let isFound = append(to: &path) {
      system.violation(of: found.property, before: before, $0, after: $1) != nil
    }
    return isFound ? path : nil
  }

  /// The fingerprints of the states along a path.
  ///
  /// Each ordinal selects a step from the canonical form of the previous state.
  private func fingerprints(along ordinals: [UInt16]) -> [UInt64]? {
    var state = canonical(system.initialState)
    var fingerprints: [UInt64] = []
    for ordinal in ordinals {
      var number: UInt16 = 0
      var found: System.State? = nil
      system.forEachSuccessor(of: state) { _, next in
        if number == ordinal { found = next }
        number += 1
      }
      guard let found else { return nil }
      fingerprints.append(system.fingerprint(of: found))
      state = canonical(found)
    }
    return fingerprints
  }

  /// Appends the first step that satisfies a condition, and returns whether there is one.
  private func append(
    to path: inout Path<System>, where isWanted: (System.Action, System.State) -> Bool
  ) -> Bool {
    var step: (System.Action, System.State)?
    system.forEachSuccessor(of: path.lastState) { action, next in
      if step == nil, isWanted(action, next) { step = (action, next) }
    }
    guard let step else { return false }
    path.steps.append((step.0, step.1))
    return true
  }

  private func canonical(_ state: System.State) -> System.State {
    var scratch = EncodingScratch()
    return system.encoding(of: state, &scratch).withUnsafeBufferPointer {
      var reader = StateReader($0)
      return system.decode(&reader)
    }
  }
}
