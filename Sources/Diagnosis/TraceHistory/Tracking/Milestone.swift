package import TraceEvents

/// An event of a server that concerns an election, a restart or the membership.
package struct Milestone {
  /// The large cases are stored out of line, because a long run has many milestones.
  package enum Kind {
    indirect case start(recovered: Observation)
    case stop
    case crash
    /// `in` is the new term if the line shows it; `next` is set if the line shows the previous term instead.
    indirect case campaign(in: Term?, next: Term?)
    case role(Role)
    /// The server's term rose; `by` is the sender if the previous line shows a message.
    case termRaised(by: ServerID?, isFromCandidate: Bool)
    case follows(ServerID)
    /// A vote request that the server sent, with the end of its log.
    indirect case asked(ServerID?, isPreVote: Bool, term: Observed<Term>, log: LogEnd)
    /// A vote request that the server received, with the ends of both logs as far as the line shows them.
    indirect case heard(
      from: ServerID, isPreVote: Bool, term: Observed<Term>, logs: (candidate: LogEnd, own: LogEnd))
    case answered(by: ServerID, isPreVote: Bool, isGranted: Observed<Bool>)
    /// The server's decision on a vote request, with its state at that time.
    indirect case decided(VoteDecision, VoterState)
    case transferSent(to: ServerID?)
    case transferReceived(from: ServerID)
    indirect case configuration(ConfigurationID, index: LogIndex?)
  }

  @Compact package var stamp: Stamp
  /// The server's term after the line, if known.
  package var term: Term?
  package var kind: Kind
}

/// What a voter knew when it decided.
package struct VoterState {
  package var term: Term?
  package var votedFor: Observed<ServerID?>
  package var leader: ServerID?
  package var lastLog: LogEnd
  /// Whether `lastLog` comes from the line of the decision, and not from an earlier one.
  package var logIsShown: Bool

  package init(
    term: Term?, votedFor: Observed<ServerID?>, leader: ServerID?, lastLog: LogEnd, logIsShown: Bool
  ) {
    self.term = term
    self.votedFor = votedFor
    self.leader = leader
    self.lastLog = lastLog
    self.logIsShown = logIsShown
  }
}

extension Milestone {
  package var configuration: ConfigurationID? { if case .configuration(let id, _) = kind { id } else { nil } }
  package var isStart: Bool { if case .start = kind { true } else { false } }
  var showsRole: Bool { if case .role = kind { true } else { false } }
  var isCampaign: Bool { if case .campaign = kind { true } else { false } }

  /// Whether it is a start without stored state.
  package var isEmptyStart: Bool {
    guard case .start(let recovered) = kind else { return false }
    return recovered.currentTerm.value.map { $0 == .zero } ?? (recovered.lastLogIndex == .known(.zero))
  }
}
