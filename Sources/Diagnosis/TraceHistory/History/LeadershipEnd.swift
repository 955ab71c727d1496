public import TraceCore

extension ClusterHistory {
  /// Why and when a leader stopped serving.
  public struct LeadershipEnd: Hashable, Sendable {
    public let leadership: Leadership.Reference
    /// Nil if the logs show no later leader.
    public let successor: Leadership.Reference?
    public let reason: EndReason
    /// A partitioned or paused leader stops serving before it notices.
    public internal(set) var moment = Moment()
    /// The lines of the reason, and last the successor's election.
    public package(set) var lines: [SourcePosition] = []

    package internal(set) var disruptor: Disruptor?
    /// The server that leadership was transferred to.
    package var transferee: ServerID?
    /// The first follower whose election timer fired.
    package var firstCandidate: ServerID?
    /// The other leaders of the same term.
    package var rivals: [ServerID] = []
    /// How long the leader reports that it stalled, in nanoseconds.
    package var stall: Int64?
    /// Whether it stepped down without seeing a higher term.
    package var isInOwnTerm = false
    /// Whether it was the only voter and succeeded itself, as when a program initializes a new cluster.
    package internal(set) var isReelectionOfOnlyVoter = false
    /// Whether only the peers' lost connections show that its process ended.
    package internal(set) var isShownByPeers = false
    /// Whether a line of the leader shows that it left office.
    package internal(set) var isReportedByLeader = false
    /// The number of terms before the successor's that no line shows; nil for one or two.
    var unshownTerms: Int?
    /// Whether the reason is only probable.
    public package(set) var isGuess = false
    /// Whether the shutdown is only that of Raft, in a server that was sealed.
    package var isSeal = false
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

  /// What the leader did, to follow its name.
  package func phrase(_ words: any Wording) -> String { (isGuess ? "probably " : "") + action(words) }

  private func action(_ words: any Wording) -> String {
    switch reason {
    case .silent where isShownByPeers: "went down"
    case .shutdown where isSeal: "was sealed"
    case .stalled: "stalled" + (stall.map { " for \(words.duration($0))" } ?? "")
    case .higherTerm: reason.phrase + (disruptor?.phrase(words) ?? "")
    case .transfer:
      reason.phrase
        + (transferee.flatMap { successor == nil || $0 == successor?.leader ? nil : " to \(words.name($0))" }
          ?? "")
    default: reason.phrase
    }
  }

  /// Why the successor was elected, for a row of a table.
  package func cause(_ words: any Wording) -> String {
    if isReelectionOfOnlyVoter { return "re-elected as the only voter" }
    if let unshownTerms { return "not shown; \(words.count(unshownTerms, "term")) are missing" }
    let trouble = precursor.flatMap {
      $0.problem.server == server && reason != .stalled ? $0.problem.trouble : nil
    }
    let note = trouble.flatMap { $0 == .panic || $0 == .peerUnreachable ? nil : " (\(words.name($0)))" } ?? ""
    switch reason {
    case .silent where !isShownByPeers: return "probably no heartbeats from \(words.name(server))\(note)"
    case .unknown: return "not shown\(note)"
    default: return "\(words.name(server)) \(phrase(words))\(note)"
    }
  }

  package func sentence(_ words: any Wording) -> String {
    let old = leadership.phrase(words)
    guard let successor else {
      let next =
        rivals.isEmpty ? "The logs show no later leader." : "\(words.names(rivals)) also led that term."
      return "Leader \(old) \(phrase(words)). \(next)"
    }
    let next =
      "\(words.name(successor.leader)) became leader\(successor.term.map { " in term \($0)" } ?? "")."
    switch reason {
    case _ where isReelectionOfOnlyVoter:
      return "Leader \(old) was the only voter and began a new term. \(next)"
    case .silent where !isShownByPeers:
      let candidate = words.name(firstCandidate ?? successor.leader)
      return "\(candidate) started an election, probably after missing heartbeats from \(old). \(next)"
    case .steppedDown where isInOwnTerm:
      return "Leader \(old) stepped down in its own term, because it lost its quorum or was asked to. \(next)"
    case .unknown: return "The logs do not show why \(old) lost leadership. \(next)"
    default: return "Leader \(old) \(phrase(words)). \(next)"
    }
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    moment.relocate(move)
    precursor?.relocate(move)
  }
}
