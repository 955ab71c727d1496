@available(*, deprecated, message: "Use WarningKind, which also has the warnings that were added later.")
public typealias WarningName = EarlyWarningName

/// The names of the warnings of the first releases, most serious first.
public enum EarlyWarningName: String, CaseIterable, Comparable, Sendable {
  case testFailed = "TestFailed"

  case suspectedTwoLeaders = "SuspectedTwoLeaders"
  case suspectedSecondVote = "SuspectedSecondVote"
  case suspectedDivergence = "SuspectedDivergence"
  case suspectedLostWrites = "SuspectedLostWrites"
  case panic = "Panic"

  case forcedNewCluster = "ForcedNewCluster"
  case forcedMembership = "ForcedMembership"
  case restoredFromBackup = "RestoredFromBackup"
  case stateLost = "StateLost"
  case clusterMismatch = "ClusterMismatch"

  case notAMember = "NotAMember"
  case emptyVoterSet = "EmptyVoterSet"
  case wrongAddress = "WrongAddress"
  case electableServerIdle = "ElectableServerIdle"
  case timeoutsNotRandomized = "TimeoutsNotRandomized"
  case noQuorum = "NoQuorum"
  case splitVotes = "SplitVotes"
  case electionStorm = "ElectionStorm"
  case leaderless = "Leaderless"

  case commitStalled = "CommitStalled"
  case followerStuck = "FollowerStuck"
  case snapshotLoop = "SnapshotLoop"
  case applyStalled = "ApplyStalled"

  case diskFailure = "DiskFailure"
  case timerNotReset = "TimerNotReset"
  case slowServer = "SlowServer"
  case timeoutTooShort = "TimeoutTooShort"
  case quorumLost = "QuorumLost"
  case disruptiveServer = "DisruptiveServer"
  case leaderCrashes = "LeaderCrashes"
  case leaderChurn = "LeaderChurn"

  /// It is a suspected violation, but ranks here because a filtered log is its most common cause.
  case missingStep = "MissingStep"
  case clockSkew = "ClockSkew"
  case unloggedRestart = "UnloggedRestart"

  public typealias Category = WarningKind.Category

  public var category: Category { WarningKind(name: rawValue)?.category ?? .doubtfulInput }

  public static func < (a: Self, b: Self) -> Bool { ranks[a, default: 0] < ranks[b, default: 0] }

  private static let ranks = Dictionary(uniqueKeysWithValues: zip(allCases, 0...))
}

extension ClusterWarning {
  /// The name of the kind; a warning that was added later has that of the last earlier one in its category.
  public var name: EarlyWarningName {
    get {
      EarlyWarningName(rawValue: kind.name) ?? EarlyWarningName.allCases.last { $0.category == kind.category }
        ?? .unloggedRestart
    }
    set { kind = WarningKind(name: newValue.rawValue) ?? kind }
  }
}
