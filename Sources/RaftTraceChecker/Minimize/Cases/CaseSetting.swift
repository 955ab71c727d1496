import TraceFormat

/// The "Given" and "When" of a failing case.
package struct CaseSetting {
  package internal(set) var given: GivenState
  package private(set) var inputs: [CaseInput]
  /// Nil if the step depends on no other server, or if recorded messages say all that it depends on.
  package let peers: StepSituation.Peers?

  /// Nil if no input is recorded or implied.
  init?(_ record: StepRecord) {
    let trigger = StepTrigger(record)
    guard !trigger.inputs.isEmpty else { return nil }
    given = GivenState(before: trigger.first, record, inputs: trigger.inputs)
    inputs = trigger.inputs
    peers = trigger.peers
    // A leader has created the entry that it commits.
    if let index = record.step.statement.commitIndex, index > given.lastKnownIndex,
      record.leads(before: trigger.first), !trigger.isOwnStep
    {
      inputs.insert(.commands(through: index, nil), at: 0)
    }
  }

  /// The inputs, once for each request that may be the implied one.
  var alternatives: [[CaseInput]] {
    guard case .impliedRequest(let requests)? = inputs.last else { return [inputs] }
    return requests.map { inputs.dropLast() + [.impliedRequest([$0])] }
  }

  mutating func keepAlternatives(_ kept: [[CaseInput]]) {
    guard case .impliedRequest? = inputs.last else { return }
    inputs[inputs.count - 1] = .impliedRequest(kept.flatMap { $0.last?.messages ?? [] })
  }
}
