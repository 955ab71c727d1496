/// The description of the replay in `raft-trace explain`.
package enum ConformanceDescription {
  /// Another name of the layer, which `--only` and `explain` accept.
  package static let otherName = "Raft"
  /// The name of the layer in reports, and as the argument of `--only` and `explain`.
  package static let name = "Conformance"
  /// As `PropertyDescription.sentence`.
  package static let sentence = "every step is allowed by Raft"
  package static let reference = "Raft §5, Figure 2"
  public static let why = """
    Each server's events are replayed against the rules of Figure 2. An event that no Raft action explains, given the \
    events before it, is a violation even if no cluster-wide property is violated yet. It is the first faulty step; \
    consequences such as two leaders or a lost entry come later.
    A step that differs from the paper but is not proven unsafe is a deviation. It is a warning and not a violation.
    The replay allows any value for a field that is not shown, and any events where lines may be missing. It rejects an \
    event only if no execution of Raft is consistent with the trace.
    A server log shows only some steps. Its terms, roles and votes are replayed, and any other steps may lie between two \
    lines. If a line needs a step that the program always logs, and that step has no line, the result is the warning \
    MissingStep. With --complete it is a violation or a deviation.
    Six of the rules need no messages: they compare a vote, an election, a change of a log or a commit with what the other \
    servers showed in that term. --every-step declares what a count of votes or copies needs.
    The replay does not run the model of explore. It tracks what is known about each server, and calls the same functions as the \
    model for the conditions that both evaluate.
    """
  /// What a trace must show for the replay to be effective, as list items.
  package static let needs = [
    "a server's state at each event: term, role, vote, last log entry, commit index",
    "the messages that the server receives and sends",
    "optionally a leader's nextIndex and matchIndex, and how it serves reads",
    "a declaration that no event of the recorded kinds is missing (the dialect's isComplete), or of the steps that are always logged (alwaysLogs)",
  ]
  /// The folder that holds the replay, from the package's root.
  package static let sourceFolder = "Sources/RaftTraceChecker/Replay"
}
