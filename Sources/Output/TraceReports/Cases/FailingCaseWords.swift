import RaftTraceChecker
import TraceFormat

/// Words a failing case with the names of Figure 2; what is unknown is left out.
struct FailingCaseWords {
  /// A longer log is given by its runs of equal terms, of which the last few are shown.
  private static let listedEntryMaximum = LogIndex(12)
  private static let runMaximum = 6

  @Indirect private(set) var failing: FailingCase
  let sentences: Sentences

  init(_ failing: FailingCase, symbols: TraceSymbols) {
    self.failing = failing
    sentences = Sentences(symbols: symbols)
  }

  var server: String { sentences.name(failing.step.server) }

  var given: String? {
    guard let (state, log) = failing.given?.known else {
      return failing.peers.flatMap(words).map { $0 + "." }
    }
    let facts = [vote(in: state), words(for: log, state), commit(in: state), members(in: state)]
    return String(
      joining: [standing(in: state)] + facts + [tally(in: state), failing.peers.flatMap(words)], with: ". "
    ).map { $0 + "." }
  }

  var inputs: [(says: String, line: SourcePosition?)] {
    failing.inputs.map { input in
      switch input {
      case .restart(let line): return ("it restarts", line)
      case .timeout: return ("it starts an election", nil)
      case .call(let operation, let line): return (sentences.asks(operation), line)
      case .impliedRequest(let requests): return (implied(requests: requests), nil)
      case .impliedReplies(let replies): return (implied(replies: replies), nil)
      case .interruption(let message, let line):
        return ("before it replies, it receives \(call(message)) from \(name(message.source))", line)
      case .message(let message, let request, let line):
        let origin = request.map { ", in reply to its \(call($0))" } ?? ""
        return ("it receives \(call(message)) from \(name(message.source))\(origin)", line)
      }
    }
  }

  var actual: String {
    if case .followerLeads? = failing.story.traced?.fault, let message = failing.sent {
      return sends(message)
    }
    switch failing.step.statement {
    case .sent(let message): return sends(message)
    case .applied:
      let previous = failing.lastApplied.map { ", after entry \($0)" } ?? ""
      return sentences.sentence(failing.step.statement, of: failing.step.server) + previous
    case .logEnd, .truncated, .appended:
      if failing.result.state.lastLogIndex.value == .zero { return "its log is empty" }
      if let terms = terms(of: failing.result.log, failing.result.state) {
        return "its log has the terms \(terms)"
      }
    default: break
    }
    return sentences.sentence(failing.step.statement, of: failing.step.server)
  }

  func name(_ other: ServerID) -> String { sentences.name(other, from: failing.step.server) }

  private func sends(_ message: Message) -> String {
    "it sends \(call(message))" + (message.destination.value.map { " to \(name($0))" } ?? "")
  }

  private func standing(in state: ShownState) -> String? {
    let role = state.role.value.map { $0 == .leader ? "the leader" : "a \($0.word)" }
    let term = state.term.lowerBound.map { "in term \($0)" + (state.term.isExact ? "" : " or later") }
    return String(joining: [role, term]).map { "\(server) is \($0)" }
  }

  private func vote(in state: ShownState) -> String? {
    guard case .known(let vote) = state.votedFor, state.role != .known(.leader) else { return nil }
    return vote.map { "It has voted for \(name($0))" } ?? "It has not voted"
  }

  private func commit(in state: ShownState) -> String? {
    if let index = state.commitIndex.value { return "Its commit index is \(index)" }
    return state.commitIndex.lowerBound.flatMap { $0 > .zero ? "Its commit index is at least \($0)" : nil }
  }

  private func members(in state: ShownState) -> String? {
    state.configuration.value.map { "The members are \(sentences.phrase($0))" }
  }

  private func tally(in state: ShownState) -> String? {
    let tally = failing.tally
    if state.isCampaigning, !tally.voters.isEmpty {
      let votes = tally.voters.count == 1 ? "a vote" : "votes"
      return "It has received \(votes) from \(sentences.names(tally.voters))"
    }
    guard state.role == .known(.leader) else {
      return tally.acknowledged.map { "It has acknowledged entry \($0)" }
    }
    let matches = tally.matches.map { "\(name($0.key)) has acknowledged entry \($0.value)" }.sorted()
    return matches.isEmpty ? nil : "In this term, \(Numerals.list(matches, "and"))"
  }

  /// The terms of a short log that is known in full.
  private func terms(of log: ShownLog, _ state: ShownState) -> String? {
    guard let end = state.lastLogIndex.value, end > .zero, end <= Self.listedEntryMaximum,
      log.end == .known(end)
    else { return nil }
    return log.allEntries?.compactMap(\.term.value).map { "\($0)" }.joined(separator: " ")
  }

  private func words(for log: ShownLog, _ state: ShownState) -> String? {
    if state.lastLogIndex.value == .zero { return "Its log is empty" }
    let snapshot =
      log.snapshotIndex.value.flatMap { $0 > .zero ? ". Its snapshot ends at entry \($0)" : nil } ?? ""
    if let terms = terms(of: log, state) { return "Its log has the terms \(terms)\(snapshot)" }
    let runs = log.runs.suffix(Self.runMaximum).map { entries($0.indices, term: $0.term) }
    let end = state.lastLogIndex.value
    if runs.isEmpty { return end.map { "Its log ends at entry \($0)\(snapshot)" } }
    let list = Numerals.list(runs, "and")
    guard let end else { return "Its log was last known to have \(list)\(snapshot)" }
    let ending =
      end == log.runs.last?.indices.upperBound ? "ends with \(list)" : "has \(list), and ends at entry \(end)"
    return "Its log \(ending)\(snapshot)"
  }

  private func entries(_ indices: ClosedRange<LogIndex>, term: Term?) -> String {
    let isOne = indices.lowerBound == indices.upperBound
    let range =
      isOne ? "entry \(indices.lowerBound)" : "entries \(indices.lowerBound) to \(indices.upperBound)"
    return range + (term.map { " of term \($0)" } ?? "")
  }

  func entries(of batch: EntryBatch) -> String? {
    guard batch.isWhole, !batch.entries.isEmpty else { return batch.countWords }
    var runs: [(indices: ClosedRange<LogIndex>, term: Term?)] = []
    for entry in batch.entries {
      if let last = runs.last, last.term == entry.term.value, last.indices.upperBound.next == entry.index {
        runs[runs.count - 1].indices = last.indices.lowerBound...entry.index
      } else {
        runs.append((entry.index...entry.index, entry.term.value))
      }
    }
    return runs.map { entries($0.indices, term: $0.term) }.joined(separator: ", ")
  }

  /// A message with each field that a test has to set.
  func call(_ message: Message) -> String {
    let fields: [String?] =
      switch message.body {
      case .requestVoteRequest(let request):
        [request.lastLogIndex.named("lastLogIndex"), request.lastLogTerm.named("lastLogTerm")]
      case .preVoteRequest(let request):
        [request.lastLogIndex.named("lastLogIndex"), request.lastLogTerm.named("lastLogTerm")]
      case .requestVoteResponse, .preVoteResponse: [Observed(message.body.isPositive).named("voteGranted")]
      case .appendEntriesRequest(let request):
        [
          request.prevLogIndex.named("prevLogIndex"), request.prevLogTerm.named("prevLogTerm"),
          entries(of: request.entries), request.leaderCommit.named("leaderCommit"),
        ]
      case .appendEntriesResponse, .installSnapshotResponse:
        [
          Observed(message.body.isPositive).named("success"),
          Observed(message.body.reachedIndex).named("matchIndex"),
        ]
      case .installSnapshotRequest(let request):
        [
          "lastIncludedIndex \(request.snapshot.lastIncludedIndex)",
          request.snapshot.lastIncludedTerm.named("lastIncludedTerm"),
        ]
      case .readIndexResponse(let response): [response.readIndex.named("readIndex")]
      case .timeoutNow, .readIndexRequest: []
      }
    let name = message.body.isResponse ? message.body.type.rawValue : message.body.type.title
    return "\(name)(\(([message.term.named("term")] + fields).compactMap(\.self).joined(separator: ", ")))"
  }
}
