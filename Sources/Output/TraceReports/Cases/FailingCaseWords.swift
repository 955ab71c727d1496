import RaftTraceChecker
import TraceFormat
import TraceWording

/// Words a failing case with the names of Figure 2; what is unknown is left out.
struct FailingCaseWords {
  /// A longer log is given by its runs of equal terms.
  private static let listedEntryMaximum = LogIndex(12)

  @Indirect private(set) var failing: FailingCase
  let sentences: Sentences

  init(_ failing: FailingCase, symbols: TraceSymbols) {
    self.failing = failing
    sentences = Sentences(symbols: symbols)
  }

  var server: String { sentences.name(failing.step.server) }

  var given: String? {
    let given = failing.setting.given
    let state = given.known.state
    let facts = [standing(in: given), vote(in: state), log(in: given), commit(in: state), applied(in: given)]
    let others = [members(in: given), tally(in: given), failing.setting.peers.flatMap { words(for: $0) }]
    return String(joining: facts + others, with: ". ").map { $0 + "." }
  }

  func words(for input: CaseInput) -> String {
    switch input {
    case .restart: return "it restarts"
    case .timeout(let isPreVote): return isPreVote ? "it starts a pre-vote" : "it starts an election"
    case .commands(let last, let line):
      let isOne = last == failing.setting.given.lastKnownIndex.next
      let commands =
        isOne ? "a client's command, for entry \(last)" : "clients' commands, up to entry \(last)"
      return "it receives \(commands)" + (line == nil ? Self.inferred : "")
    case .change(let configuration, _):
      return "it is asked to change the members to \(sentences.phrase(configuration))"
    case .compaction: return "it takes a snapshot"
    case .commitCheck: return "it updates its commit index" + Self.inferred
    case .call(let operation, _): return sentences.asks(operation)
    case .impliedRequest(let requests): return implied(requests: requests)
    case .impliedReplies(let replies): return implied(replies: replies)
    case .interruption(let message, _):
      return "before it replies, it receives \(call(message)) from \(name(message.source))"
    case .message(let message, let request, _):
      let origin = request.map { ", in reply to its \(call($0))" } ?? ""
      return "it receives \(call(message)) from \(name(message.source))\(origin)"
    }
  }

  var expected: String {
    let results = failing.expected.map { result in
      result.differences.map { ExpectedWords($0, of: result.inputs, in: self).text }.uniqued
    }
    let texts = results.map { $0.count == 1 ? $0[0] : "either " + $0.joined(separator: "; or ") }
    guard texts.uniqued.count > 1 else { return texts[0] }
    return "with the first, \(texts[0]). With the second, \(texts[1])"
  }

  /// Where the paper states the rule that the step breaks.
  var reference: String {
    let story = failing.story
    if let rule = (story.traced ?? story.subject).breaches.first?.rule { return rule.reference }
    if failing.step.statement.isStart { return Rule.restartKeepsLog.reference }
    return story.subject.property.map { PropertyDescription($0).reference }
      ?? ConformanceDescription.reference
  }

  /// The effects of the step that a correct server does not have.
  private var effects: [ActualEffect] { failing.expected.flatMap(\.differences).flatMap(\.effects).uniqued }

  var actual: String {
    let interruptions = failing.expected.filter { $0.differences.count > 1 }
    for case .vote(let candidate?) in effects where !interruptions.isEmpty {
      return "\(stated), after it has voted for \(name(candidate))"
    }
    switch effects.first {
    case .matchAtLeast(let follower, let index)?, .matchAtMost(let follower, let index)?:
      return "its matchIndex for \(name(follower)) is \(index)"
    case .appliesAgain?: return stated + " again"
    case .holds(let entry)? where !failing.step.statement.showsLog:
      return "\(stated), and its log has \(phrase(entry))"
    case .lacks(let entry)? where !failing.step.statement.showsLog:
      return "\(stated), and its log lacks \(phrase(entry))"
    default: return stated
    }
  }

  /// What the step's line states.
  private var stated: String {
    if case .followerLeads? = failing.story.traced?.values, let message = failing.sent {
      return sends(message)
    }
    switch failing.step.statement {
    case .sent(let message): return sends(message)
    case .logEnd, .truncated, .appended:
      if failing.result.state.lastLogIndex.value == .zero { return "its log is empty" }
      if let terms = terms(of: failing.result.log, failing.result.state) {
        return "its log is [\(terms)]"
      }
    default: break
    }
    return sentences.sentence(failing.step.statement, of: failing.step.server)
  }

  func name(_ other: ServerID) -> String { sentences.name(other, from: failing.step.server) }

  private func sends(_ message: Message) -> String {
    "it sends \(call(message))" + (message.destination.value.map { " to \(name($0))" } ?? "")
  }

  func phrase(_ entry: LogEntry) -> String { entries(entry.index...entry.index, term: entry.term.value) }

  func noun(for role: Role) -> String { role == .leader ? "the leader" : "a \(role.word)" }

  private func standing(in given: GivenState) -> String? {
    let state = given.known.state
    let role = state.role.value.map(noun) ?? (state.isCampaigning ? "campaigning" : nil)
    let term = given.term.lowerBound.map { "in term \($0)" + (given.term.isExact ? "" : " or later") }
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

  private func applied(in given: GivenState) -> String? {
    let matters = effects.contains {
      switch $0 {
      case .appliesAgain, .compacts: true
      default: false
      }
    }
    guard matters, let index = given.lastApplied else { return nil }
    return index == .zero ? "It has applied no entry" : "It has applied the entries up to \(index)"
  }

  private func members(in given: GivenState) -> String? {
    guard let configuration = given.configuration else {
      let countsVoters = failing.expected.contains(where: \.dependsOnTally) && failing.setting.peers == nil
      return countsVoters ? "The cluster has \(Numerals.count(given.voterCount, "voter"))" : nil
    }
    let members = "The members are \(sentences.phrase(configuration))"
    guard let index = given.configurationIndex, index > given.known.state.commitIndex.lowerBound ?? .zero
    else { return members }
    let earlier = given.previousConfiguration.map { "; before, they were \(sentences.phrase($0))" }
    return "\(members), since entry \(index)\(earlier ?? "")"
  }

  private func tally(in given: GivenState) -> String? {
    if !given.voters.isEmpty {
      let votes = given.voters.count == 1 ? "a vote" : "votes"
      return "It has received \(votes) from \(sentences.names(given.voters))"
    }
    guard given.known.state.role == .known(.leader) else {
      return given.acknowledged.map { "It has acknowledged entry \($0)" }
    }
    let matches = given.matches.map { "\(name($0.key)) has acknowledged entry \($0.value)" }.sorted()
    return matches.isEmpty ? nil : "In this term, \(Numerals.list(matches, "and"))"
  }

  /// The terms of a short log that is known in full.
  private func terms(of log: ShownLog, _ state: ShownState) -> String? {
    guard let end = state.lastLogIndex.value, end > .zero, end <= Self.listedEntryMaximum,
      log.end == .known(end)
    else { return nil }
    return log.allEntries?.compactMap(\.term.value).map { "\($0)" }.joined(separator: ", ")
  }

  private func log(in given: GivenState) -> String? {
    let state = given.known.state
    let log = given.known.log
    if state.lastLogIndex.value == .zero { return "Its log is empty" }
    let snapshot =
      log.snapshotIndex.value.flatMap { $0 > .zero ? ". Its snapshot ends at entry \($0)" : nil } ?? ""
    if let terms = terms(of: log, state) { return "Its log is [\(terms)]\(snapshot)" }
    let runs = given.runs.map { entries($0.indices, term: $0.term) }
    let end = state.lastLogIndex.value
    if runs.isEmpty { return end.map { "Its log ends at entry \($0)\(snapshot)" } }
    let list = Numerals.list(runs, "and")
    let assumption = given.assumesLogEnd ? ", and probably ends at entry \(given.lastKnownIndex)" : ""
    guard let end else { return "Its log was last known to have \(list)\(assumption)\(snapshot)" }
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
    guard !batch.entries.isEmpty else { return batch.countWords }
    var runs: [(indices: ClosedRange<LogIndex>, term: Term?)] = []
    for entry in batch.entries {
      if let last = runs.last, last.term == entry.term.value, last.indices.upperBound.next == entry.index {
        runs[runs.count - 1].indices = last.indices.lowerBound...entry.index
      } else {
        runs.append((entry.index...entry.index, entry.term.value))
      }
    }
    let list = runs.map { entries($0.indices, term: $0.term) }.joined(separator: ", ")
    return batch.isWhole ? list : String(joining: [batch.countWords, "including \(list)"])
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
