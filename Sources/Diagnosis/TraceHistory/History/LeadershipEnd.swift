package import TraceEvents

extension ClusterHistory {
  /// Why and when a leader stopped serving.
  package struct LeadershipEnd: Hashable, Sendable {
    package let leadership: Leadership.Reference
    /// Nil if the logs show no later leader.
    package let successor: Leadership.Reference?
    package let reason: EndReason
    /// A partitioned or paused leader stops serving before it notices.
    package internal(set) var moment = Moment()
    /// The lines of the reason, and last the successor's election.
    package var lines: [SourcePosition] = []

    package internal(set) var disruptor: Disruptor?
    /// The server that leadership was transferred to.
    package var transferee: ServerID?
    /// The first follower whose election timer fired.
    package var firstCandidate: ServerID?
    /// The other leaders of the same term.
    package var rivals: [ServerID] = []
    /// How long the leader reports that it stalled.
    package var stall: Duration?
    /// Whether it stepped down without seeing a higher term.
    package var isInOwnTerm = false
    /// Whether it was the only voter and succeeded itself, as when a program initializes a new cluster.
    package internal(set) var isReelectionOfOnlyVoter = false
    /// Whether only the peers' lost connections show that its process ended.
    package internal(set) var isShownByPeers = false
    /// Whether a line of the leader shows that it left office.
    package internal(set) var isReportedByLeader = false
    /// The number of terms before the successor's that no line shows; nil for one or two.
    package var unshownTerms: Int?
    /// Whether the reason is only probable.
    package var isGuess = false
    /// Whether the shutdown is only that of Raft, in a server that was sealed.
    package var isSeal = false
    /// Whether a process that counts as killed may have logged a shutdown in unknown words.
    package var mayBeShutdown = false
    @OutOfLine package internal(set) var precursor: Precursor?
  }
}

extension ClusterHistory.LeadershipEnd: ServerFact {
  package var server: ServerID { leadership.leader }

  package var datingLines: [SourcePosition] { successor == nil ? lines : Array(lines.suffix(1)) }

  /// A crash may show only at a much later restart, so the successor's election is cited instead.
  package var mainLine: SourcePosition? {
    reason == .killed || reason == .fatalError ? datingLines.first : lines.first
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    moment.relocate(move)
    precursor?.relocate(move)
  }
}
