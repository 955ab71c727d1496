/// Ranks the steps that lead to a behavior's last one by the leaves that they write, without any knowledge of Raft.
///
/// The states do not show what an action or an invariant reads, so this is a guess, and no verdict uses it. From a step it goes
/// back to the last writers of the same leaves, of its servers' other leaves and of the shared variables, and to the step that
/// added an element which it removes. An invariant often compares servers, so the last step also leads to the same leaf of
/// the others. A server's recent steps count most, and so do variables that seldom change.
package struct ValueSlice {
  /// What a step writes, and for whom.
  private struct Step {
    var writes: [Write] = []
    var actors: Set<String> = []
    var removed: Set<String> = []
  }

  private struct Write {
    /// The path, and for an element of a shared collection also the servers that it names.
    var leaf: String
    /// The path without its indices.
    var shape: String
    var names: Set<String>
    var isShared: Bool
    var isCounter: Bool
    var added: String?
    var weight: Double
  }

  /// The numbers of the states, the most relevant first; the last state leads.
  package private(set) var ranked: [Int] = []
  private var steps: [Step] = []

  /// The search looks at this many steps before the last one.
  private static let stepMaximum = 2000

  package init(_ behavior: CheckedBehavior, count: Int) {
    let states = Array(behavior.states.dropFirst().suffix(Self.stepMaximum))
    let rates = ChangeRates(behavior)
    let servers = Set(states.flatMap { $0.differences.compactMap(\.owner) })
    let invariant = behavior.failure?.name ?? ""
    steps = states.map { Self.step($0, servers, rates, invariant) }
    var scores = steps.indices.last.map { [$0: 1.0] } ?? [:]
    var chosen: Set<Int> = []
    while chosen.count < count,
      let (place, score) = scores.max(by: { ($0.value, $0.key) < ($1.value, $1.key) })
    {
      scores[place] = nil
      chosen.insert(place)
      ranked.append(states[place].number)
      for (source, weight) in sources(of: place) where !chosen.contains(source) {
        scores[source] = max(scores[source] ?? 0, score * weight)
      }
    }
  }

  private static func step(
    _ state: BehaviorState, _ servers: Set<String>, _ rates: ChangeRates, _ invariant: String
  ) -> Step {
    func names(in text: String) -> Set<String> {
      servers.intersection(
        text.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "#" }.map(String.init))
    }
    var step = Step()
    for difference in rates.telling(state.differences) {
      let named = difference.owner.map { [$0] } ?? names(in: difference.added ?? "")
      let stem = String(difference.variable.lowercased().filter(\.isLetter).prefix(5))
      let isInInvariant = stem.count > 3 && invariant.mentions(stem)
      if let removed = difference.removed { step.removed.insert(removed) }
      // Taking a message from the network leaves nothing that a later step could read.
      if difference.owner == nil, difference.removed != nil { continue }
      step.writes.append(
        Write(
          leaf: difference.path.joined() + (difference.owner == nil ? named.sorted().joined() : ""),
          shape: difference.path.filter { !$0.hasPrefix("[") }.joined(), names: named,
          isShared: difference.owner == nil,
          isCounter: named.isEmpty && rates.counters.contains(difference.variable), added: difference.added,
          weight: isInInvariant ? 1 : 1 - 0.3 * rates[difference.variable]))
    }
    let owners = Set(step.writes.filter { !$0.isShared }.flatMap(\.names))
    let arguments = servers.intersection(state.action?.arguments ?? [])
    step.actors =
      [owners.intersection(arguments), owners, arguments].first { !$0.isEmpty }
      ?? Set(step.writes.flatMap(\.names))
    return step
  }

  /// The earlier steps on which a step may depend, each with a weight of at most 1.
  private func sources(of place: Int) -> [(place: Int, weight: Double)] {
    let step = steps[place]
    let isLast = place == steps.count - 1
    let shapes = Set(step.writes.map(\.shape))
    var overwritten = Set<String>()
    var removed = step.removed
    var recency = 1.0
    return (0..<place).reversed().compactMap { earlier in
      var best = 0.0
      var isOwn = false
      for write in steps[earlier].writes {
        if let added = write.added, removed.remove(added) != nil { best = max(best, 0.95) }
        guard !overwritten.contains(write.leaf) else { continue }
        let namesActor = !write.names.isDisjoint(with: step.actors)
        let closeness =
          if write.isShared {
            write.isCounter ? 0.3 : namesActor || write.names.isEmpty ? 0.7 : 0.4
          } else if namesActor {
            0.9 * recency
          } else if isLast {
            shapes.contains(write.shape) ? 0.95 : 0.5
          } else {
            0.3
          }
        isOwn = isOwn || namesActor && !write.isShared
        best = max(best, closeness * write.weight)
      }
      if isOwn { recency *= 0.85 }
      overwritten.formUnion(steps[earlier].writes.map(\.leaf))
      return best > 0 ? (earlier, best) : nil
    }
  }
}
