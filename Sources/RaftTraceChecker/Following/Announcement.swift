/// A finding that is reported while the input is still growing.
package indirect enum Announcement: Sendable {
  case violation(Finding)
  /// A violation unless later lines take back this premise.
  case suspicion(Finding, Needs)
  /// An earlier suspicion that is now proven.
  case confirmation(Finding)

  case warning(ClusterWarning)
  /// The state of the cluster, its leader or its affected servers have changed.
  case state(Phase)
  /// A leader was elected; the number is an index into the group's `history.leaderships`.
  case leader(Int, in: StatisticsReport.Group)
  case incident(Incident, in: StatisticsReport.Group)
  /// An incident that was reported as ongoing has ended.
  case recovery(Incident, in: StatisticsReport.Group)
  /// The first lines that deviate from a rule.
  case deviation(ReplayDeviation)
  /// An earlier violation or suspicion that later lines have explained.
  case withdrawal(Finding)
  /// Further violations of a property are counted but not kept; nil stands for the replay.
  case limitReached(PropertyKind?)
}
