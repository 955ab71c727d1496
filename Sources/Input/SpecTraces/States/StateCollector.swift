package import TraceEvents
import TraceIO

/// Keeps the printed states of an input's behaviors, which the readers otherwise reduce to events and differences.
package final class StateCollector: Sendable {
  private let behaviors = Locked([GroupID: [SpecState]]())

  package init() {}

  package subscript(group: GroupID) -> [SpecState] { behaviors.withLock { $0[group] ?? [] } }

  func add(_ state: SpecState, in group: GroupID) {
    behaviors.withLock { $0[group, default: []].append(state) }
  }
}
