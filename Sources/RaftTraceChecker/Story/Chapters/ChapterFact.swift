/// One line of a chapter.
package struct ChapterFact: Sendable {
  package enum Kind: Equatable, Sendable {
    /// The voters are empty if no vote is shown.
    case isElected(Term, voters: [ServerID])
    /// A candidacy that is won, although no line shows a fault of the leader.
    case startsElection
    case failsElections(ClosedRange<Term>)
    case stepsDown
    /// The fact has no server if the lines do not show which leader commits.
    case commits(ClosedRange<LogIndex>, holders: [ServerID])
    /// A leader appends entries that a later commit rules out.
    case appendsInVain(Entries)
    case isRepaired(Repair)
    case changesMembers(from: ConfigurationID, to: ConfigurationID)
    case suffers(Fault)
    /// A server runs again, perhaps without entries that it had.
    case restarts(isCertain: Bool, lacking: Entries?)
    case isReconnected
    /// A server starts for the first time, after the first election.
    case starts
  }

  package enum Fault: Sendable {
    case crash
    case stop
    /// The test cuts the server off from a majority.
    case partition
  }

  package struct Entries: Equatable, Sendable {
    package let indices: ClosedRange<LogIndex>
    /// Nil if they have several terms.
    package let term: Term?
    /// Whether the lines leave open that earlier entries belong to them.
    package var mayBeMore = false
    /// Whether a server has shown one of them as committed.
    package var mayBeCommitted = false

    package init(indices: ClosedRange<LogIndex>, term: Term?) {
      self.indices = indices
      self.term = term
    }

    package var count: Int {
      Int(clamping: indices.upperBound.rawValue - indices.lowerBound.previous.rawValue)
    }
  }

  /// What a follower does to match its leader's log.
  package struct Repair: Equatable, Sendable {
    package var dropped: Entries?
    /// The entries with which it catches up.
    package var gained: ClosedRange<LogIndex>?
    /// Nil if no snapshot brings them.
    package var installation: Installation?
  }

  /// How the installation of a snapshot is known.
  package enum Installation: Sendable {
    case shown
    /// A log jumps to the end of its snapshot, and no message is recorded.
    case probable
  }

  /// A candidate of a term that nobody wins, with the other servers that vote for it.
  package struct Ballot: Equatable, Sendable {
    package let candidate: ServerID
    package var voters: [ServerID] = []
  }

  package var kind: Kind
  package var servers: [ServerID]
  /// The line that completes it.
  package var line: SourcePosition
  /// The requests that lead to it.
  package var requests: [ImpliedRequest] = []
  /// Whether a fault hits the leader.
  package var hitsLeader = false
  /// Whether a server that crashes or stops restarts before the next fact.
  package var isUndone = false
  /// Whether a commit includes commits that precede earlier facts.
  package var isCumulative = false
  /// Shared by a fault, the return from it and the repair.
  var episode: Int?
  /// The place of its step among all steps of the run.
  var order: Int
  /// The same for the last of its steps, if it stands for several.
  var laterOrder: Int?
  /// The votes, if it is one failed election.
  package var ballots: [Ballot] = []

  var endOrder: Int { laterOrder ?? order }
  package var fault: Fault? { if case .suffers(let fault) = kind { fault } else { nil } }
  package var repair: Repair? { if case .isRepaired(let repair) = kind { repair } else { nil } }
  package var isCommit: Bool { if case .commits = kind { true } else { false } }
  package var failedTerms: ClosedRange<Term>? {
    if case .failsElections(let terms) = kind { terms } else { nil }
  }
  var isFailedElection: Bool { failedTerms != nil }
  package var vainEntries: Entries? { if case .appendsInVain(let entries) = kind { entries } else { nil } }
  package var electedTerm: Term? { if case .isElected(let term, _) = kind { term } else { nil } }

  /// The entries that its server drops, or no longer has after a restart.
  package var loss: Entries? {
    if case .restarts(_, let lacking) = kind { lacking } else { repair?.dropped }
  }

  /// Whether it ends a fault.
  package var isReturn: Bool {
    switch kind {
    case .restarts, .isReconnected: true
    default: false
    }
  }

  /// One fact for two commits of one leader; nil for any other pair.
  func joined(with later: ChapterFact) -> ChapterFact? {
    guard case .commits(let earlier, let earlierHolders) = kind,
      case .commits(let indices, let holders) = later.kind, servers == later.servers
    else { return nil }
    var joined = later
    joined.isCumulative = isCumulative || later.isCumulative
    let common = holders.filter(earlierHolders.contains)
    // Different quorums may have stored the two parts.
    let isQuorum = common.count >= min(holders.count, earlierHolders.count)
    joined.kind = .commits(earlier.lowerBound...indices.upperBound, holders: isQuorum ? common : [])
    joined.requests = later.requests.filter { isQuorum && common.contains($0.receiver) }.map { request in
      requests.first { $0.receiver == request.receiver }?.followed(by: request) ?? request
    }
    return joined
  }
}
