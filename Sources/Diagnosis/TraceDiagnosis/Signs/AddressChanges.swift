import TraceEvents
import TraceHistory

/// Unites the two names of a server that restarted at another address.
struct AddressChanges {
  private(set) var all: [AddressChange] = []
  private let symbols: TraceSymbols

  /// - Parameter logs: the tracks of each file that has the lines of one machine.
  init(_ logs: [[ServerTrack]], _ symbols: TraceSymbols) {
    self.symbols = symbols
    guard logs.count > 1 else { return }
    for log in logs { joinSuccessor(in: log) }
    joinStrangers(Array(logs.joined()))
    for i in all.indices { all[i].server = symbols.canonical(all[i].server) }
  }

  /// Whether a server is known by an address, and is in no configuration that would give it an ID.
  private func isBareAddress(_ server: ServerID) -> Bool {
    symbols[server].contains(":") && !symbols.isNamedByFile(server)
      && symbols.everyName(of: server).count == 1
  }

  private mutating func join(_ address: ServerID, to server: ServerID, at start: Milestone) {
    all.append(AddressChange(server: server, address: address, start: start.stamp.position))
    symbols.unite(address, server)
  }

  /// A log goes on, after a start with stored state, under a new address.
  private mutating func joinSuccessor(in log: [ServerTrack]) {
    let servers = log.map { symbols.canonical($0.server) }.uniqued
    guard servers.count == 2, isBareAddress(servers[1]), let later = log.last, let begin = later.first,
      let start = log.flatMap(\.milestones).last(where: { $0.isStart && $0.stamp.position <= begin.position }
      ),
      !start.isEmptyStart, start.stamp != log[0].first, log[0].last?.isBeforeInLog(begin) == true,
      let time = begin.time.value, (log[0].last?.time.value).isBefore(time)
    else { return }
    join(servers[1], to: servers[0], at: start)
  }

  /// Servers answer vote requests from an unknown address whenever one restarted server campaigns.
  private mutating func joinStrangers(_ tracks: [ServerTrack]) {
    var requests: [ServerID: [(voter: ServerID, time: WallTime)]] = [:]
    let writers = Set(tracks.map { symbols.canonical($0.server) })
    for track in tracks {
      for milestone in track.milestones.suffix(Thresholds.detail) {
        guard case .decided(let vote, _) = milestone.kind, let time = milestone.stamp.time.value,
          case let candidate = symbols.canonical(vote.candidate), !writers.contains(candidate)
        else { continue }
        requests[candidate, default: []].append((symbols.canonical(track.server), time))
      }
    }
    for (stranger, heard) in requests.sorted(by: { $0.key < $1.key }) where isBareAddress(stranger) {
      let first = heard.map(\.time).min() ?? .distantPast
      let senders = tracks.filter { track in
        !heard.contains { $0.voter == symbols.canonical(track.server) }
          && symbols.everyName(of: symbols.canonical(track.server)).contains { $0.contains(":") }
          && track.segments.contains {
            $0.isCampaigning
              && $0.begin.time.value.map { Interval($0, first).length }.isAtMost(Thresholds.coincidence)
          }
      }
      guard senders.count == 1,
        case let starts = senders[0].milestones.filter({ $0.isStart && $0.stamp.time.value.isBefore(first) }),
        let start = starts.last, start.stamp != senders[0].first, !start.isEmptyStart
      else { continue }
      join(stranger, to: senders[0].server, at: start)
    }
  }
}
