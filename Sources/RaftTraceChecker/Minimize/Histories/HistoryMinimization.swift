import RaftExploration
import TraceFormat

/// Minimizes a history of clients by removing whole operations.
///
/// Removing lines at random would be unsound here: without a write, a correct read looks stale.
struct HistoryMinimization {
  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let target: ViolationTarget
  /// The calls and returns that the checker treats as a history, each completed as the checker completes it.
  private var events: [TraceEvent] = []
  private var histories = KeyHistories()

  /// Returns nil unless the target is a property of clients, whose operations are in one order.
  init?(_ trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget) {
    guard case .property(let name, _) = target, name.isAboutClients else { return nil }
    self.trace = trace
    self.symbols = symbols
    self.target = target
    var selection = ClientEvents()
    var gaps = trace.gaps[...]
    for (place, line) in trace.lines.enumerated() {
      while gaps.first?.before == place { selection.noteGap(input: gaps.removeFirst().input) }
      var event = line.event
      guard selection.accepts(&event, dialect: trace.dialects[line.input], input: line.input, symbols) else {
        continue
      }
      histories.consider(event, followsGap: selection.hasGap(input: line.input))
      events.append(event)
    }
    if events.isEmpty { return nil }
  }

  /// - Parameter report: the check of the whole trace.
  /// - Returns: nil if the trace does not show the target.
  func run(_ report: CheckReport, progress: @escaping (MinimizationProgress) -> Bool) -> Minimization? {
    guard case .property(let name, _) = target,
      let violation = report.violations.first(where: { $0.property == name })
    else { return nil }
    var candidateCount = 0
    let proof =
      violation.property == .linearizability
      ? linearizabilityProof(of: violation) { size in
        defer { candidateCount += 1 }
        return progress(MinimizationProgress(pass: "operations", size: size, oracleCalls: candidateCount))
      } : (calls: violation.witnesses.compactMap(\.clientReturn), isMinimal: true)
    guard let proof else { return nil }
    var result = lines(of: proof.calls, in: violation.group)
    result.acceptance = report.acceptance
    let resultReport = result.check(symbols: symbols)
    guard target.isShown(by: resultReport) else { return nil }
    return Minimization(
      target: target, method: .evidence, before: TraceSize(of: trace, symbols),
      after: TraceSize(of: result, symbols),
      result: result,
      report: resultReport, oracleCalls: candidateCount + 1, isOneMinimal: proof.isMinimal)
  }

  /// An operation, identified by one of its lines.
  fileprivate struct Line: Hashable {
    var position: SourcePosition
    var client: NameID
    var request: UInt64

    init(_ position: SourcePosition, _ operation: ClientOperation) {
      self.position = position
      client = operation.client
      request = operation.request
    }
  }

  private func linearizabilityProof(
    of violation: Finding, allows: @escaping (_ size: Int) -> Bool
  ) -> (calls: [Line], isMinimal: Bool)? {
    guard case .notLinearizable(let key, _) = violation.values else { return nil }
    var found: (calls: [Line], isMinimal: Bool)?
    _ = histories.forEachPartition(symbols) { partition in
      guard partition.group == violation.group, partition.key == key,
        case .violated(var proof) = LinearizabilityProperty.evaluate(partition.register)
      else { return }
      // Progress counts lines, and an operation has two: its call and its return.
      proof.reduce { size, _ in allows(2 * size) }
      let calls = proof.calls + proof.neededFailures(among: partition.failures)
      found = (calls.map { Line($0.position, $0.operation) }, proof.isMinimal)
    }
    return found
  }

  /// The calls and returns of some operations, as a history of its own.
  private func lines(of operations: [Line], in group: GroupID) -> RecordedTrace {
    let wanted = Set(operations)
    var kept: Set<Int> = []
    var calls: [ClientRequest: Int] = [:]
    for (place, event) in events.enumerated() where event.group == group {
      guard let operation = event.kind.operation else { continue }
      let request = ClientRequest(operation, in: event)
      let isWanted = wanted.contains(Line(event.position, operation))
      if case .clientCalled = event.kind {
        calls[request] = place
        if isWanted { kept.insert(place) }
      } else if case let call = calls.removeValue(forKey: request) ?? place, isWanted || kept.contains(call) {
        kept.formUnion([call, place])
      }
    }
    var result = RecordedTrace(dialects: [SourceDialect()])
    let clients = symbols.server(TraceSymbols.clientsName)
    result.lines = kept.sorted().map { place in
      let event = events[place]
      return RecordedTrace.Line(
        TraceEvent(
          group: group, server: clients, position: event.position, kind: event.kind, time: event.time))
    }
    return result
  }
}

extension Witness {
  fileprivate var clientReturn: HistoryMinimization.Line? {
    if case .clientAnswered(let operation) = statement {
      HistoryMinimization.Line(position, operation)
    } else {
      nil
    }
  }
}
