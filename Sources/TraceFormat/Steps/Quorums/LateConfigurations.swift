/// The configurations that a server reports soon after a decision, and that it may already have used for it.
///
/// A recorder often writes a step's messages first, and then its configuration and its state, in either order.
struct LateConfigurations {
  /// The line of the decision.
  let position: SourcePosition
  /// Whether a change is reported only once it is applied, although the leader may count by it earlier.
  private let awaitsApplication: Bool
  private(set) var configurations: [ConfigurationID] = []
  /// Whether the server has skipped configurations in its reports.
  private(set) var isUnknown = false
  private(set) var isOpen = true
  /// No later entry was in the log at the decision.
  private var logEnd: LogIndex?
  private let term: Term
  private let lastSent: LogIndex
  private var stateCount = 0

  /// - Parameter lastSent: the highest index that the server has sent as leader.
  init(after event: TraceEvent, in term: Term, lastSent: LogIndex, awaitsApplication: Bool) {
    position = event.position
    self.term = term
    self.lastSent = lastSent
    self.awaitsApplication = awaitsApplication
    pass(event)
  }

  mutating func note(_ report: QuorumRecord.Report) {
    // A leader records its proposal when it appends it, and so at the latest when it has sent it.
    let end = report.kind == .proposal ? logEnd ?? lastSent : logEnd
    if let index = report.index, let end, index > end { return isOpen = false }
    if !configurations.contains(report.configuration) { configurations.append(report.configuration) }
    isUnknown = isUnknown || report.skipsSteps
    if report.changesVoters { isOpen = false }
  }

  /// Takes in a line of the server, after its reports.
  ///
  /// - Parameter isAnnounced: false if only states show its configuration, so that the next one must be awaited.
  mutating func pass(_ event: TraceEvent, isAnnounced: Bool = false) {
    let state = event.observation
    if event.isStart { isOpen = false }
    if state.currentTerm.isKnown {
      stateCount += 1
      logEnd = logEnd ?? (state.role == .known(.leader) ? state.lastHeldIndex : nil)
    }
    if !awaitsApplication {
      let hasSuccessor =
        event.message.map { $0.body.isReplication && $0.term.value.isKnownAbove(term) } ?? false
      if stateCount > 1 || state.configuration.isKnown || hasSuccessor && isAnnounced { isOpen = false }
    } else if case .applied(let entry) = event.kind, let logEnd, entry.index > logEnd {
      isOpen = false
    }
  }
}
