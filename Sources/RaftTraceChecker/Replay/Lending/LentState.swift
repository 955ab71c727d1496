/// The cells that hold the state of one server and its group, while `Replay` lends it to the rules for an event.
final class LentState {
  let current: CurrentEvent
  /// What the server's lines have shown before the event, without `implied`.
  let carried = Cell(CarriedState())
  /// The term, role, vote and configuration that a correct server would have.
  let implied = Cell(CarriedState().implied)
  /// The requests that the event may answer; empty if they are unknown.
  let answered = Cell([OpenRequest]())
  let server = ReplayedServer.Cells()
  let process = ReplayedProcess.Cells()
  let group = ReplayedGroup.Cells()
  /// The slot of the event's own server is unused in it; `Peers` reads any slot.
  let otherServers = Cell(ReplayedServers())
  let quorumRecord: Cell<QuorumRecord>
  let outdatedTerms = Cell(OutdatedTerms())
  let sentMessages = Cell(SentMessages())
  let findings = Cell(ReplayFindings())

  init(symbols: TraceSymbols) {
    current = CurrentEvent(symbols: symbols)
    quorumRecord = Cell(QuorumRecord(symbols: symbols))
  }

  func borrow(_ servers: inout ReplayedServers, slot: Int, _ state: inout CarriedState) {
    servers.lasting[slot].exchange(with: server)
    servers.processes[slot].exchange(with: process)
    otherServers.exchange(&servers)
    implied.exchange(&state.implied)
    carried.exchange(&state)
    var none: [OpenRequest] = []
    answered.exchange(&none)
  }

  func giveBack(_ servers: inout ReplayedServers, slot: Int, _ state: inout CarriedState) {
    carried.exchange(&state)
    implied.exchange(&state.implied)
    otherServers.exchange(&servers)
    servers.lasting[slot].exchange(with: server)
    servers.processes[slot].exchange(with: process)
  }

  /// The first call borrows what several servers share, and the second gives it back.
  func exchange(_ shared: inout Replay.Shared, _ replayed: inout ReplayedGroup) {
    replayed.exchange(with: group)
    quorumRecord.exchange(&shared.quorums)
    outdatedTerms.exchange(&shared.outdatedTerms)
    sentMessages.exchange(&shared.sent)
    findings.exchange(&shared.findings)
  }
}
