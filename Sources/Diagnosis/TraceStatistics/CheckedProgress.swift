package import TraceEvents
package import TraceHistory

/// The stalls that a check has found in a group, which the claims and the answers cite.
package struct CheckedProgress {
  /// Whether the trace is a recording of a test, whose faults are deliberate.
  package var isRecordedTest = false
  /// The required steps that did not happen in an implementer's run.
  package var stalls: [(term: Term, fact: any Fact)] = []
  /// The stuck followers, stalled commits and stalled state machines, in any kind of trace.
  package var standstills: [(kind: WarningKind, fact: any Fact)] = []

  package init() {}

  var isEmpty: Bool { !isRecordedTest && stalls.isEmpty && standstills.isEmpty }

  func standstills(_ kind: WarningKind) -> [any Fact] { standstills.filter { $0.kind == kind }.map(\.fact) }

  mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    for i in stalls.indices { stalls[i].fact.relocate(move) }
    for i in standstills.indices { standstills[i].fact.relocate(move) }
  }
}
