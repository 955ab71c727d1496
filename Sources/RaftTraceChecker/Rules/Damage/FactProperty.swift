/// A property whose violation the events of a trace can prove by themselves, without a model.
///
/// The events of one server arrive in the order of its lines. Events of different servers may arrive in any order, and the
/// outcome must not depend on it: what is compared across servers is compared by term and index.
///
/// Its file also defines its `PropertyKind`. A copy must not share mutable state, because a check may be forked.
protocol FactProperty: SendableMetatype {
  init()

  /// Tells a property about clients whether the next event follows a line of its history that could not be read.
  mutating func prepare(followsGap: Bool)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings)

  /// Draws the conclusions from one group's tree of entries, after the last event; it may be asked again with fewer premises.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings)

  /// Draws the conclusions that need the whole trace.
  mutating func finish(_ names: ServerNames, _ findings: inout Findings)
}

extension FactProperty {
  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {}

  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {}

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {}

  mutating func prepare(followsGap: Bool) {}
}
