import RaftTraceChecker
import TraceFormat

extension Sentences {
  /// Says which line rules out a habit that would explain a step.
  func sentence(_ answer: Circumstances.Answer) -> String? {
    let line = LinePlaces(symbols).location(answer.line, isNamed: true)
    let restarts = "\(answer.occasions) of \(answer.occasions) restarts"
    return switch answer.habit {
    case .followerNamesLeader, .namesLeaderInNewTerm, .candidateNamesLeader:
      "The vote's field does not hold the leader, as \(line) shows."
    case .keepsVoteInNewTerm: "A new term clears the vote, as \(line) shows."
    case .restartsWithoutMark: "No start is marked here, as one is at \(line)."
    case .keepsCommitInRestart: "A restart would have reset the commit index, as at \(line)."
    case .losesUnsentTerm: "The term is lost at \(restarts)."
    case .losesUnsentVote: "The vote is lost at \(restarts) that had one to keep."
    case .losesUnsentEntries: "Entries are lost at \(restarts)."
    case .compactsSilently: "No record shows a snapshot."
    case .clearsVote, .withdrawsOwnVote, .changesMembersSilently, .mixesUpLines, .printsLate,
      .recordsAfterTermChange, .joinsSteps, .callsPreCandidateCandidate:
      nil
    }
  }
}
