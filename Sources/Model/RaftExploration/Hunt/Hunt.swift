public import RaftModel
import TraceEvents

/// A random-walk search for violations that are too deep, or in models too large, for breadth-first search.
///
/// It takes many short walks, each with its own action weights and temporary partitions, which most consensus
/// bugs need. Most walks start from a state in which an earlier walk took a rare step. The first violating
/// run is then reduced. A hunt that finds nothing proves nothing. The result depends on the seed but not on
/// the number of threads.
public struct Hunt: Sendable {
  public var model: RaftModel
  public var seed: UInt64 = 1
  /// The maximum number of walks.
  public var walkMaximum = 20_000
  /// The length of a walk from the initial state; a continued walk may exceed it by half.
  public var stepMaximum = 80
  /// The maximum number of states to visit in search of a shorter counterexample; 0 disables that search.
  public var shorteningStateMaximum = 200_000
  /// How many threads walk.
  public var workerCount = 1

  /// - Parameter model: its bounds are ignored; only the capacities of logs and of the network limit a walk.
  public init(_ model: RaftModel) { self.model = model }

  /// A run that breaks an invariant with its last step.
  public struct Find: Sendable {
    public var invariant: PropertySummary
    /// Why the last step breaks it.
    public var reason: String
    /// The reduced run.
    package var behavior: Behavior
    /// The length of the run before it was reduced.
    public var originalStepCount: Int
  }

  public struct Result: Sendable {
    public var find: Find?
    public var walkCount: Int
    public var stepCount: Int
  }

  /// Takes walks until one violates an invariant, `walkMaximum` is reached, or `progress` returns false.
  ///
  /// - Parameter progress: called after every batch with the number of walks so far; returns whether to go on.
  public func run(progress: (Int) -> Bool = { _ in true }) -> Result {
    var walks = 0
    var steps = 0
    var atlas = HuntAtlas()
    while walks < walkMaximum {
      let batch = min(max(walks, 16), Self.batchMaximum, walkMaximum - walks)
      let results = walk(from: walks, count: batch, atlas)
      for (k, result) in results.enumerated() {
        steps += result.stepCount
        guard let broken = result.brokenActions else { continue }
        return Result(find: reduce(broken), walkCount: walks + k + 1, stepCount: steps)
      }
      for result in results { atlas.record(result) }
      walks += batch
      if !progress(walks) { break }
    }
    return Result(find: nil, walkCount: walks, stepCount: steps)
  }

  /// The maximum number of walks between updates of the atlas.
  ///
  /// The first batches are smaller, because most bugs are shallow.
  private static let batchMaximum = 256

  private func walk(from first: Int, count: Int, _ atlas: HuntAtlas) -> [HuntWalk.Outcome] {
    Array(count: count, workerCount: workerCount) { k in
      let walkSeed = seed &+ UInt64(first + k) &* 0x9e37_79b9_7f4a_7c15
      var walk = HuntWalk(model, seed: walkSeed, atlas: atlas, continues: k % 4 > 0)
      return walk.run(stepMaximum)
    }
  }

  private func reduce(_ actions: [Action]) -> Find {
    let reduction = BehaviorReduction(model)
    guard let kept = reduction.reduce(actions), let broken = reduction.replay(kept) else {
      preconditionFailure("a broken run is not broken when it is repeated: the model is not deterministic")
    }
    let shorter = shorten(broken) ?? broken
    return Find(
      invariant: shorter.invariant, reason: shorter.reason, behavior: shorter.behavior,
      originalStepCount: actions.count)
  }

  /// A shorter counterexample, found breadth first within the bounds of the known one; nil if none is found.
  private func shorten(_ broken: BehaviorReduction.Broken) -> BehaviorReduction.Broken? {
    guard shorteningStateMaximum > 0, broken.actions.count > 1 else { return nil }
    var explorer = Explorer(model)
    explorer.system.bounds = Bounds(around: broken.behavior)
    explorer.depthMaximum = broken.actions.count - 1
    explorer.distinctMaximum = shorteningStateMaximum
    explorer.workerCount = workerCount
    guard let path = explorer.run().broken.first?.counterexample else { return nil }
    return BehaviorReduction(model).replay(path.steps.map(\.action))
  }
}

extension Bounds {
  /// The narrowest bounds that a run stays within.
  package init(around behavior: Behavior) {
    self.init(termMaximum: 0, logLengthMaximum: 0, messageMaximum: 0, restartMaximum: 0, readMaximum: 0)
    for step in behavior.steps {
      let state = step.after
      messageMaximum = max(messageMaximum, state.network.count)
      restartMaximum = max(restartMaximum, Int(state.history.restartCount))
      readMaximum = max(readMaximum, Int(state.history.readCount))
      for i in state.allServers {
        termMaximum = max(termMaximum, Int(state[i].currentTerm.rawValue))
        logLengthMaximum = max(logLengthMaximum, Int(state[i].log.lastIndex.rawValue))
      }
      if case .receive(_, again: true) = step.action { duplicatesMessages = true }
      if case .sendHeartbeat = step.action { sendsHeartbeats = true }
    }
  }
}
