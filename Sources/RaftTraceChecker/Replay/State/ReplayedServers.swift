/// The state of all servers, by slot.
struct ReplayedServers {
  var lasting: [ReplayedServer] = []
  var processes: [ReplayedProcess] = []

  var slots: Range<Int> { lasting.indices }

  /// This runs for each event, and the span spares it a copy of the server.
  func hasLines(in slot: Int) -> Bool {
    let all = lasting.span
    return all[slot].recording.key != nil
  }

  mutating func extend(through slot: Int) {
    while lasting.count <= slot {
      lasting.append(.blank)
      processes.append(.blank)
    }
  }

  mutating func noteGap(in slot: Int) {
    lasting[slot] = lasting[slot].afterGap(hadEveryStep: processes[slot].previousStep.position != nil)
    processes[slot] = .blank
  }
}
