/// All that the replay remembers of the lines so far; the rules change it in place.
final class ReplayMemory {
  var findings = ReplayFindings()
  var quorums: QuorumRecord
  var outdatedTerms = OutdatedTerms()
  var repeatedCampaigns = RepeatedCampaigns()
  var sent = SentMessages()
  /// By slot.
  private(set) var servers: [ReplayedServer] = []
  var processes: [ReplayedProcess] = []
  /// By the number of the group.
  private(set) var groups: [ReplayedGroup] = []

  /// Their copies share each indirect part until they change it, which matters in a store of many groups.
  let blankServer = ReplayedServer()
  let blankProcess = ReplayedProcess()
  let blankGroup = ReplayedGroup()

  init(quorums: QuorumRecord) { self.quorums = quorums }

  /// One that continues independently.
  func copy() -> ReplayMemory {
    let copy = ReplayMemory(quorums: quorums)
    copy.findings = findings
    copy.outdatedTerms = outdatedTerms
    copy.repeatedCampaigns = repeatedCampaigns
    copy.sent = sent
    copy.servers = servers.map { $0.copy() }
    copy.processes = processes.map { $0.copy() }
    copy.groups = groups.map { $0.copy() }
    return copy
  }

  /// Makes room for a server and its group.
  func include(slot: Int, group: Int) {
    while servers.count <= slot {
      servers.append(blankServer.copy())
      processes.append(blankProcess.copy())
    }
    while groups.count <= group { groups.append(blankGroup.copy()) }
  }

  /// Only a server's stored term and its votes outlast a gap; the later lines give new bounds.
  func noteGap(in slot: Int) {
    let earlier = servers[slot]
    let server = blankServer.copy()
    server.recording = earlier.recording.afterGap(hadEveryStep: processes[slot].previousStep.position != nil)
    server.implied = earlier.implied
    server.bootstrapIndex = earlier.bootstrapIndex
    server.promises.term = earlier.promises.term
    server.promises.votes = earlier.promises.votes
    server.promises.disk = earlier.promises.disk
    server.promises.disk.forgetProcess()
    server.logHistory.hasOwnLines = earlier.logHistory.hasOwnLines
    servers[slot] = server
    processes[slot] = blankProcess.copy()
  }

  /// Keeps of a process only what its messages have shown.
  func forgetSteps(in slot: Int) {
    let earlier = processes[slot]
    let process = blankProcess.copy()
    process.enteredTerm = earlier.enteredTerm
    process.openRequests = earlier.openRequests
    process.inputs = earlier.inputs
    process.sentTerms = earlier.sentTerms
    processes[slot] = process
  }

  /// Keeps of a process only what the lines after a summary may complete.
  func skip(_ removed: RemovedSteps, in slot: Int) {
    let earlier = processes[slot]
    let process = blankProcess.copy()
    processes[slot] = process
    guard removed == .steps else { return }
    process.openRequests = earlier.openRequests
    process.openReads = earlier.openReads
    process.openChanges = earlier.openChanges
    process.ownSnapshots.received = earlier.ownSnapshots.received
  }
}
