/// A step that must have happened before a line, and that has no line although its program always logs it.
package struct MissingStep: Hashable, Sendable {
  package var step: LoggedStep
  /// The term that the step belongs to, if it is known.
  package var term: Term?
  /// The candidate of a vote or of a vote request.
  package var candidate: ServerID?

  package init(_ step: LoggedStep, term: Term? = nil, candidate: ServerID? = nil) {
    self.step = step
    self.term = term
    self.candidate = candidate
  }
}
