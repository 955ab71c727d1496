import RaftTraceChecker
package import TraceFormat
import TraceWording

/// The positions of the drawn violations' witnesses.
///
/// A witness is a line that proves part of a violation. Witnesses are numbered from 1 across all drawn
/// violations, in the order in which they should be read.
package struct WitnessContext: Sendable {
  /// More violations than this make a diagram unreadable.
  static let violationMaximum = 3

  let violations: [Finding]
  /// How many violations are not drawn.
  package let furtherViolations: Int
  private var numbers: [SourcePosition: Int] = [:]

  /// - Parameter violations: all that were found; within the first one's group, the first of each name is drawn.
  init(_ violations: [Finding]) {
    var drawn: [Finding] = []
    for violation in violations where violation.group == violations.first?.group {
      if drawn.count == Self.violationMaximum { break }
      if !drawn.contains(where: { $0.property == violation.property }) { drawn.append(violation) }
    }
    self.violations = drawn
    furtherViolations = violations.count - drawn.count
    for witness in self.violations.flatMap(\.witnesses) {
      if numbers[witness.position] == nil { numbers[witness.position] = numbers.count + 1 }
    }
  }

  /// The group of the violations; nil when there is none.
  var group: GroupID? { violations.first?.group }

  var lines: Set<SourcePosition> { Set(numbers.keys) }

  /// The witness's number; nil if the line is not a witness.
  package func number(of position: SourcePosition) -> Int? { numbers[position] }

}

extension Statement {
  /// The term that the statement is about, if any.
  var term: Term? {
    switch self {
    case .started(let recovered): recovered.term.value
    case .inTerm(let term), .becameCandidate(let term), .becameLeader(let term), .leads(let term),
      .followsLeader(_, let term), .voted(_, let term), .votedForNobody(let term),
      .countedVote(_, let term), .candidateLog(_, let term, _):
      term
    case .logEnd(let end): end.term.value
    case .appended(let entry), .entryFollows(let entry, _), .applied(let entry): entry.term.value
    case .committed(_, let entryTerm): entryTerm.value
    case .askedToAppend(let previous): previous.term
    case .received(let message), .sent(let message): message.term.value
    case .roleIs(_, let term), .votedForIs(_, let term): term.value
    case .acknowledged, .hearsAcknowledgement, .verified, .truncated, .appliedThrough, .persisted, .stateHash,
      .commitIs,
      .tookSnapshot, .installedSnapshot, .configurationIs, .stopped, .clientCalled,
      .clientAnswered:
      nil
    }
  }
}

extension EventKind {
  /// Whether the event is part of an election, or starts or ends a server.
  var isElectionStep: Bool {
    switch self {
    case .start, .stop, .crash, .roleChanged, .campaignStarted, .voteDecided, .leaderObserved: true
    case .messageSent(let message), .messageReceived(let message), .messageDropped(let message),
      .messageDuplicated(let message):
      message.body.type == .requestVoteRequest || message.body.type == .requestVoteResponse
    case .serverNamed, .entriesAppended, .logTruncated, .persisted, .committed, .applied, .snapshotTaken,
      .snapshotInstalled, .configurationProposed, .configurationInUse, .clientCalled, .clientReturned,
      .leaseHeld, .reported, .observed:
      false
    }
  }
}
