/// Something that a reader has found, or an option says, which can affect a verdict but is no event.
package enum Note: Hashable, Sendable {
  // The run

  /// What produced the run, and whether the user or the trace says so. The first batch has it, and a later one may revise it.
  case kind(RunKind, isDeclared: Bool)
  /// Some source is a server's log, so that any server's lines may be missing or end early.
  case serverLogs
  /// The states from which the events of a group were derived; it follows those events.
  indirect case behavior(CheckedBehavior, of: GroupID)
  /// What `LifetimeStage` has decided, after the last event. It is not stored, because the events decide it again.
  indirect case lifetimes(ClusterLifetimes)

  // What was not read; a location is `file:line`

  /// Part of the input was not read, for this reason.
  case unread(reason: String)
  /// Lines about elections were not read. The location is that of the first.
  case unreadElection(location: String?)
  /// A program's log has lines about its steps that were not understood.
  case unreadSteps
  /// A recorder has left out steps or messages, for this reason.
  case unrecorded(reason: String)
  /// The line seems to show a new leader, and a user's mapping skips it.
  case skippedLeader(file: String, line: Int)
  /// A term or an index was left out because it was below an earlier one.
  case ignoredDecrease
  /// What was not compared in printed commands so far. A converted trace lacks their texts, and stores a doubt as `unreadElection`.
  indirect case uncomparedCommands(PrintedCommands.Limits)
  /// What limits the verdict, once a file has ended. A converted trace stores a summary, as `unreadElection`.
  indirect case doubts(InputDoubts)

  // What the lines suggest

  /// A source is read by a guess, whether or not it has events. It is stored as that source's `isGuess`.
  case guessed
  /// A restart was assumed because a server's term or commit index was reset.
  case assumedStart(SourcePosition)
  /// The group may hold the states of several tests; the line is the first that suggests it.
  case mixedRuns(GroupID, line: SourcePosition)

  // The test

  case test(TestNotes.Deed)
  /// What test runners have printed in the whole input so far.
  case runnerResults(RunnerResults)

  // The voters

  /// The voters of each group whose lines show no configuration.
  case voters(DeclaredVoters)
  /// The configuration that follows from the declarations for such a group; nil once later lines contradict it.
  case configuration(ConfigurationID?, of: GroupID)

  package var isAboutVoters: Bool {
    switch self {
    case .voters, .configuration: true
    case .unread, .unreadElection, .unreadSteps, .unrecorded, .skippedLeader, .ignoredDecrease: false
    case .kind, .serverLogs, .behavior, .lifetimes, .uncomparedCommands, .guessed: false
    case .doubts, .assumedStart, .mixedRuns, .test, .runnerResults: false
    }
  }
}
