package import RaftTraceChecker
import TraceFormat

/// A line that the report cites, as a diagram marks it.
package struct StoryMark: Sendable {
  package enum Part: String, Sendable {
    case cause
    case proof
    /// The line connects the cause with the proof, as a vote does.
    case context
    /// The line completes the proof of a further violation.
    case consequence
    /// The line is evidence for a warning, in a trace without a violation.
    case warning
  }

  package var position: SourcePosition
  /// Nil if a warning is about no particular server.
  package var server: ServerID?
  package var part: Part
  /// Counted from 1 in the order of the report, or for warnings of the diagram; nil for context and consequences.
  package var number: Int?
  /// The report's word for the part: "proof", "cause", "trigger", "suspect", "warning", or "violates" with a property.
  package var word: String
  /// What the line shows, in the report's words and without a full stop.
  package var sentences: [String]
  /// The shortest unambiguous `file:line`.
  package var location: String
  package var statements: [Statement] = []

  package init(
    position: SourcePosition, server: ServerID? = nil, part: Part, number: Int? = nil, word: String,
    sentences: [String], location: String, statements: [Statement] = []
  ) {
    self.position = position
    self.server = server
    self.part = part
    self.number = number
    self.word = word
    self.sentences = sentences
    self.location = location
    self.statements = statements
  }

  package var sentence: String { sentences.joined(separator: "; ") }

  /// The line's part in a violation, as a diagram names it; nil if the line is only evidence.
  package var role: String? {
    part == .context || ["evidence", "warning", "origin"].contains(word) ? nil : word
  }

  /// How well an event of the marked line fits the mark; one line can hold several events.
  package func fit(_ event: TraceEvent) -> Int {
    (event.server == server ? 2 : 0) + (statements.contains { $0.isShown(by: event.kind) } ? 1 : 0)
  }
}

extension Statement {
  fileprivate func isShown(by kind: EventKind) -> Bool {
    switch (self, kind) {
    case (.started, .start), (.stopped, .stop), (.stopped, .crash), (.becameLeader, .roleChanged(.leader)),
      (.leads, .roleChanged(.leader)), (.becameCandidate, .roleChanged(.candidate)), (.roleIs, .roleChanged),
      (.voted, .voteDecided), (.followsLeader, .leaderObserved), (.appended, .entriesAppended),
      (.entryFollows, .entriesAppended), (.truncated, .logTruncated), (.committed, .committed),
      (.commitIs, .committed), (.applied, .applied), (.received, .messageReceived), (.sent, .messageSent),
      (.countedVote, .messageReceived), (.hearsAcknowledgement, .messageReceived),
      (.acknowledged, .messageSent), (.clientCalled, .clientCalled), (.clientAnswered, .clientReturned):
      true
    default: false
    }
  }

  /// The log index that the statement is about, if there is one.
  package var logIndex: LogIndex? {
    switch self {
    case .appended(let entry), .entryFollows(let entry, _), .applied(let entry): entry.index
    case .acknowledged(let index), .verified(let index), .truncated(let index), .committed(let index, _),
      .appliedThrough(let index), .stateHash(let index, _), .hearsAcknowledgement(_, let index),
      .commitIs(let index):
      index
    case .askedToAppend(let previous): previous.index
    case .logEnd(let end): end.index.value
    default: nil
    }
  }
}
