package import TraceEvents

/// What a check has found that keeps a cluster from getting an all-clear.
package struct CheckedSafety {
  /// A proven violation, with the last line of its proof.
  package struct Proof {
    let group: GroupID
    let line: SourcePosition

    package init(in group: GroupID, endingAt line: SourcePosition) {
      self.group = group
      self.line = line
    }
  }

  package var proofs: [Proof] = []
  package var isViolationSuspected = false

  package init() {}
}
