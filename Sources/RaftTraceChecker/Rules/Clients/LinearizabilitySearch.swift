/// Searches for an order of the operations on one register in which each takes effect between its call and its return.
///
/// Wing, Gong: Testing and Verifying Concurrent Objects (1993) · Lowe: Testing for Linearizability (2017).
///
/// This is Wing and Gong's depth-first search with Lowe's memoization: a configuration, which is the set of ordered operations
/// and the register's value, is explored once. These reductions lose no order that matters:
///
/// - A read that fits the current value is ordered at once.
/// - Of the open operations with the same effect, only the one that returns first is tried.
/// - An indefinite operation is tried only if some operation could observe its result.
/// - A configuration is abandoned if no remaining operation can produce the value that a later read finds.
struct LinearizabilitySearch {
  private typealias State = RegisterModel.State

  private enum Choice {
    case initial(State)
    case definite(Int)
    case indefinite(group: Int)
  }

  /// A configuration on the current path, with the choices that were not tried yet.
  private struct Frame {
    /// The choice that led to this configuration.
    var choice: Choice
    var state: State
    /// The last is tried first.
    var choices: [Choice]
    var hasTriedIndefinite = false
  }

  private struct Configuration: Hashable {
    var ordered: UInt128
    var state: State
  }

  /// The number of calls and returns that are examined for a read that cannot be explained any more.
  private static let lookaheadMaximum = 256

  private let model: RegisterModel
  private var pending: PendingOperations
  private var indefinite: IndefiniteOperations
  /// For each explored configuration, the sets of indefinite operations with which it was reached.
  private var explored: [Configuration: [[Int]]] = [:]
  /// The latest moment before which all operations were ordered.
  private var progress = 0
  private var steps = 0
  /// For each state, the step at which the lookahead last met an operation that writes it.
  private var offers: [Int]

  init(_ model: RegisterModel, repeatsIndefinite: Bool) {
    self.model = model
    pending = PendingOperations(model.definite)
    indefinite = IndefiniteOperations(model.indefinite, repeats: repeatsIndefinite)
    offers = Array(repeating: -1, count: model.stateCount)
  }

  /// Runs the search and subtracts its steps from the budget.
  mutating func run(budget: inout Int) -> Register.Verdict {
    defer { budget -= steps }
    let starts = model.initialStates.reversed().map { Choice.initial($0) }
    var path = [
      Frame(choice: starts[0], state: RegisterModel.unobserved, choices: starts, hasTriedIndefinite: true)
    ]
    while !pending.isEmpty {
      guard let top = path.indices.last else { return .violated(after: progress) }
      guard steps < budget else { return .gaveUp(after: progress) }
      if let choice = path[top].choices.popLast() {
        if let frame = enter(choice, from: path[top].state) { path.append(frame) }
      } else if !path[top].hasTriedIndefinite {
        path[top].hasTriedIndefinite = true
        path[top].choices = indefiniteChoices(in: path[top].state)
      } else {
        undo(path.removeLast().choice)
      }
    }
    return .linearizable
  }

  /// Makes a choice and returns the configuration that it leads to; nil, with the choice undone, if that needs no exploring.
  private mutating func enter(_ choice: Choice, from previous: State) -> Frame? {
    steps += 1
    guard let state = make(choice, in: previous) else { return nil }
    guard isNew(state) else {
      undo(choice)
      return nil
    }
    let (open, deadline) = openOperations
    progress = max(progress, deadline)
    if let read = open.first(where: { model.definite[$0].effect == .read(state) }) {
      return Frame(choice: choice, state: state, choices: [.definite(read)], hasTriedIndefinite: true)
    }
    if open.count + indefinite.groups.count > 1, isDeadEnd(state) {
      undo(choice)
      return nil
    }
    var effects: Set<RegisterModel.Effect> = []
    let distinct = open.sorted { model.definite[$0].returned < model.definite[$1].returned }.filter {
      let effect = model.definite[$0].effect
      return effect.found.mayEqual(state) && effects.insert(effect).inserted
    }
    return Frame(choice: choice, state: state, choices: distinct.reversed().map { .definite($0) })
  }

  private mutating func make(_ choice: Choice, in previous: State) -> State? {
    switch choice {
    case .initial(let state): return state
    case .definite(let operation):
      guard let state = model.state(after: model.definite[operation].effect, in: previous) else { return nil }
      pending.remove(operation)
      return state
    case .indefinite(let group):
      guard let state = model.state(after: indefinite.groups[group].effect, in: previous) else { return nil }
      indefinite.use(group)
      return state
    }
  }

  private mutating func undo(_ choice: Choice) {
    switch choice {
    case .initial: break
    case .definite(let operation): pending.restore(operation)
    case .indefinite(let group): indefinite.restore(group)
    }
  }

  /// Records the current configuration; false if it was explored before with no more indefinite operations used.
  private mutating func isNew(_ state: State) -> Bool {
    let configuration = Configuration(ordered: pending.fingerprint, state: state)
    guard let earlier = explored[configuration] else {
      explored[configuration] = indefinite.used.isEmpty ? Self.withoutIndefinite : [indefinite.used]
      return true
    }
    // The comparisons below count against the budget too.
    steps += earlier.count / 16
    if earlier.contains(where: indefinite.hasUsed(allOf:)) { return false }
    explored[configuration] = earlier + [indefinite.used]
    return true
  }

  /// Shared by most configurations, which then need no allocation.
  private static let withoutIndefinite: [[Int]] = [[]]

  /// The definite operations that can take effect next, and the moment at which the first of them returns.
  private var openOperations: (operations: [Int], deadline: Int) {
    var operations: [Int] = []
    var entry = pending.first
    // Even entries are calls, and odd ones are returns.
    while entry != pending.end, entry & 1 == 0 {
      operations.append(entry / 2)
      entry = pending.entry(after: entry)
    }
    return (operations, entry == pending.end ? progress : model.definite[entry / 2].returned)
  }

  private func indefiniteChoices(in state: State) -> [Choice] {
    guard !indefinite.groups.isEmpty else { return [] }
    let (open, deadline) = openOperations
    let wanted = open.compactMap { model.definite[$0].effect.found }
    guard model.hasAppends || !wanted.isEmpty else { return [] }
    return indefinite.groups.indices.reversed().compactMap { number in
      let group = indefinite.groups[number]
      guard group.nextCall < deadline, let result = model.state(after: group.effect, in: state),
        result != state,
        result != RegisterModel.unobserved,
        model.hasAppends || wanted.contains(result) || indefinite.expects(result)
      else { return nil }
      return .indefinite(group: number)
    }
  }

  /// Whether one of the next operations finds a value that neither the current state nor a remaining write can produce.
  private mutating func isDeadEnd(_ state: State) -> Bool {
    var entry = pending.first
    for _ in 0..<Self.lookaheadMaximum {
      guard entry != pending.end else { break }
      let operation = model.definite[entry / 2]
      if entry & 1 == 0 {
        if let written = operation.effect.written { offers[written] = steps }
      } else if let found = operation.effect.found, !model.leads(state, to: found),
        !model.writtenBases[found].contains(where: {
          offers[$0] == steps || indefinite.canWrite($0, before: operation.returned)
        })
      {
        return true
      }
      entry = pending.entry(after: entry)
    }
    return false
  }
}
