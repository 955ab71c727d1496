package import RaftTraceChecker
import TraceFormat

/// Words one line of a run as a sentence; a line that only shows a state is worded as the change that it is.
package struct StepWords {
  /// A longer log is given by its end.
  private static let listedEntryMaximum = LogIndex(12)

  private let labels: EventLabels
  private var sentences: Sentences { labels.sentences }

  package init(_ sentences: Sentences) { labels = EventLabels(sentences) }

  /// - Parameter before: nil for a server's first line.
  package func sentence(for event: TraceEvent, from before: KnownState?, to after: KnownState) -> String {
    "\(sentences.name(event.server)) \(predicate(for: event, from: before, to: after))."
  }

  private func predicate(for event: TraceEvent, from before: KnownState?, to after: KnownState) -> String {
    if let removed = event.summarizes {
      let facts = (removed == .restart ? ["has restarted"] : []) + facts(about: after, of: event.server)
      return facts.isEmpty ? "takes further steps, whose lines show no state" : Numerals.list(facts, "and")
    }
    if event.isStart, before != nil { return "restarts" }
    guard event.kind == .observed else { return labels.label(event, term: after.state.term.exact) }
    let changes = before.map { self.changes(from: $0, to: after, of: event.server) } ?? []
    let clauses = changes.isEmpty ? facts(about: after, of: event.server) : changes
    return clauses.isEmpty ? labels.label(event, term: .unknown) : Numerals.list(clauses, "and")
  }

  private func facts(about known: KnownState, of server: ServerID) -> [String] {
    let state = known.state
    let standing = String(joining: [state.role.value?.word, state.term.value.map { "in term \($0)" }])
    let holdings = [
      vote(in: state, of: server).map { "a vote for \($0)" }, log(of: known),
      state.commitIndex.value.flatMap { $0 > .zero ? "commit index \($0)" : nil },
    ].compactMap(\.self)
    guard !holdings.isEmpty else { return standing.asList.map { "is \($0)" } }
    return [(standing.map { "is \($0) with " } ?? "has ") + Numerals.list(holdings, "and")]
  }

  private func changes(from before: KnownState, to after: KnownState, of server: ServerID) -> [String] {
    let state = after.state
    let hasNewTerm = state.term.showsNews(since: before.state.term)
    var changes: [String?] = []
    if let role = state.role.value, state.role != before.state.role || hasNewTerm {
      changes.append("becomes \(role.word)" + labels.suffix(state.term.exact))
    }
    if hasNewTerm || state.votedFor != before.state.votedFor {
      changes.append(vote(in: state, of: server).map { "votes for \($0)" })
    }
    if after.log.runs != before.log.runs { changes.append(log(of: after).map { "now has \($0)" }) }
    if let commit = state.commitIndex.value, commit > before.state.commitIndex.lowerBound ?? commit {
      changes.append("commits up to entry \(commit)")
    }
    return changes.compactMap(\.self)
  }

  /// Nil for the vote that a candidate's role implies.
  private func vote(in state: ShownState, of server: ServerID) -> String? {
    guard case .known(let candidate?) = state.votedFor, candidate != server || state.role == .known(.follower)
    else {
      return nil
    }
    return sentences.name(candidate, from: server)
  }

  private func log(of known: KnownState) -> String? {
    guard let end = known.state.lastLogIndex.value else { return nil }
    guard end > .zero else { return "an empty log" }
    guard end <= Self.listedEntryMaximum, known.log.end == .known(end), let entries = known.log.allEntries,
      entries.first?.index == LogIndex(1)
    else { return "a log up to \(labels.entry(end, known.state.lastLogTerm))" }
    return "log terms " + entries.compactMap(\.term.value).map { "\($0)" }.joined(separator: " ")
  }
}
