import RaftTraceChecker
import TraceFormat

/// The walls that a test's cut links make between the servers.
struct ViewerNetwork {
  /// The servers between which a message can travel, directly or not; the smallest side comes first.
  private(set) var sides: [[ServerID]] = []
  private let cutOff: [ServerID]
  /// The cut links that no wall explains, because both ends are on one side.
  private var innerCuts: [TestNotes.Link] = []

  init(_ network: TestNetwork, of servers: [ServerID], isCutOff: (ServerID) -> Bool) {
    cutOff = servers.filter(isCutOff)
    guard !network.cutLinks.isEmpty else {
      sides = [cutOff, servers.filter { !isCutOff($0) }].filter { !$0.isEmpty }
      return
    }
    var rest = servers
    while let first = rest.first {
      var reached = [first]
      var next = 0
      while next < reached.count {
        let server = reached[next]
        reached += rest.filter { other in
          !reached.contains(other)
            && !(network.blocks(server, to: other) && network.blocks(other, to: server))
        }
        next += 1
      }
      sides.append(rest.filter(reached.contains))
      rest.removeAll(where: reached.contains)
    }
    sides.sort { $0.count < $1.count }
    for side in sides {
      for source in side {
        innerCuts += side.filter { network.blocks(source, to: $0) }.map {
          TestNotes.Link(from: source, to: $0)
        }
      }
    }
  }

  /// Each network that a test makes during a run, with the first step that follows it.
  static func changes(in run: ViewerRun, of servers: [ServerID], by notes: TestNotes, _ symbols: TraceSymbols)
    -> [(step: Int, network: ViewerNetwork)]
  {
    var pending = notes.linkChanges[...]
    var network = TestNetwork()
    var voters = servers
    var changes: [(step: Int, network: ViewerNetwork)] = []
    for (step, record) in run.steps.enumerated() where !pending.isEmpty {
      let line = record.event.position
      let due = pending.prefix { $0.event.file == line.file && $0.event < line }
      pending = pending.dropFirst(due.count)
      for change in due { notes.apply(changes: change.numbers, to: &network.cutLinks) }
      if let members = record.after.configuration.value {
        voters = symbols[members].voters.map(symbols.canonical)
      }
      guard !due.isEmpty else { continue }
      changes.append((step, ViewerNetwork(network, of: servers) { network.cutsOff($0, among: voters) }))
    }
    return changes
  }

  /// Writes the members of `NetworkData`.
  func write(to json: inout JSONWriter, lane: (ServerID) -> Int) {
    json.array("sides") { json in
      for side in sides { json.row(side.map(lane)) }
    }
    json.member("cutOff", cutOff.map(lane))
    json.array("cuts") { json in
      for link in innerCuts { json.row([lane(link.source), lane(link.destination)]) }
    }
  }
}
