package import RaftTraceChecker
import TraceFormat

/// Parts of sentences; what a trace does not show is omitted.
extension Sentences {
  /// An entry as `entry 7 (term 3)`.
  func phrase(_ entry: LogEntry) -> String {
    "entry \(entry.index)" + (details(entry).map { " (\($0))" } ?? "")
  }

  /// What distinguishes an entry from others at the same index; nil if nothing is known.
  func details(_ entry: LogEntry) -> String? {
    let parts = [entry.term.map { "term \($0)" }.value, entry.payload.map { "payload \(phrase($0))" }.value]
    return String(joining: parts, with: ", ")
  }

  /// A command or a state as the trace gave it, or its digest if the text is not known.
  package func phrase(_ payload: PayloadHash) -> String { text(of: payload) ?? payload.description }

  /// The text of a payload, safe to print.
  ///
  /// A shortened text is followed by part of its digest, so that different ones differ.
  package func text(of payload: PayloadHash) -> String? {
    guard let text = symbols.payloadTexts[payload]?.shortened else { return nil }
    let visible = VisibleText.name(String(decoding: text.bytes, as: UTF8.self))
    return text.isShortened ? "\(visible) [\(payload.description.suffix(6))]" : visible
  }

  /// The end of a log, to follow "log"; nil if nothing is known.
  func phrase(_ log: LogEnd) -> String? {
    switch (log.index, log.term) {
    case (.known(.zero), _): "is empty"
    case (.known(let index), let term): "ends at \(phrase(LogEntry(index: index, term: term)))"
    case (.unknown, .known(let term)): "ends in term \(term)"
    case (.unknown, .unknown): nil
    }
  }

  /// The known parts of the recovered state, to follow "starts": ` in term 4 with no vote and an empty log`.
  package func phrase(_ recovered: Recovered, of server: ServerID) -> String {
    var parts: [String] = []
    if case .known(let vote) = recovered.votedFor {
      parts.append(vote.map { "a vote for \(name($0, from: server))" } ?? "no vote")
    }
    if let end = phrase(recovered.lastLog) {
      parts.append(recovered.lastLog.index == .known(.zero) ? "an empty log" : "a log that \(end)")
    }
    if case .known(let index) = recovered.commitIndex { parts.append("commit index \(index)") }
    return phrase(recovered.term, after: "in") + (parts.isEmpty ? "" : " with " + Numerals.list(parts, "and"))
  }

  /// What a finished write put on disk, to follow the server's name.
  func phrase(_ persistence: Persistence) -> String {
    if persistence.lastLogIndex == .known(.zero), !persistence.coversTermAndVote {
      return "has no entries on disk"
    }
    let log = persistence.lastLogIndex.map { "log up to index \($0)" }.value
    return switch (persistence.coversTermAndVote, log) {
    case (true, let log?): "has its term, vote and \(log) on disk"
    case (true, nil): "has its term and vote on disk"
    case (false, let log?): "has its \(log) on disk"
    case (false, nil): "finishes a write to disk"
    }
  }

  /// A space, the preposition and the term; empty if the term is unknown.
  package func phrase(_ term: Observed<Term>, after preposition: String) -> String {
    term.value.map { " \(preposition) term \($0)" } ?? ""
  }

  /// The members of a configuration: `n1, n2 and n3, with learner n4`.
  package func phrase(_ id: ConfigurationID) -> String { phrase(symbols[id]) }

  package func phrase(_ configuration: Configuration) -> String {
    let old = configuration.isJoint ? "\(names(configuration.outgoingVoters)) joint with " : ""
    let word = configuration.learners.count == 1 ? "learner" : "learners"
    let learners = configuration.learners.isEmpty ? "" : ", with \(word) \(names(configuration.learners))"
    return old + names(configuration.voters) + learners
  }

  /// Servers as TLA+ prints a set: `{n1, n2}`.
  package func set(_ servers: [ServerID]) -> String {
    "{\(servers.map { name($0) }.joined(separator: ", "))}"
  }

  package func set(_ id: ConfigurationID) -> String {
    let configuration = symbols[id]
    let old = configuration.isJoint ? "\(set(configuration.outgoingVoters)) joint with " : ""
    let learners = configuration.learners.isEmpty ? "" : " and the learners \(set(configuration.learners))"
    return old + set(configuration.voters) + learners
  }

  /// A list of servers in running text; `none` if it is empty.
  package func names(_ servers: [ServerID]) -> String {
    servers.isEmpty ? "none" : Numerals.list(servers.map { name($0) }, "and")
  }
}
