import TraceIO

extension PropertyKind {
  public static let linearizability = PropertyKind(
    name: "Linearizability", checkedBy: LinearizabilityProperty.self,
    sentence: "clients see each key as one register that changes atomically during each write",
    reference: "Raft §8; dissertation §6.3",
    why: """
      After a write is acknowledged or a value is read, no later read may return an older value. If one does, a server \
      answered from stale state or the write was lost.
      """,
    needs: ["client reads and writes of a key, with their values"], isAboutClients: true)
}

/// Clients see each key as one register, on which each operation takes effect at one moment between its call and its return.
///
/// Raft §8; dissertation §6.3 · Herlihy, Wing: Linearizability (1990).
///
/// Keys are checked separately (`KeyHistories`). An operation of unknown outcome may take effect at any later moment, or never;
/// one that failed has no effect. The initial value of a key is unknown. The property holds only if every read was checked.
package struct LinearizabilityProperty: FactProperty {
  package enum Judgement {
    case linearizable
    case violated(LinearizabilityProof)
    case gaveUp
    case hasUnseenWriter
  }

  /// The most operations that a report lists.
  private static let witnessMaximum = 12
  /// The total size of the candidates that are tried to make the proof of a report short.
  private static let proofEffortMaximum = 1 << 17

  private var histories = KeyHistories()
  /// Whether the next event follows a line of its history that could not be read.
  private var followsGap = false
  /// Whether the servers themselves have recorded every operation.
  private var showsEveryWriter = true

  mutating func prepare(followsGap: Bool) { self.followsGap = followsGap }

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    // Unordered lines of servers come only from `ServerHistories`, which has arranged them.
    histories.joinsFiles = !context.dialect.isOrdered && !context.symbols.areClients(event.server)
    histories.consider(event, followsGap: followsGap)
    if context.symbols.areClients(event.server) { showsEveryWriter = false }
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    let symbols = names.symbols
    let needs = histories.forEachPartition(symbols) { partition in
      let register = partition.register
      guard register.factCount > 0 else { return }
      switch Self.evaluate(register) {
      case .linearizable: findings.tested(register.factCount)
      case .violated(let proof):
        findings.tested(register.factCount)
        findings.violate(Self.violation(proof, of: partition, symbols))
      case .hasUnseenWriter:
        findings.lacks(Needs.everyOperation.evidence)
        if showsEveryWriter { Self.judgeForeignValues(in: partition, symbols, &findings) }
      case .gaveUp:
        let key = partition.key.map { "key \(ReadingError.quote(symbols[$0]))" } ?? "the register"
        findings.giveUp(
          "the search for an order of the \(register.calls.count) operations on \(key) was abandoned after \(register.stepMaximum) steps",
          wanting: "a history with fewer overlapping operations")
      }
    }
    for need in needs { findings.lacks(need) }
    if histories.isFull {
      findings.giveUp(
        "only the first \(KeyHistories.operationMaximum) operations were checked",
        wanting: "a shorter history")
    }
    if findings.violationCount == 0, let need = findings.lacking.first {
      findings.retract(findings.facts, forWantOf: need)
    }
  }

  /// A read of a value that nobody wrote does not excuse the other reads.
  private static func judgeForeignValues(
    in partition: KeyHistories.Partition, _ symbols: TraceSymbols, _ findings: inout Findings
  ) {
    let calls = partition.register.calls
    let foreign = Set(partition.register.foreignFinders.filter { calls[$0].written == nil })
    if case .violated(let proof) = evaluate(
      partition.register.part(calls.indices.filter { !foreign.contains($0) }))
    {
      return findings.violate(violation(proof, of: partition, symbols))
    }
    guard let read = foreign.min().map({ calls[$0] }) else { return }
    let line = Witness(
      position: read.position, server: symbols.server(TraceSymbols.clientsName),
      statement: .clientAnswered(read.operation))
    let violation = Finding(
      property: .linearizability, group: partition.group, values: .readOfUnwrittenValue, witnesses: [line])
    // A write from before the trace may still have been in a log.
    findings.doubt(violation, needing: .everyOperation)
  }

  /// Searches the whole register.
  ///
  /// If the search is given up, a small part near where it got stuck may still be a proof.
  package static func evaluate(_ register: Register) -> Judgement {
    var budget = register.stepMaximum
    let verdict = register.verdict(budget: &budget)
    switch verdict {
    case .linearizable: return .linearizable
    case .hasUnseenWriter: return .hasUnseenWriter
    case .violated(let moment), .gaveUp(let moment):
      var proof = LinearizabilityProof(register)
      return proof.findWindow(around: moment) || verdict == .violated(after: moment)
        ? .violated(proof) : .gaveUp
    }
  }

  private static func violation(
    _ proof: LinearizabilityProof, of partition: KeyHistories.Partition, _ symbols: TraceSymbols
  ) -> Finding {
    var proof = proof
    var effort = 0
    proof.reduce { _, size in
      effort += size
      return effort <= proofEffortMaximum
    }
    let calls = proof.calls + proof.neededFailures(among: partition.failures)
    let last = proof.calls.filter { $0.found != nil && !$0.isIndefinite }.max { $0.returned < $1.returned }
    let clients = symbols.server(TraceSymbols.clientsName)
    let witnesses = calls.sorted { $0.shownMoment < $1.shownMoment }.suffix(witnessMaximum).map { call in
      let hasAnswer =
        call.operation.outcome == .known(.succeeded) || call.operation.outcome == .known(.failed)
      return Witness(
        position: call.position, server: clients,
        statement: hasAnswer ? .clientAnswered(call.operation) : .clientCalled(call.operation))
    }
    var violation = Finding(
      property: .linearizability, group: partition.group,
      values: .notLinearizable(partition.key, operations: calls.count),
      witnesses: witnesses, firstUnexplained: last?.position)
    violation.readChoice = last.flatMap { ReadChoice($0, in: partition.register) }
    return violation
  }
}

extension ClientCall {
  /// The moment of the line that a report shows for the operation.
  fileprivate var shownMoment: Int { isIndefinite ? called : returned }
}
