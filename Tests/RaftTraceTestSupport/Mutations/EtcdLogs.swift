package import RaftModel
package import RaftTraceChecker
import TraceFormat

/// The logs that etcd 3.5 would write at level info during a run of the model, one per server.
///
/// They show starts, roles, terms, votes, leaders, configurations and conflicts, but no AppendEntries and no commits.
package struct EtcdLogs {
  private static let table = FormatTable()

  private let symbols = TraceSymbols()
  /// For each server, its messages and the number of the step that wrote each.
  private var logs: [[(message: String, step: Int)]]
  /// The state that each server's previous event showed.
  private var previous: [ServerID: Observation] = [:]
  private var stepNumber = 0

  package init(_ steps: [ModelStep], of model: RaftModel) {
    logs = Array(repeating: [], count: model.initialState.serverCount)
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(model.initialState)
    for event in trace.events { write(event, countsVote: false) }
    for step in steps {
      trace.events.removeAll()
      trace.record(step)
      stepNumber += 1
      for event in trace.events { write(event, countsVote: step.countsVote) }
    }
  }

  /// Checks the logs as `raft-trace check` does, with or without `--complete`.
  package func check(isWhole: Bool) throws -> CheckResult {
    var options = CheckOptions(reading: ReadingOptions(table: Self.table, format: Self.table["etcd"]))
    options.reading.assumesWholeLogs = isWhole
    options.statistics = nil
    let sources = logs.enumerated().map { number, log in
      let text = log.map { #"{"level":"info","msg":"\#($0.message)"}"# + "\n" }.joined()
      return ByteSource(bytes: Array(text.utf8), name: "\(number)")
    }
    return try TraceChecker.check(sources: sources, options: options)
  }

  /// The violation whose proof is complete first, with the number of that step; nil if there is none.
  package func firstViolation(isWhole: Bool) throws -> (name: String, step: Int)? {
    let found = try check(isWhole: isWhole).violations.map { violation in
      (name: violation.name, step: violation.locations.map(step(at:)).max() ?? 0)
    }
    return found.min { $0.step < $1.step }
  }

  /// The number of the step that wrote the line at `file:line`; 0 for the first start.
  func step(at location: String) -> Int {
    let numbers = location.split(separator: ":").compactMap { Int($0) }
    return logs[numbers[0]][numbers[1] - 1].step
  }

  private func id(_ server: ServerID?) -> Int { server.flatMap { Int(symbols[$0].dropFirst()) } ?? 0 }

  private mutating func write(_ event: TraceEvent, countsVote: Bool) {
    let lines = messages(of: event, countsVote: countsVote)
    logs[id(event.server) - 1] += lines.map { (message: $0, step: stepNumber) }
    previous[event.server] = event.observation
  }

  private func messages(of event: TraceEvent, countsVote: Bool) -> [String] {
    let own = id(event.server)
    let state = event.observation
    let term = state.currentTerm.value ?? .zero
    let lastTerm = state.lastLogTerm.value ?? .zero
    let lastIndex = state.lastLogIndex.value ?? .zero
    let log = "logterm: \(lastTerm), index: \(lastIndex)"
    switch event.kind {
    case .start:
      let commit = state.commitIndex.value ?? .zero
      let applied = state.lastApplied.value ?? .zero
      return switched(own, to: state.configuration.value) + [
        "\(own) became follower at term \(term)",
        "newRaft \(own) [peers: [], term: \(term), commit: \(commit), applied: \(applied), lastindex: \(lastIndex), lastterm: \(lastTerm)]",
      ]
    case .roleChanged(.leader):
      return [
        "\(own) became leader at term \(term)", "raft.node: \(own) elected leader \(own) at term \(term)",
      ]
    case .roleChanged(.candidate): return ["\(own) became candidate at term \(term)"]
    case .roleChanged(.preCandidate): return ["\(own) became pre-candidate at term \(term)"]
    case .roleChanged: return ["\(own) became follower at term \(term)"]
    case .leaderObserved(let leader):
      return ["raft.node: \(own) elected leader \(id(leader)) at term \(term)"]
    case .configurationInUse(let change): return switched(own, to: change.configuration)
    case .logTruncated(let index):
      return ["found conflict at index \(index) [existing term: 0, conflicting term: 0]"]
    case .voteDecided(let vote) where vote.candidate != event.server:
      // The line shows the vote before the decision.
      let before = previous[event.server]?.votedFor.value ?? nil
      let message = vote.isPreVote ? "MsgPreVote" : "MsgVote"
      let decision = vote.isGranted ? "cast \(message) for" : "rejected \(message) from"
      let asked = "logterm: \(vote.lastLogTerm.value ?? .zero), index: \(vote.lastLogIndex.value ?? .zero)"
      return [
        "\(own) [\(log), vote: \(id(before))] \(decision) \(id(vote.candidate)) [\(asked)] at term \(term)"
      ]
    case .messageSent(let message):
      guard case .requestVoteRequest = message.body else { return [] }
      return ["\(own) [\(log)] sent MsgVote request to \(id(message.destination.value)) at term \(term)"]
    // etcd logs every vote that a candidate counts, with the candidate's own term.
    case .messageReceived(let message) where countsVote:
      return ["\(own) received MsgVoteResp from \(id(message.source)) at term \(term)"]
    default: return []
    }
  }

  private func switched(_ own: Int, to configuration: ConfigurationID?) -> [String] {
    guard let members = configuration.map({ symbols[$0] }) else { return [] }
    func list(_ servers: [ServerID]) -> String { servers.map { "\(id($0))" }.joined(separator: " ") }
    let outgoing = members.isJoint ? "&&(\(list(members.outgoingVoters)))" : ""
    return ["\(own) switched to configuration voters=(\(list(members.voters)))\(outgoing)"]
  }
}

extension ModelStep {
  /// Whether a candidate counts a vote in this step.
  fileprivate var countsVote: Bool {
    guard let packet = action.received, packet.kind == .requestVoteResponse, packet.voteGranted else {
      return false
    }
    let old = before[packet.destination]
    let new = after[packet.destination]
    return old.role == .candidate && (new.role == .leader || new.votesGranted.contains(packet.source))
      && old.currentTerm == new.currentTerm
  }
}
