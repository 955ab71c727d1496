import RaftTraceChecker
import TraceFormat

/// The links that a test has cut at each of some events, and the servers that these cut off.
struct LinkHistory {
  struct State {
    var network = TestNetwork()
    var down: Set<ServerID> = []
    var cutOff: Set<ServerID> = []
    var cut = LinkCut()

    /// Whether a message that is sent now cannot arrive.
    func stops(_ sender: ServerID, to receiver: ServerID) -> Bool {
      network.blocks(sender, to: receiver) || down.contains(receiver)
    }
  }

  /// One for each event.
  private var states: [State]

  init(of events: [SelectedEvent], servers: [ServerID], by notes: TestNotes, _ symbols: TraceSymbols) {
    var changes = notes.linkChanges[...]
    var state = State()
    var members: (id: ConfigurationID, term: Term)?
    states = Array(repeating: state, count: events.count)
    guard events.areFromOneFile else { return }
    for place in events.indices.sorted(by: { events[$0].ordinal < events[$1].ordinal }) {
      let selected = events[place]
      let server = selected.event.server
      var hasChanged = state.down.contains(server) != selected.after.isStopped
      if hasChanged { state.down.formSymmetricDifference([server]) }
      while let change = changes.first, change.event < selected.event.position {
        notes.apply(changes: change.numbers, to: &state.network.cutLinks)
        changes.removeFirst()
        hasChanged = true
      }
      if let term = selected.after.ledTerm, let id = selected.after.configuration.value,
        term >= members?.term ?? .zero
      {
        hasChanged = hasChanged || id != members?.id
        members = (id, term)
      }
      if hasChanged {
        let voters = members.map { symbols[$0.id].voters.map(symbols.canonical) } ?? servers
        state.cutOff = state.network.cutOff(of: servers, voters: voters, down: state.down)
        state.cut = LinkCut(state.network, servers: servers, voters: voters)
      }
      states[place] = state
    }
  }

  subscript(place: Int) -> State { states[place] }
}

extension TestNetwork {
  /// The running servers that are cut off.
  func cutOff(of servers: [ServerID], voters: [ServerID], down: Set<ServerID>) -> Set<ServerID> {
    guard !cutLinks.isEmpty else { return [] }
    return Set(servers.filter { !down.contains($0) && cutsOff($0, among: voters, isDown: down.contains) })
  }
}
