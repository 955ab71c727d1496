package import TraceEvents
import TraceHistory

/// The lines at which servers began a new lifetime of their cluster.
package struct LifetimeBeginning: Fact {
  package var origin: ClusterLifetime.Origin
  package var number: Int
  package var servers: [ServerID]
  package var lines: [SourcePosition]

  init(_ lifetime: ClusterLifetime) {
    let beginnings = lifetime.beginnings.sorted(byTime: \.position.time)
    origin = lifetime.origin
    number = lifetime.number
    servers = beginnings.map(\.server).uniqued
    lines = beginnings.map(\.position)
  }

  package var subject: ServerID? { servers.first }
}
