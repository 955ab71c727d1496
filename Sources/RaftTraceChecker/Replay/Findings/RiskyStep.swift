/// A step that can break safety, but that real libraries take and most runs survive.
///
/// It is a deviation until the trace shows its harm, and then a violation.
package struct RiskyStep {
  package enum Risk {
    /// A follower has learned that entries are committed, in a term that had not announced them.
    case commit(ClosedRange<LogIndex>, at: ServerID, in: Term)
    /// The step's server may have won a term with votes for a log that it had lost.
    case election(Term)
  }

  package let step: Finding
  package let risk: Risk
  /// The messages that show the harm; nil if only a property can.
  package var harm: [Witness]?
}
