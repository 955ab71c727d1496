/// Lines that could have decided something, and that a check could not use.
package struct UnusedEvidence: Hashable, Sendable {
  package enum Reason: String, CaseIterable, Sendable {
    /// A server leads or commits while its configuration is unknown.
    case unknownConfiguration
    /// The membership seems to change, and no line shows when.
    case unrecordedChange
    /// The index of a configuration's entry is needed.
    case unknownChangeIndex
    /// A server proposes a change, and no line shows which term it leads.
    case unknownChangeTerm
    /// The header does not declare that every message has a line.
    case undeclaredMessages
    /// A server's messages come without a start as a follower before them.
    case missingStart
    /// A message lacks its receiver, or a request its term.
    case incompleteMessage
    /// The header does not declare that every operation of a client has a line.
    case undeclaredOperations
    /// Clients' operations at different servers have no known order.
    case unorderedOperations
    /// A server has entries that no line appended, so the trace is not read as written.
    case omittedEntries
    /// A complete trace shows entries that no line appended, which an unrecorded snapshot would explain.
    case unexplainedEntries
    /// No follower appends an entry, so the trace is not read as written.
    case omittedFollowers
    /// The lines do not show who held the entries that leaders commit, or who voted for them.
    case uncountedCopies = "unorderedReplicas"
    case uncountedVotes
    /// The prints of one command differ in the same way in every entry.
    case commandForms
    /// A command is printed with an address or an ellipsis in place of a part.
    case partialCommands
    /// After a gap, a server's steps are checked only as far as its later lines show its state.
    case stepsAfterGap
    /// A missing line may have been any write.
    case operationsAfterGap
  }

  package let reason: Reason
  package let server: ServerID?
  /// The first such line.
  package let position: SourcePosition

  package init(_ reason: Reason, server: ServerID?, at position: SourcePosition) {
    self.reason = reason
    self.server = server
    self.position = position
  }
}

extension [UnusedEvidence] {
  /// Keeps the first line for each reason.
  package mutating func note(_ reason: UnusedEvidence.Reason, server: ServerID?, at position: SourcePosition)
  {
    if !contains(where: { $0.reason == reason }) {
      append(UnusedEvidence(reason, server: server, at: position))
    }
  }

  package mutating func note(_ reason: UnusedEvidence.Reason, at event: TraceEvent) {
    note(reason, server: event.server, at: event.position)
  }
}
