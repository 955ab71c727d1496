import TraceEvents

/// Decides whether one step of a specification restarts a server: a mapping says so, or nothing else explains the lost state.
///
/// A restart excuses the loss of volatile state, so a false one hides a fault, and a missed one accuses a correct specification.
/// The first case that applies decides.
struct RestartJudge {
  let step: StepInterpreter
  let name: String
  let earlier: SpecServer
  let later: SpecServer

  private var vocabulary: SpecVocabulary { step.vocabulary }

  func restarts(receiving received: [Message], sending sent: [Message]) -> Bool {
    guard changesMoreThanConfiguration else { return false }
    if vocabulary.restarts(step.action) || returnsToInitialState { return true }
    if handlesUnknownMessage, !vocabulary.restarts(step.hint) { return false }
    if losesCommitInUnusedTerm { return true }
    guard let initial = step.initial[name], sent.isEmpty, later.gainsNothing(over: earlier) else {
      return false
    }
    if vocabulary.describesRaftStep(step.action) { return false }
    if later.losesWhatOnlyRestartMay(since: earlier, asIn: initial) { return !obeysRequest(in: received) }
    if mayFollowHint, vocabulary.restarts(step.hint) { return true }
    if mayFollowHint, vocabulary.describesRaftStep(step.hint) { return false }
    guard received.isEmpty else { return false }
    if losesEntriesUnprompted || losesEntriesAsLeader { return true }
    return later.forgets(what: earlier, asIn: initial) && !mayStepDownForRequest
  }

  private var changesMoreThanConfiguration: Bool {
    var unchanged = earlier
    unchanged.configuration = later.configuration
    return later != unchanged
  }

  /// Only an empty disk returns a server to its initial state.
  private var returnsToInitialState: Bool {
    later == step.initial[name] && later.currentTerm.isBelow(earlier.currentTerm)
  }

  /// Whether the step takes one message of an unknown type from the network, or sends one.
  private var handlesUnknownMessage: Bool {
    let sent = step.networkAfter.packets.filter { $0.value.count > step.networkBefore.count($0.key) }
    if sent.values.contains(where: { $0.message == nil }) { return true }
    let taken = step.networkBefore.packets.filter { $0.value.count > step.networkAfter.count($0.key) }
    return taken.count == 1 && taken.values.contains { $0.message == nil }
  }

  /// Some specifications restart a server in a term that nobody has had.
  private var losesCommitInUnusedTerm: Bool {
    guard !later.hasCampaigned, later.commitIndex.isBelow(earlier.commitIndex) else { return false }
    return step.before.allSatisfy { $0.server.currentTerm.isBelow(later.currentTerm) }
  }

  /// A crash may empty the server's channels, but one request that leaves them was handled.
  private func obeysRequest(in received: [Message]) -> Bool {
    guard received.count == 1, received[0].body.type == .appendEntriesRequest else { return false }
    return earlier.role == .known(.follower) && earlier.volatile == later.volatile
  }

  /// Whether the verdict is the same with and without a restart, so that the action's name may decide.
  ///
  /// A step-down is legal either way, and the loss of a durable term or vote is wrong either way.
  private var mayFollowHint: Bool {
    guard later.isLogDurable, !losesEntries, !later.hasCampaigned else { return false }
    return later.commitIndex == earlier.commitIndex
  }

  private var losesEntries: Bool { later.observation.lastLogIndex.isBelow(earlier.observation.lastLogIndex) }

  /// Whether no leader can have made the server remove its entries: nothing is in flight to it, and no log conflicts with its own.
  private var losesEntriesUnprompted: Bool {
    guard losesEntries, !hasAppendInFlight, later.role.value.mayEqual(.follower) else { return false }
    guard let last = earlier.log?.entries.last else { return false }
    guard later.isLogDurable else { return true }
    guard step.hasNetwork, step.networkBefore.isUnderstood else { return false }
    return !step.before.contains { _, server in
      last.term.isBelow(server.currentTerm.or(server.observation.lastLogTerm))
    }
  }

  /// A leader never truncates its log, but a restart may lose entries that were not durable.
  private var losesEntriesAsLeader: Bool {
    guard earlier.role == .known(.leader), later.role == .known(.follower) else { return false }
    guard later.currentTerm == earlier.currentTerm else { return false }
    guard let log = later.log, let earlierLog = earlier.log else { return false }
    return log.lastIndex < earlierLog.lastIndex
  }

  /// Whether a request that stays in the network explains a change of role.
  private var mayStepDownForRequest: Bool {
    later.commitIndex == earlier.commitIndex && earlier.role != later.role && hasAppendInFlight
  }

  /// Whether an AppendEntries request of the server's term is in flight to it.
  private var hasAppendInFlight: Bool {
    let messages = step.networkBefore.messages(to: step.symbols.server(name), in: earlier.currentTerm)
    return messages.contains { $0.body.type == .appendEntriesRequest }
  }
}
