/// How far a minimization has come.
public struct MinimizationProgress: Sendable {
  /// What is being tried, as "chunks", "servers" or "order".
  public var pass: StaticString
  /// Events, or steps of a schedule, that the best candidate so far has.
  public var size: Int
  public var oracleCalls: Int

  public init(pass: StaticString, size: Int, oracleCalls: Int) {
    self.pass = pass
    self.size = size
    self.oracleCalls = oracleCalls
  }
}
