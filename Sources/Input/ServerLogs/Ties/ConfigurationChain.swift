import TraceEvents

/// Orders the configurations that one group logs in one instant, so that each changes one server (dissertation §4.1).
///
/// A server that replays its log writes them all at once, and an export may list them in any order:
///
///     1 switched to configuration voters=(1 2 3)
///     1 switched to configuration voters=(1)
///     1 switched to configuration voters=(1 2 3 4)
///
/// Tested by `TiedExportTests`.
struct ConfigurationChain {
  /// The most configurations of one instant that are chained, which takes quadratic time.
  private static let lengthMaximum = 256

  private let listed: [LineStep]
  /// The configuration before the instant; nil if it is unknown, or a start has made it void.
  private let before: MemberLists?

  /// - Parameter steps: the lines of one group, at least one.
  init(_ steps: [LineStep], after past: SourcePast) {
    listed = steps.filter { $0.kind == .configuration }
    let hasStart = steps.contains { $0.kind == .start }
    before = hasStart ? nil : past.members[steps[0].group]
  }

  /// Whether the configurations change by several servers at once, although another order has no such change.
  var isListedOutOfOrder: Bool {
    guard listed.count > 1, jumps(listed) else { return false }
    return !jumps(ordered)
  }

  /// The configurations, each followed by one that differs in one server if there is one.
  var ordered: [LineStep] {
    guard listed.count <= Self.lengthMaximum else { return listed }
    var left = listed
    var chain: [LineStep] = []
    var latest = before ?? MemberLists()
    func cost(_ step: LineStep) -> (Int, Int) {
      let distance = latest.distance(to: step.members)
      // A repetition may also be a return from another configuration, so it waits for the single changes.
      return (distance == 1 ? -1 : distance, -step.members.count)
    }
    while let next = left.indices.min(by: { cost(left[$0]) < cost(left[$1]) }) {
      latest = left[next].members
      chain.append(left.remove(at: next))
    }
    return chain
  }

  private func jumps(_ chain: [LineStep]) -> Bool {
    let all = before.asList + chain.map(\.members)
    return zip(all, all.dropFirst()).contains { $0.distance(to: $1) > 1 }
  }
}

extension MemberLists {
  /// The number of servers that are voters or learners in only one of two configurations.
  fileprivate func distance(to other: MemberLists) -> Int {
    let changedVoters = Set(voters).symmetricDifference(other.voters)
    let changedLearners = Set(learners).symmetricDifference(other.learners)
    return changedVoters.union(changedLearners).count
  }
}
