/// The steps that a server has taken without the one that is due.
struct Wait {
  enum Kind {
    /// The latest term has no leader, and the server is in it.
    case elect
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
    var value: ServerProgress.Values {
      switch self {
      case .elect: .office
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
  let since: SeenLine
  private(set) var steps: Streak?
  /// The same, up to the last one that shows the value.
  private(set) var shownSteps: Streak?
  /// How many of those lines have a state, and so are whole steps.
  private(set) var stateCount = 0
  /// The steps between those that changed nothing and have no line.
  private(set) var skippedSteps = 0
  /// Whether the server has asked for votes or pre-votes, or may have.
  var mayHaveCampaigned = false
  /// The server's replies that have reached the leader.
  var replies = 0
  /// Of a wait to apply, the lines that state it.
  @OutOfLine var pause: ServerProgress.ApplyPause?
  /// The latest different values of the leader's nextIndex.
  private var probes: [LogIndex] = []

  init(_ kind: Kind, at index: LogIndex, since: SeenLine) {
    self.kind = kind
    self.index = index
    self.since = since
  }

  mutating func addStep(
    _ line: SeenLine, showing values: ServerProgress.Values, isState: Bool, after skipped: Int
  ) {
    // The steps before the first line may precede the wait.
    if steps != nil { skippedSteps += skipped }
    steps.addOrBegin(line)
    guard values.contains(kind.value) else { return }
    shownSteps = steps
    if isState { stateCount += 1 }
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
  func renewed(at line: SeenLine) -> Wait {
    var wait = Wait(kind, at: index, since: line)
    wait.probes = probes
    return wait
  }
}
