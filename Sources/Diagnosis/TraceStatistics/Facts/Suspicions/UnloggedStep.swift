package import TraceEvents
import TraceHistory

/// A line that is possible only after a step that the program always logs, and that has no line.
package struct UnloggedStep: ServerFact {
  package var server: ServerID
  package var shown: Statement
  package var step: MissingStep?
  package var lines: [SourcePosition] = []

  package init(server: ServerID, shown: Statement, step: MissingStep?, lines: [SourcePosition]) {
    self.server = server
    self.shown = shown
    self.step = step
    self.lines = lines
  }
}
