import RaftTraceChecker
import TraceFormat
import TraceWording

/// The servers whose support counts for one server's decision.
struct Electorate {
  private let server: ServerID
  private let configuration: Configuration
  /// In the order of the configuration.
  let all: [ServerID]
  /// The declared voters that have no line.
  private let unseenCount: Int
  private let symbols: TraceSymbols

  /// - Parameter servers: the voters and learners, if no line shows a configuration.
  init(of server: ServerID, in values: [ServerID: ServerValues], servers: [ServerID], _ events: OrderedEvents)
  {
    let symbols = events.symbols
    let shown = values[server]?.members.map { symbols[$0] }.flatMap { $0.voters.isEmpty ? nil : $0 }
    self.server = server
    self.symbols = symbols
    var voters = servers.filter { values[$0]?.role != .role(.learner) }
    var count = voters.count
    switch events.declaredVoters {
    case .count(let declared): count = declared
    case .names(let names):
      voters = names.compactMap(symbols.knownServer)
      count = names.count
    case nil: break
    }
    configuration = shown ?? Configuration(voters: voters)
    unseenCount = shown == nil ? max(count - voters.count, 0) : 0
    all = (configuration.voters + configuration.outgoingVoters).map(symbols.canonical).uniqued
  }

  /// - Parameter noun: what each supporter gives, in the plural.
  func tally(of supporters: [ServerID], _ noun: String, electing term: Term? = nil) -> Tally {
    let counted = all.filter(Set(supporters).contains)
    let hasSeenMajority = Quorum.isReached(in: configuration) { counted.contains(symbols.canonical($0)) }
    return Tally(
      server: server, supporters: counted,
      isQuorum: hasSeenMajority && 2 * counted.count > (unseenCount > 0 ? all.count + unseenCount : 0),
      label: "\(counted.count) of \(all.count + unseenCount) \(noun)", term: term)
  }

  /// The words for so many voters being down that no quorum is left; nil if one may be left.
  func shortage(in values: [ServerID: ServerValues]) -> String? {
    let down = all.count { values[$0]?.role == .down }
    let total = all.count + unseenCount
    guard configuration.outgoingVoters.isEmpty, total > 1, total - down < Quorum.majority(of: total) else {
      return nil
    }
    return "no quorum: \(down) of \(total) voters \(down == 1 ? "is" : "are") down"
  }

  /// The copies of one of the server's entries; nil unless each voter's log is known to have it or to lack it.
  func copies(of index: LogIndex, in values: [ServerID: ServerValues]) -> Tally? {
    guard let term = values[server]?.log[index].term.value else { return nil }
    let command = values[server]?.log[index].payload ?? .unknown
    let answers = all.map { voter -> Bool? in
      guard let own = values[voter] else { return nil }
      return own.log[index].payload.agrees(with: command)
        ? own.holds(LogPosition(term: term, index: index)) : false
    }
    let tally = tally(of: zip(all, answers).filter { $1 == true }.map(\.0), "copies")
    let isOpen = answers.contains(nil) || unseenCount > 0
    return isOpen && !tally.isQuorum ? nil : tally
  }
}

extension ServerValues {
  /// Whether the log has an entry; nil if that is unknown.
  func holds(_ entry: LogPosition) -> Bool? {
    if let own = log[entry.index].term.value { return own == entry.term }
    return log.end.value.flatMap { $0 < entry.index ? false : nil }
  }
}
