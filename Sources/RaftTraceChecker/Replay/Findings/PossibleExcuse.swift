/// What later lines could show that would excuse a violation.
package enum PossibleExcuse: String, Sendable {
  /// The other servers also restart without their state, as they do when a cluster is set up again.
  case clusterRecreated
  /// The membership changes, although the trace has shown only one configuration so far.
  case membershipChanged
  /// A server writes to its disk without logging it.
  case writesAreNotLogged
}
