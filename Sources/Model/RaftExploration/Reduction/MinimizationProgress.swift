/// How far a minimization has come.
public struct MinimizationProgress: Sendable {
  /// The name of the current pass, such as "chunks", "servers" or "order".
  public var pass: StaticString
  /// The number of events or steps in the shortest candidate so far.
  public var size: Int
  /// The number of candidates tested so far.
  public var oracleCalls: Int
  /// Whether the search is in the middle of a candidate, or before the first, so that only the time may stop it.
  package var isWaiting = false

  public init(pass: StaticString, size: Int, oracleCalls: Int) {
    self.pass = pass
    self.size = size
    self.oracleCalls = oracleCalls
  }
}

extension MinimizationProgress {
  /// The same progress, reported again during a long piece of work.
  package var waiting: MinimizationProgress {
    var progress = self
    progress.isWaiting = true
    return progress
  }
}
