/// How far a minimization has come.
public struct MinimizationProgress: Sendable {
  /// The name of the current pass, such as "chunks", "servers" or "order".
  public var pass: StaticString
  /// The number of events or steps in the shortest candidate so far.
  public var size: Int
  /// The number of candidates tested so far.
  public var oracleCalls: Int

  public init(pass: StaticString, size: Int, oracleCalls: Int) {
    self.pass = pass
    self.size = size
    self.oracleCalls = oracleCalls
  }
}
