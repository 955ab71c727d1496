/// One of the two ways in which a trace is checked; each finds violations that the other cannot.
public enum CheckLayer: String, CaseIterable, Hashable, Sendable {
  /// Checks properties of the whole cluster; a violation consists of lines that contradict each other.
  case facts
  /// The replay of each line against Raft's steps, which finds the first that none of them explains.
  case conformance
}
