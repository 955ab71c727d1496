import TraceEvents

/// Converts one server's write-ahead log to events.
struct EtcdWALInterpreter {
  let symbols: TraceSymbols
  private let names: ServerAliases
  private var log: DurableLog?
  /// The uncommitted membership changes, in index order.
  private var changes: [(index: LogIndex, change: EtcdMemberChange)] = []

  init(symbols: TraceSymbols, names: ServerAliases?) {
    self.symbols = symbols
    self.names = names ?? ServerAliases(symbols: symbols)
  }

  /// Returns false if no metadata record has identified the server yet.
  mutating func interpret(
    _ record: EtcdWALRecord, _ position: SourcePosition, _ events: inout [TraceEvent]
  ) -> Bool {
    if case .metadata(let node, let cluster) = record {
      if log == nil {
        log = emptyLog(of: node, in: cluster)
        log?.begin(position, &events)
      }
      return true
    }
    guard var log = log.take() else { return false }
    switch record {
    case .metadata: break
    case .entry(let index, let term, let payload, let change):
      changes.removeAll { $0.index >= index }
      if let change { changes.append((index, change)) }
      log.append(
        LogEntry(index: index, term: .known(term), payload: .known(payload)), position, &events)
    case .state(let term, let vote, let commit):
      log.note(term: term, votedFor: .known(vote == 0 ? nil : server(vote)), position, &events)
      log.note(commit: commit, position, &events)
      for (index, change) in changes where index <= commit {
        log.note(report(change, at: index), position, &events)
      }
      changes.removeAll { $0.index <= commit }
    case .snapshot(let index, let term, let membership):
      // A leader's snapshot need not include the changes that were pending here.
      changes.removeAll { $0.index <= index }
      let configuration = membership.flatMap(configuration)
      log.note(
        snapshot: LogEntry(index: index, term: .known(term)), configuration: configuration, position, &events)
    }
    self.log = log
    return true
  }

  /// The empty log of a member, in the group of its cluster.
  func emptyLog(of node: UInt64, in cluster: UInt64?) -> DurableLog {
    let server = server(node)
    if let cluster { names.put(server, into: symbols.name(String(cluster, radix: 16))) }
    return DurableLog(server: server, group: names.group(nil, of: server))
  }

  private func report(_ change: EtcdMemberChange, at index: LogIndex) -> Diagnostic {
    let member = server(change.node)
    if let name = change.name { symbols.offerDisplayName(symbols.name(name), of: member) }
    return Diagnostic(
      .notice(change.isRemoval ? .memberRemoved : .memberAdded), peer: .known(member), index: .known(index))
  }

  /// Nil if there are no voters, as before the first snapshot.
  func configuration(_ membership: WALMembership) -> ConfigurationID? {
    guard !membership.voters.isEmpty else { return nil }
    return symbols.configuration(
      Configuration(
        voters: membership.voters.map(server), outgoingVoters: membership.outgoingVoters.map(server),
        learners: membership.learners.map(server)))
  }

  /// Servers are named as in etcd's log: by hexadecimal ID without leading zeros.
  private func server(_ id: UInt64) -> ServerID { symbols.server(String(id, radix: 16)) }
}
