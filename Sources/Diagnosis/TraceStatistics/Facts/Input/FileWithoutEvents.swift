package import TraceCore

/// A file in which no line was recognized.
package struct FileWithoutEvents: Fact {
  package var file: FileID
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(file)) has no recognized Raft events."
  }
}
