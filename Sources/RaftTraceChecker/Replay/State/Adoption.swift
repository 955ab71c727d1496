/// A higher term that a message brought, until a line shows whether the server has adopted it.
struct Adoption {
  var term: Term
  /// The server's term before the message.
  var from: Term
  /// The message, if it can be ignored without harm, and whether the divergence `mayIgnoreAnswers` covers it.
  var ignorable: (message: Witness, isKnownDivergence: Bool)?
  /// The state from which the replay resumes if the server has ignored it.
  var earlier: TrackedState
  var voteLine: Witness?
  /// Whether a request of the old term may have changed the log since.
  var isBlurred = false
}
