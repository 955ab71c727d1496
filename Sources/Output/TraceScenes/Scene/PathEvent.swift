package import TraceFormat

/// The event of one step of a `StatePath`, in words; `StateGraph.Step` publishes it and documents its fields.
package struct PathEvent {
  /// How informative the state after an event is; the last case is the most informative.
  package enum Importance: Int, Comparable, Sendable {
    case minor
    /// A vote, an append or a commit.
    case progress
    case campaign
    /// A server loses entries or its leadership.
    case loss
    case cited
    case fault
    case election

    package static func < (a: Self, b: Self) -> Bool { a.rawValue < b.rawValue }
  }

  package var number: Int
  package var label: String
  package var location: String
  package var witnesses: [Int]
  package var mark: StoryMark.Part?
  package var shortLocation: String
  package var importance: Importance
  package var position: SourcePosition?
}
