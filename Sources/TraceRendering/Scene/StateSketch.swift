package import RaftModel
import TraceFormat

/// A state of a cluster as a diagram shows it, whether it comes from a trace or from a model.
package struct StateSketch: Hashable, Sendable {
  struct Server: Hashable, Sendable {
    var name: String
    var isDown = false
    var role: Observed<Role> = .unknown
    var term: Observed<Term> = .unknown
    /// The candidate's name; `.known(nil)` if the server has not voted.
    var vote: Observed<String?> = .unknown
    var commitIndex: Observed<LogIndex> = .unknown
    var log = KnownLog()
    /// The columns whose values are only lower bounds, because the trace has not shown them lately.
    var outdated: Set<StateColumn> = []
  }

  var servers: [Server]
  /// Facts that belong to no server, such as the messages in flight.
  var notes: [String] = []

  package var serverNames: [String] { servers.map(\.name) }
}

extension StateSketch {
  package init(raft state: ClusterState) {
    let servers = state.allServers.map { id in
      let server = state[id]
      return Server(
        name: id.modelName, role: .known(server.role), term: .known(server.currentTerm),
        vote: .known(server.votedFor?.modelName), commitIndex: .known(server.commitIndex),
        log: KnownLog(server.log))
    }
    let messages = (0..<state.network.count).map { i in
      let packet = state.network[i]
      return "\(packet.source.modelName) → \(packet.destination.modelName): \(ActionWords.words(packet))"
    }
    self.init(servers: servers, notes: messages)
  }

  package init(tutorial state: TutorialState) {
    let servers = (0..<TutorialState.serverCount).map { i in
      let server = state.servers[i]
      return Server(
        name: "Node\(i)", role: .known(server.mode.role), term: .known(Term(UInt64(server.currentTerm))),
        vote: .known(server.votedFor.map { "Node\($0)" }),
        commitIndex: .known(LogIndex(UInt64(server.commitIndex))), log: KnownLog(server.log))
    }
    let running = state.runningCount
    self.init(servers: servers, notes: running == 0 ? [] : ["\(Numerals.count(running, "action")) running"])
  }
}

extension StateSketch.Server {
  mutating func show(_ view: ServerView, log: KnownLog, labels: EventLabels) {
    isDown = view.isUp == .known(false)
    (role, term, commitIndex) = (view.role, view.term, view.commitIndex)
    vote = view.votedFor.map { vote in vote.map { labels.name($0, limit: 12) } }
    self.log = log
  }

  /// Whether the log may have entries beyond those that are known.
  var mayHaveMoreEntries: Bool { !log.end.isKnown || outdated.contains(.log) }

  /// Whether the trace last showed the same values, however long ago.
  func hasSameValues(as other: Self) -> Bool {
    var server = self
    server.outdated = other.outdated
    return server == other
  }

  /// The value of a column as text; nil if it is unknown.
  func text(_ column: StateColumn) -> String? {
    switch column {
    case .role: isDown ? "down" : role.value?.word
    case .term: number(term.value?.rawValue, in: .term)
    case .vote: outdated.contains(.term) ? nil : vote.value.map { $0 ?? "none" }
    case .commit: number(commitIndex.value?.rawValue, in: .commit)
    case .log: logText
    }
  }

  /// Whether a column shows a value that it did not show before.
  func hasChanged(_ column: StateColumn, since before: Self?) -> Bool {
    guard var before, let text = text(column) else { return false }
    before.outdated = outdated
    return text != before.text(column)
  }

  private func number(_ value: UInt64?, in column: StateColumn) -> String? {
    guard let value, outdated.contains(column) else { return value.map { "\($0)" } }
    return value == 0 ? nil : "≥\(value)"
  }

  private var logText: String? {
    let last = log.lastKnownIndex
    guard last > .zero else { return mayHaveMoreEntries ? nil : "empty" }
    return "\(last)" + (log[last].term.value.map { "@\($0)" } ?? "") + (mayHaveMoreEntries ? " or more" : "")
  }
}

extension StateColumn {
  /// The columns that say something about at least one of the servers; a commit index that is always 0 says nothing.
  static func informative(about servers: some Collection<StateSketch.Server>) -> [StateColumn] {
    allCases.filter { column in
      servers.contains { server in server.text(column).map { column != .commit || $0 != "0" } ?? false }
    }
  }
}

extension TutorialServer.Mode {
  fileprivate var role: Role {
    switch self {
    case .follower: .follower
    case .candidate: .candidate
    case .leader: .leader
    }
  }
}

extension KnownLog {
  fileprivate init(_ log: ServerLog) {
    var entries: [LogEntry] = []
    var index = log.firstIndex
    while let entry = log[index] {
      let payload = Observed(entry.commandOrigin.map { PayloadHash(UInt64($0.rawValue)) })
      entries.append(LogEntry(index: index, term: .known(entry.term), payload: payload))
      index = index.next
    }
    self.init(entries: entries, snapshotIndex: log.snapshot.position.index)
  }

  fileprivate init(_ log: TutorialLog) {
    self.init(
      entries: stride(from: 1, through: log.lastIndex, by: 1).map { i in
        LogEntry(
          index: LogIndex(UInt64(i)), term: .known(Term(UInt64(log[i].term))),
          payload: .known(PayloadHash(UInt64(log[i].command))))
      })
  }
}
