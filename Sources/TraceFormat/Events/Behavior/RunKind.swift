/// What produced a trace, which decides who reads its report.
package enum RunKind: String, CaseIterable, Sendable {
  /// The logs or data directories of a running cluster.
  case cluster
  /// A test or a simulation of an implementation.
  case test
  /// The states of a specification, from a model checker.
  case model
}
