package import TraceCore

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
  /// Whether a violation is proven or suspected in any lifetime of the cluster.
  package var isInDoubt = false

  package init() {}
}
