package import TraceEvents
package import TraceHistory

/// The end of a leadership, and how long the group then had no leader.
package struct Failover: ServerFact {
  package var end: ClusterHistory.LeadershipEnd
  package var outage: ClusterHistory.Outage?

  package var server: ServerID { end.server }
  package var mainLine: SourcePosition? { end.datingLines.first }

  package var lines: [SourcePosition] {
    get { end.lines }
    set { end.lines = newValue }
  }
}
