package import TraceEvents
package import TraceHistory

/// A follower that kept rejecting entries, or a commit index or state machine that stalled, in any kind of source.
package struct ReplicationStall: ServerFact {
  /// With the servers' canonical IDs.
  package var step: ProgressFailure
  package var lines: [SourcePosition]

  package var server: ServerID { step.peer ?? step.server }
  /// The watch counts only the rejections after the first.
  package var rejections: Int { step.count + 1 }
}

extension GroupRecord {
  func stalls(_ kind: WarningKind) -> [ReplicationStall] {
    standstills.filter { $0.warningKind == kind }.map { shown in
      var step = shown
      step.server = symbols.canonical(shown.server)
      step.peer = shown.peer.map(symbols.canonical)
      step.voters = shown.voters.map(symbols.canonical).sorted(by: isBefore)
      return ReplicationStall(step: step, lines: step.lines)
    }
  }
}
