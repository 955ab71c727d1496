public import TraceCore

/// A named problem that is not a proven safety violation, with the findings that show it.
public struct ClusterWarning: Hashable, Sendable {
  public var name: WarningName
  public var group: GroupID
  /// The evidence, most important first; never empty.
  public var findings: [Finding]

  package init(_ name: WarningName, group: GroupID, findings: [Finding]) {
    self.name = name
    self.group = group
    self.findings = findings
  }

  /// The servers that the findings are about, without repetitions.
  public var servers: [ServerID] { findings.compactMap(\.server).uniqued }

  /// Whether the statistics may raise the warning for guessed events.
  ///
  /// Most warnings rest on the absence of lines, which a guess may have missed. A test, which has a group of its own, provokes
  /// elections on purpose.
  var holdsForGuess: Bool { name == .electionStorm && group == TraceSymbols.defaultGroup }

  /// The lines of all findings, without repetitions.
  public var evidence: [SourcePosition] { findings.flatMap(\.evidence).uniqued }
}

/// The stable names of warnings, most serious first.
///
/// A cause comes before its symptoms. Later releases may add names.
public enum WarningName: String, CaseIterable, Comparable, Sendable {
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

  /// What a warning means for the cluster.
  public enum Category: String, Sendable {
    case failedTest
    case suspectedViolation
    case guaranteesSuspended
    case noLeader
    case noProgress
    case unstableLeader
    case doubtfulInput
  }

  public var category: Category {
    if self == .testFailed { return .failedTest }
    if self <= .panic || self == .missingStep { return .suspectedViolation }
    if self <= .clusterMismatch { return .guaranteesSuspended }
    if self <= .leaderless { return .noLeader }
    if self <= .applyStalled { return .noProgress }
    return self <= .leaderChurn ? .unstableLeader : .doubtfulInput
  }

  public static func < (a: Self, b: Self) -> Bool { ranks[a, default: 0] < ranks[b, default: 0] }

  private static let ranks = Dictionary(uniqueKeysWithValues: zip(allCases, 0...))
}

extension TroubleReport.Trouble {
  /// The operator actions after which Raft's guarantees do not hold.
  package static let operatorActions: [Self] = [.newClusterForced, .membershipForced, .backupRestored]
}
