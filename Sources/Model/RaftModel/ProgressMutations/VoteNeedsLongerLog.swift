package import TraceCore

/// A voter refuses a candidate whose log equals its own.
package struct VoteNeedsLongerLog: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate > voter
  }
}
