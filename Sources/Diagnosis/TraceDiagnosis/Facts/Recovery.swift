package import TraceCore

/// The line that clears an alarm.
package struct Recovery: Fact {
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String { "The alarm was cleared." }
}
