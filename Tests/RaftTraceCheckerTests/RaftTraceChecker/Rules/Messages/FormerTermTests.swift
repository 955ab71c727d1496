import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// A task of n1's leadership in term 1 sends a request after n2 has led term 2.
@Suite("A request of a former term may carry the state of a later one")
struct FormerTermTests {
  enum Request: CaseIterable {
    case commitIndex, entries, previousEntry, snapshot

    /// A request that carries entry 3 of term 3, or a commit index.
    func body(commit: UInt64) -> MessageBody {
      switch self {
      case .commitIndex: appendRequest(after: (0, 0), [1], commit: commit)
      case .entries: appendRequest(after: (0, 0), [1, 2, 3], commit: commit)
      case .previousEntry: appendRequest(after: (3, 3), [], commit: commit)
      case .snapshot: install(commit, term: 3)
      }
    }
  }

  /// n1 replicates entry 1 in term 1, and n2 entry 2 in term 2, without announcing a commit.
  private func deposed(isWhole: Bool = true) -> TraceBuilder {
    var trace = TraceBuilder {
      $0.showsMessages = true
      $0.coverage = isWhole ? .whole : .unknown
    }
    let members = trace.symbols.configuration(Configuration(voters: ["n1", "n2", "n3"].map(trace.id)))
    for server in ["n1", "n2", "n3"] { trace.add(server, .start) { $0.configuration = .known(members) } }
    trace.lead("n1", with: "n2", term: 1)
    trace.lead("n2", with: "n1", term: 2)
    return trace
  }

  /// n1 leads term 3, and has a quorum for entry 3.
  private func reelected(isWhole: Bool = true) -> TraceBuilder {
    var trace = deposed(isWhole: isWhole)
    trace.lead("n1", with: "n2", term: 3)
    return trace
  }

  /// The reports on several merges of the servers' lines, so that the receiver is also read before the sender.
  private func reports(_ trace: TraceBuilder) -> [CheckReport] {
    var random = SeededRandom(seed: 1)
    return [trace.check()] + (0..<8).map { _ in trace.check(mergedBy: &random) }
  }

  @Test("A re-elected leader only deviates", arguments: TestScale.sample(Request.allCases), [true, false])
  func deviation(request: Request, isWhole: Bool) {
    var trace = reelected(isWhole: isWhole)
    trace.deliver(request.body(commit: 3), from: "n1", to: "n3", term: 1)
    for report in reports(trace) {
      #expect(report.verdict == .conforms, "\(report.alarms)")
      #expect(report.deviations.map(\.rule.name) == ["requestOfOneTerm"])
    }
  }

  @Test(
    "A commit index without a quorum in any term is a violation",
    arguments: TestScale.sample(Request.allCases))
  func noQuorum(request: Request) {
    var trace = reelected()
    trace.send("n1", to: "n2", term: 3, appendRequest(after: (3, 3), [3], commit: 0))
    trace.deliver(request.body(commit: 4), from: "n1", to: "n3", term: 1)
    for report in reports(trace) { #expect(report.violated == [.commitQuorum]) }
  }

  @Test("The commit index may come from a later leader's snapshot", arguments: [2, 3] as [UInt64])
  func learnedFromSnapshot(commit: UInt64) {
    var trace = deposed()
    trace.deliver(install(2, term: 2), from: "n2", to: "n1", term: 2)
    trace.deliver(appendRequest(after: (0, 0), [1], commit: commit), from: "n1", to: "n3", term: 1)
    for report in reports(trace) { #expect(report.verdict == (commit == 2 ? .conforms : .violates)) }
  }

  @Test("A follower that accepts the request learns of a later term's commit", arguments: [true, false])
  func follower(isSent: Bool) {
    var trace = reelected(isWhole: false)
    if isSent { trace.deliver(Request.entries.body(commit: 3), from: "n1", to: "n3", term: 1) }
    trace.commit("n3", 3, term: 1)
    for report in reports(trace) { expectViolations(isSent ? [] : [.leaderCompleteness], report) }
  }

  @Test(
    "With its state shown, a server may send any term that it may have led", arguments: [1, 3, 4] as [UInt64])
  func shownState(term: UInt64) {
    var trace = TraceBuilder { $0.isComplete = true }
    trace.term("n1", 2)
    for led: UInt64 in [3, 5] {
      trace.role("n1", .follower, term: led - 1)
      trace.role("n1", .candidate, term: led)
      trace.role("n1", .leader, term: led)
    }
    trace.send("n1", to: "n2", term: term, appendRequest(after: (0, 0), [], commit: 0)) {
      $0.currentTerm = .known(Term(5))
    }
    #expect(trace.check().failedRequirements == (term == 4 ? [.messageOfCurrentTerm] : []))
    #expect(trace.check().verdict == (term == 4 ? .violates : .conforms))
  }
}

private func appendRequest(after previous: (index: UInt64, term: UInt64), _ terms: [UInt64], commit: UInt64)
  -> MessageBody
{
  let entries = zip((previous.index + 1)..., terms).map {
    LogEntry(index: LogIndex($0), term: .known(Term($1)))
  }
  return .appendEntriesRequest(
    AppendEntriesRequest(
      prevLogIndex: .known(LogIndex(previous.index)), prevLogTerm: .known(Term(previous.term)),
      entries: EntryBatch(entries), leaderCommit: .known(LogIndex(commit))))
}

private func install(_ index: UInt64, term: UInt64) -> MessageBody {
  let snapshot = Snapshot(lastIncludedIndex: LogIndex(index), lastIncludedTerm: .known(Term(term)))
  return .installSnapshotRequest(InstallSnapshotRequest(snapshot: snapshot))
}

extension TraceBuilder {
  fileprivate mutating func deliver(
    _ body: MessageBody, from source: String, to destination: String, term: UInt64
  ) {
    send(source, to: destination, term: term, body)
    receive(destination, from: source, term: term, body)
  }

  /// A server wins a term and replicates one entry, whose index equals the term.
  fileprivate mutating func lead(_ leader: String, with voter: String, term: UInt64) {
    let request = RequestVoteRequest(
      lastLogIndex: .known(LogIndex(term - 1)), lastLogTerm: .known(Term(term - 1)))
    deliver(.requestVoteRequest(request), from: leader, to: voter, term: term)
    deliver(
      .requestVoteResponse(RequestVoteResponse(voteGranted: .known(true))), from: voter, to: leader,
      term: term)
    let entry = appendRequest(after: (term - 1, term - 1), [term], commit: 0)
    deliver(entry, from: leader, to: voter, term: term)
    let response = AppendEntriesResponse(success: .known(true), matchIndex: .known(LogIndex(term)))
    deliver(.appendEntriesResponse(response), from: voter, to: leader, term: term)
  }
}
