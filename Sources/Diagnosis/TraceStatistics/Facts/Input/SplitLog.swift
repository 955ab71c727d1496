package import TraceCore

/// A server whose lines are in several files.
package struct SplitLog: ServerFact {
  package var server: ServerID
  package var files: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server))'s lines are in \(files) files: either one log is split, or two servers have the same name."
  }
}
