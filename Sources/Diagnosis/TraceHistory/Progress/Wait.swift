import TraceEvents

/// The steps that a server has taken without the one that is due.
struct Wait {
  enum Kind {
    /// A follower in the leader's term lacks an entry of the leader.
    case copy
    /// The same, summed over all leaderships since its log last changed.
    case copyFromAnyLeader
    /// A quorum has an entry of the leader's term; both the leader and those followers wait.
    case commit
    /// The leader has committed an entry that the follower has.
    case learn
    /// The server's commit index exceeds its applied index.
    case apply

    /// The value that the step would change.
    var value: Standing.Values {
      switch self {
      case .copy, .copyFromAnyLeader: .log
      case .commit, .learn: .commit
      case .apply: .applied
      }
    }
  }

  private static let probeMaximum = 8

  let kind: Kind
  /// Where that value stands.
  let index: LogIndex
  /// The line of any server from which the step is due.
  let since: Stamp
  /// The server's own latest line at that moment.
  let ownLine: SourcePosition?
  private(set) var steps: Repetition?
  /// The same, up to the last one that shows the value.
  private(set) var shownSteps: Repetition?
  /// The steps between those that changed nothing and have no line.
  private(set) var skippedSteps = 0
  /// The server's replies that have reached the leader.
  var replies = 0
  /// The latest different values of the leader's nextIndex.
  private var probes: [LogIndex] = []

  init(_ kind: Kind, at index: LogIndex, since: Stamp, ownLine: SourcePosition?) {
    self.kind = kind
    self.index = index
    self.since = since
    self.ownLine = ownLine
  }

  mutating func addStep(_ stamp: Stamp, showing values: Standing.Values, after skipped: Int) {
    // The steps before the first line may precede the wait.
    if steps != nil { skippedSteps += skipped }
    steps.addOrBegin(stamp)
    if values.contains(kind.value) { shownSteps = steps }
  }

  /// Takes in the leader's nextIndex, and returns whether the leader is still going back to find a matching entry.
  mutating func backsOff(to nextIndex: LogIndex) -> Bool {
    guard !probes.contains(nextIndex) else { return false }
    let isLower = probes.contains { nextIndex < $0 }
    if probes.count == Self.probeMaximum { probes.removeFirst() }
    probes.append(nextIndex)
    return isLower
  }

  /// The same wait, restarted at a line.
  func renewed(at stamp: Stamp, ownLine: SourcePosition?) -> Wait {
    var wait = Wait(kind, at: index, since: stamp, ownLine: ownLine)
    wait.probes = probes
    return wait
  }
}
