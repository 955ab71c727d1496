package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// What is known of one server at a beat; what is unknown is nil, and is not drawn.
package struct ServerValues: Equatable, Sendable {
  /// One value on which an argument rests.
  package enum Value: Hashable, Sendable {
    case term(Term)
    /// Nil is no vote.
    case vote(ServerID?, in: Term?)
    case leads(Term)
    case entry(LogEntry)
    /// The log ends before this index.
    case noEntry(LogIndex)
    case commit(LogIndex)
    case applied(LogEntry)

    /// The index that a drawn log must include.
    package var index: LogIndex? {
      switch self {
      case .entry(let entry), .applied(let entry): entry.index
      case .noEntry(let index), .commit(let index): index
      case .term, .vote, .leads: nil
      }
    }
  }

  package struct Standing: Equatable, Sendable {
    package let role: DrawnRole
    package let term: Term?

    package init(role: DrawnRole, term: Term?) {
      self.role = role
      self.term = term
    }
  }

  package var role = DrawnRole.unknown
  package var term: Term?
  /// The role and term that the server showed last; it may have ignored a later term that it received.
  package var stated: Standing?
  package var vote: Observed<ServerID?> = .unknown
  package var log = ShownLog()
  /// The end of a snapshot that was shown before the server restarted.
  var keptSnapshot: LogIndex?
  /// The commit index is at least this.
  package var commit: LogIndex?
  package var applied: LogEntry?
  package var members: ConfigurationID?
  /// The votes that a model's candidate or leader has counted.
  package var counted: [ServerID]?
  /// Whether a tester has cut the server off from a majority.
  package var isCutOff = false
  /// Whether the leader's configuration is known, and lacks the server.
  package var isOutsider = false
  /// Whether the beat is the start of its process.
  package var hasJustStarted = false
  /// Replaces the role and the term, as when the diagnosis finds a fault.
  package var status: String?
  package var remarks: [String] = []

  package init() {}

  init(_ state: ShownState, _ log: ShownLog) {
    role = DrawnRole(state)
    term = state.term.value
    vote = state.votedFor
    self.log = log
    commit = state.commitIndex.lowerBound
    members = state.configuration.value
  }

  package init(_ server: StateSketch.Server, columns: [StateColumn]) {
    role = server.condition == nil || server.leads ? server.role : .unknown
    let term = columns.contains(.term) ? server.text(.term).map { "term \($0)" } : nil
    status = (server.text(.role).asList + term.asList).joined(separator: ", ")
    if columns.contains(.log) { log = server.log }
    self.commit = server.commitIndex.lowerBound
    let vote =
      columns.contains(.vote) ? server.vote.value.map { $0.map { "voted for \($0)" } ?? "no vote" } : nil
    let commit = columns.contains(.commit) ? server.text(.commit).map { "commit index \($0)" } : nil
    remarks = [vote, commit, server.detail.map { "\($0.heading) \($0.text)" }].compactMap(\.self)
  }

  package var leads: Bool { role == .role(.leader) }

  var isAway: Bool { role == .down || isCutOff }

  package func shows(_ value: Value) -> Bool {
    switch value {
    case .term(let wanted): term == wanted
    case .vote(let candidate, let wanted): vote == .known(candidate) && wanted.agrees(with: term)
    case .leads(let wanted): leads && term == wanted
    case .entry(let entry):
      entry.index > .zero && entry.index <= log.lastKnownIndex
        && entry.term.or(log[entry.index].term) == log[entry.index].term
        && entry.payload.or(log[entry.index].payload) == log[entry.index].payload
    case .noEntry(let index): log.end.value.map { $0 < index } ?? false
    case .commit(let index): commit == index
    case .applied(let entry):
      applied?.index == entry.index && applied?.payload.agrees(with: entry.payload) == true
    }
  }

  /// Takes a value that the check has established.
  mutating func take(_ value: Value) {
    if value.index == nil { stated = nil }
    guard !shows(value) else { return }
    switch value {
    case .term(let shown): term = shown
    case .vote(let candidate, let shown):
      if shown.isKnownToDiffer(from: term) { role = .unknown }
      vote = .known(candidate)
      term = shown ?? term
    case .leads(let shown):
      role = .role(.leader)
      term = shown
    case .entry(let entry):
      log.hold(entry)
      if entry.index > log.lastKnownIndex { log = ShownLog(entries: [entry]) }
    case .noEntry(let index): log.truncate(from: index)
    case .commit(let index): commit = index
    case .applied(let entry): applied = entry
    }
  }
}
