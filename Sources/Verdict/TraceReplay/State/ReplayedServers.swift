/// The state of all servers, by slot.
struct ReplayedServers {
  var lasting: [ReplayedServer] = []
  var processes: [ReplayedProcess] = []

  var slots: Range<Int> { lasting.indices }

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
