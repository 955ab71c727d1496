import TraceEvents

/// A leader sends as many pending entries as fit in a message.
///
/// Raft §5.3 and Figure 2 (Leaders).
package enum EntriesSent: Invariant {
  package static let sentence = "a leader sends as many pending entries as fit in a message"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [.sent(.appendEntriesRequest)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, !context.aspects.contains(.sendHeartbeat) else { return .notConcerned }
    let lacking = context.firstSent(in: after) { packet in
      packet.kind == .appendEntriesRequest && packet.lastNewIndex < before[i].log.lastIndex
        && packet.entries.count < Int(context.options.entriesPerMessageMaximum)
    }
    guard let lacking else { return .held }
    return .violated(
      "\(i.modelName) does not send \(lacking.destination.modelName) the entries that come next")
  }
}
