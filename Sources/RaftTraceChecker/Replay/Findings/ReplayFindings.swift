/// Collects what the rules find, and counts their checks.
struct ReplayFindings {
  /// Without its refutations, its deviations and its status.
  var result = ConformanceResult(status: .inconclusive)
  var partial = PartialReplayResult()
  var sample = FindingSample<PendingRefutation>(maximum: 200)
  /// Those that need no rejected step, because they hold whatever lines are missing.
  var contradictions = FindingSample<Finding>()
  /// The lines that are impossible unless a line is missing, in inputs that may lack one.
  var unexplained = FindingSample<Finding>()
  var deviations = DeviationTally()
  /// For some rules, the latest step that probably breaks it.
  var suspects: [Rule: Finding] = [:]
  /// By `Rule.number`, how often a rule was tested for the property that repeats it.
  var testCounts = [Int](repeating: 0, count: Rule.allCases.count)
  /// The further tests that read the trace as written.
  var writtenTestCounts = [Int](repeating: 0, count: Rule.allCases.count)
  /// The latest line that lacked a step.
  var lastRejected: SourcePosition?
  private(set) var inputsWithMissingLines: Set<Int> = []
  private(set) var serversWithMissingLines: Set<ServerID> = []
  var hasRejectedWholeInput = false

  mutating func count(_ event: TraceEvent, isComplete: Bool) {
    result.replayedEvents += 1
    guard !isComplete else { return }
    partial.events += 1
    partial.loggedSteps.formUnion(event.alwaysLogs)
    switch event.kind {
    case .entriesAppended, .committed, .applied: partial.showsReplication = true
    case .messageSent(let message), .messageReceived(let message):
      if message.body.append?.reach != nil { partial.showsReplication = true }
    default: break
    }
  }

  /// A reader may learn late that lines are missing or out of order, which also explains the earlier rejections.
  mutating func noteMissingLines(of server: ServerID, input: Int) {
    guard hasRejectedWholeInput else { return }
    inputsWithMissingLines.insert(input)
    serversWithMissingLines.insert(server)
  }

  mutating func noteGap(input: Int) {
    guard sample.findings.contains(where: { $0.condition?.awaitsDelivery == true }) else { return }
    let earlier = sample.findings
    sample = Self().sample
    for finding in earlier { sample.add(finding.input == input ? finding.withoutDelivery : finding) }
  }

  func hasFinding(at position: SourcePosition) -> Bool {
    sample.findings.contains { $0.refutation.position == position }
  }
}

extension Rule {
  /// Its place in `allCases`; hashing its name for each event would be costly.
  var number: Int { Int(unsafeBitCast(self, to: UInt8.self)) }
}
