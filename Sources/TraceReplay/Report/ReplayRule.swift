/// A requirement that the replay tests, with its description.
///
/// `ReplayRequirement` is a closed list, so that a switch over it stays exhaustive. This type is open: it has a value for each
/// of those cases and for every further requirement. Reports use it.
public struct ReplayRule: Hashable, Sendable {
  /// The same requirement as a case of the closed list, or the most similar case if the list lacks it.
  public let requirement: ReplayRequirement
  private let extended: ExtendedRequirement?

  public init(_ requirement: ReplayRequirement) {
    self.requirement = requirement
    extended = nil
  }

  init(extended: ExtendedRequirement) {
    requirement = extended.details.mostSimilar
    self.extended = extended
  }

  /// Every requirement that the replay tests.
  public static let all: [ReplayRule] =
    ReplayRequirement.allCases.map { ReplayRule($0) }
    + ExtendedRequirement.allCases.map { ReplayRule(extended: $0) }

  /// The names of all steps that have a requirement, those of `ReplayStep` first.
  package static var stepNames: [String] {
    var names = ReplayStep.allCases.map(\.rawValue)
    for rule in all where !names.contains(rule.stepName) { names.append(rule.stepName) }
    return names
  }

  /// The name in reports, which `raft-trace explain` accepts.
  public var name: String { extended?.rawValue ?? requirement.rawValue }

  /// The requirement in one sentence, lower case at the start and without a full stop.
  public var sentence: String { extended?.details.sentence ?? requirement.sentence }

  /// The requirement in the names of Figure 2: i is the server, j a follower, and ′ marks a value after the step.
  public var formula: String { extended?.details.formula ?? requirement.formula }

  /// The section of the paper or the dissertation, such as "Raft §5.2".
  public var reference: String { extended?.details.reference ?? requirement.reference }

  /// How the value in the trace must relate to the expected one.
  public var relation: ReplayRelation { extended?.details.relation ?? requirement.relation }

  /// The name of the step of Raft that has this requirement.
  public var stepName: String { extended?.details.step.name ?? requirement.step.rawValue }

  /// What the step does, if `ReplayStep` has no case for it.
  package var stepSentence: String? { extended?.details.step.sentence }

  /// Whether `ReplayRequirement` has no case for it.
  package var isExtended: Bool { extended != nil }

  /// The leader's variable for a follower that the requirement constrains, if it is about replication progress.
  package var progressVariable: String? {
    switch extended {
    case .matchWasAcknowledged?, .matchWithinLog?, .matchDoesNotFall?: "matchIndex"
    case .nextAboveMatch?: "nextIndex"
    default: nil
    }
  }

  /// What a reader must know about a requirement that some safe implementations do not meet.
  package var caveat: String? {
    guard extended == .matchDoesNotFall || extended == .nextAboveMatch else { return nil }
    return "This alone does not break safety: raft.tla lets a late response lower nextIndex and matchIndex."
  }

  /// The file with the model's version of the step, from the package's root.
  package var stepFile: String { extended?.details.step.file ?? requirement.step.sourceFile }

  /// The files of the replay that test the requirement, from the package's root.
  package var sourceFiles: [String] {
    extended.map { ["Sources/TraceReplay/Rules/\($0.details.file).swift"] } ?? requirement.sourceFiles
  }

  /// The file that tests the requirement in server logs, if they are checked for it.
  package var partialSourceFile: String? { extended == nil ? requirement.partialSourceFile : nil }

  /// The function that both the replay and the model call to evaluate the requirement, if there is one.
  package var sharedCondition: (function: String, file: String)? {
    let function: String? =
      switch (extended, requirement) {
      case (.readNeedsQuorum?, _), (nil, .leaderHasVotes), (nil, .commitNeedsQuorum): "majority"
      case (.readNeedsOwnCommit?, _), (nil, .commitNeedsCurrentTerm), (nil, .changeNeedsOwnCommit):
        "isOfCurrentTerm"
      case (nil, .voteLogUpToDate): "isUpToDate"
      case (nil, .voteIsKept), (nil, .grantNeedsVote): "mayVote"
      case (nil, .acceptNeedsPrevious): "previousEntryMatches"
      case (nil, .followerCommitBound), (nil, .commitNeedsCause): "followerCommitBound"
      case (nil, .changeIsOneStep): "isSingleServerChange"
      default: nil
      }
    guard let function else { return nil }
    let type = function == "majority" ? "Quorum" : "RaftCondition"
    return (function, "Sources/TraceCore/Vocabulary/\(type).swift")
  }
}
