public import TraceCore

/// A step that must have happened before a line, and that has no line although its program always logs it.
public struct MissingStep: Hashable, Sendable {
  public var step: LoggedStep
  /// The term that the step belongs to, if it is known.
  public var term: Term?
  /// The candidate of a vote or of a vote request.
  public var candidate: ServerID?

  public init(_ step: LoggedStep, term: Term? = nil, candidate: ServerID? = nil) {
    self.step = step
    self.term = term
    self.candidate = candidate
  }
}
