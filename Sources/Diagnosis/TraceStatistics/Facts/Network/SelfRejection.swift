package import TraceEvents
import TraceHistory

/// A server that received its own vote requests, as if they came from a peer.
///
/// `Reachability.selfRefusals()` finds it, and NetworkFacts.swift words it. `lines` has the first refusal and the last.
package struct SelfRejection: ServerFact {
  package var server: ServerID
  package var count: Int
  package var lines: [SourcePosition] = []
}
