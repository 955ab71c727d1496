package import RaftTraceChecker
import TraceFormat

/// The promise `--every-step`, and whether it is worth suggesting.
package struct EveryStep {
  package static let option = "--every-step"
  static let condition = "If each step has its line, in true order"

  private let recording: Recording

  package init(_ recording: Recording) { self.recording = recording }

  /// Whether it was not given, and nothing in the input or the options defeats it.
  private var isOpen: Bool {
    !recording.grants(.everyStep) && !recording.denies(.everyStep) && !recording.hasUnreadSteps
  }

  private var givesOrder: Bool { !recording.denies(.order) }

  /// What the user would promise, as a clause that begins with "If"; nil if that would not decide the step.
  package func condition(deciding doubt: Finding) -> String? {
    let needs = doubt.needs
    guard isOpen, doubt.isRecorded, Needs.declarable.isSuperset(of: needs) else { return nil }
    guard givesOrder || !needs.contains(.order) else { return nil }
    guard needs.contains(.voters) else { return Self.condition }
    return "\(Self.condition), and all \(doubt.circumstances.assumedVoterCount) servers are voters"
  }

  /// The same for evidence that was not used; nil if the promise would not put it to use.
  package func condition(using reason: UnusedEvidence.Reason) -> String? {
    let helps =
      switch reason {
      case .omittedEntries, .omittedFollowers, .undeclaredMessages, .undeclaredOperations: true
      case .unorderedOperations: givesOrder
      default: false
      }
    return isOpen && helps ? Self.condition : nil
  }

  /// The same for the reason of an inconclusive check.
  package func condition(lifting reservation: CheckReport.Reservation) -> String? {
    switch reservation {
    case .unorderedOperations: condition(using: .unorderedOperations)
    case .omittedLines: condition(using: .omittedEntries)
    case .undecidedRestart(let restart, _) where restart.kind == .rerun && isOpen:
      "If this is one run, and each step has its line in true order"
    default: nil
    }
  }

  static func advice(_ condition: String) -> String { "\(condition), check with \(option)." }
}

extension UnusedPromise {
  /// The clause after INCONCLUSIVE.
  var clause: String {
    switch self {
    case .unreadRoles: "no role was read, so elections and commits were not checked"
    case .unreadCommits: "no commit index was read, so commits were not checked"
    case .unreadSteps: "some steps were not understood, so quorums were not checked"
    case .uncountedCommits: "the commits could not be compared with the followers' logs"
    case .guessedVoters: "the voters are not certain, so quorums were not checked"
    }
  }

  var remedy: String {
    switch self {
    case .guessedVoters: "Print each server's voters, without any learners, as a field “voters”."
    case .unreadRoles: "Print each server's role with its term."
    case .unreadCommits: "Print each server's commit index whenever it changes."
    case .unreadSteps:
      "Print each server's term, role, vote, log and commit index in one line after each step."
    case .uncountedCommits:
      "Print each server's log, or its last index and that entry's term, whenever it changes."
    }
  }
}
