import RaftTraceChecker
import TraceFormat

/// What is known of one server at a beat; what is unknown is nil, and is not drawn.
struct ServerValues: Equatable, Sendable {
  /// One value on which an argument rests.
  enum Value: Hashable, Sendable {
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
    var index: LogIndex? {
      switch self {
      case .entry(let entry), .applied(let entry): entry.index
      case .noEntry(let index), .commit(let index): index
      case .term, .vote, .leads: nil
      }
    }
  }

  struct Standing: Equatable, Sendable {
    let role: DrawnRole
    let term: Term?
  }

  var role = DrawnRole.unknown
  var term: Term?
  /// The role and term that the server showed last; it may have ignored a later term that it received.
  var stated: Standing?
  var vote: Observed<ServerID?> = .unknown
  var log = ShownLog()
  /// The commit index is at least this.
  var commit: LogIndex?
  var applied: LogEntry?
  var members: ConfigurationID?
  /// The votes that a model's candidate or leader has counted.
  var counted: [ServerID]?
  /// Whether a tester has cut the server off from a majority.
  var isCutOff = false
  /// Whether the beat is the start of its process.
  var hasJustStarted = false
  /// Replaces the role and the term, as when the diagnosis finds a fault.
  var status: String?
  var remarks: [String] = []

  init() {}

  init(_ state: ShownState, _ log: ShownLog) {
    (role, term, vote, self.log) = (DrawnRole(state), state.term.value, state.votedFor, log)
    (commit, members) = (state.commitIndex.lowerBound, state.configuration.value)
  }

  init(_ server: StateSketch.Server, columns: [StateColumn]) {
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

  var leads: Bool { role == .role(.leader) }

  func shows(_ value: Value) -> Bool {
    switch value {
    case .term(let wanted): term == wanted
    case .vote(let candidate, let wanted): vote == .known(candidate) && wanted ?? term == term ?? wanted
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
      if shown ?? term != term { role = .unknown }
      (vote, term) = (.known(candidate), shown ?? term)
    case .leads(let shown): (role, term) = (.role(.leader), shown)
    case .entry(let entry):
      log.hold(entry)
      if entry.index > log.lastKnownIndex { log = ShownLog(entries: [entry]) }
    case .noEntry(let index): log.truncate(from: index)
    case .commit(let index): commit = index
    case .applied(let entry): applied = entry
    }
  }
}
