/// What may be true of a run beyond the values that its lines state.
///
/// A finding is proven only if the recording grants all that it needs (law 1).
package struct Needs: OptionSet, Hashable, Sendable {
  package let rawValue: UInt64

  package init(rawValue: UInt64) { self.rawValue = rawValue }

  // MARK: - Steps

  /// A value stays as a line has set it, until another line changes it.
  package static let everyChange = Needs(rawValue: 1 << 0)
  /// A vote, a copy or a commit that has no line did not happen.
  package static let everyStep = Needs(rawValue: 1 << 1)
  /// The servers that are shown are the voters.
  package static let voters = Needs(rawValue: 1 << 2)
  /// The lines of one file are in the order in which they happened.
  package static let order = Needs(rawValue: 1 << 3)
  /// The program has no `Habit` at all, whatever its lines say.
  package static let noHabits = Needs(rawValue: 1 << 4)
  /// A server still has what it once appended or acknowledged, and logs a message when it builds it.
  package static let inference = Needs(rawValue: 1 << 5)
  /// No server's lines end before it does.
  package static let lastLines = Needs(rawValue: 1 << 6)
  /// The program lacks each habit that one of its lines speaks against.
  package static let answers = Needs(rawValue: 1 << 7)
  /// A state is printed by the step that leads to it, and not later.
  package static let promptness = Needs(rawValue: 1 << 8)
  /// A restart loses only by a fault what its server has relied on, or what every restart loses.
  package static let durability = Needs(rawValue: 1 << 9)

  // MARK: - Sources

  /// Each restart has a line of its own.
  package static let everyRestart = Needs(rawValue: 1 << 16)
  /// The lines are of one run of the program.
  package static let oneRun = Needs(rawValue: 1 << 17)
  /// The lines mean what a reader has taken them to say.
  package static let wording = Needs(rawValue: 1 << 18)
  /// The configurations that the lines show list the voters, and no other servers.
  package static let configurations = Needs(rawValue: 1 << 25)
  /// Each value that the program has written about its state was read.
  package static let everyField = Needs(rawValue: 1 << 19)
  /// Each log that a state lists was read, so that a state without one has left the log as it was.
  package static let everyLog = Needs(rawValue: 1 << 26)
  /// No line about an election was cut short.
  package static let wholeLines = Needs(rawValue: 1 << 27)
  /// A payload is its entry's command, in one form on every server.
  package static let exactCommands = Needs(rawValue: 1 << 20)
  /// The line of a message has the values with which it was sent.
  package static let exactMessages = Needs(rawValue: 1 << 21)
  /// No line shows a state in the middle of a step.
  package static let wholeSteps = Needs(rawValue: 1 << 22)
  /// The program writes a line for a step because it is of a recorded kind, so that the absence of a line is a reason for suspicion.
  package static let regularLines = Needs(rawValue: 1 << 23)
  /// A shown role, vote or index means what Figure 2 calls so, and no `Habit` gives it another meaning.
  package static let plainValues = Needs(rawValue: 1 << 24)
  /// A leader's `nextIndex` and `matchIndex` count as in Figure 2, and are not left over from an earlier step or term.
  package static let exactProgress = Needs(rawValue: 1 << 29)
  /// The source gives all variables after each step, so that no state has to be put together from lines.
  package static let wholeStates = Needs(rawValue: 1 << 30)
  /// The run has waited for the steps that were due, so that its end can show a stall.
  package static let fairness = Needs(rawValue: 1 << 31)

  // MARK: - Servers and clusters

  /// Two names that a finding tells apart are of two servers.
  package static let distinctNames = Needs(rawValue: 1 << 32)
  /// The cited lines are of one cluster, in one of its lifetimes.
  package static let oneCluster = Needs(rawValue: 1 << 33)
  /// The cited lines are of one test.
  package static let oneTest = Needs(rawValue: 1 << 34)
  /// A killed process wrote none of the cited lines.
  package static let oneProcess = Needs(rawValue: 1 << 35)
  /// The other servers do not also restart without their state, as they do when a cluster is set up again.
  package static let survivor = Needs(rawValue: 1 << 36)
  /// The lines of each server are in the order in which they happened.
  package static let ownOrder = Needs(rawValue: 1 << 37)
  /// The membership does not change, where the lines have shown only one configuration.
  package static let fixedVoters = Needs(rawValue: 1 << 38)
  /// A server still uses the configuration that it showed last.
  package static let configuration = Needs(rawValue: 1 << 39)
  /// The same across a gap.
  package static let configurationAfterGap = Needs(rawValue: 1 << 40)

  // MARK: - Logs and messages

  /// The first entry has index 1.
  package static let firstIndex = Needs(rawValue: 1 << 44)
  /// A log of which no line shows anything was empty.
  package static let startingLog = Needs(rawValue: 1 << 45)
  /// A reply left its server, so that no crash came between its line and its write.
  package static let delivery = Needs(rawValue: 1 << 46)
  /// A message was built in the term that it carries.
  package static let messageTerms = Needs(rawValue: 1 << 47)

  // MARK: - Specifications

  /// The protocol is Raft, and not another one with epochs, leaders and logs.
  package static let raft = Needs(rawValue: 1 << 48)
  /// A server uses the one configuration that its events have, and quorums are majorities of it.
  package static let ownConfiguration = Needs(rawValue: 1 << 49)
  /// The specification does not take the step on purpose.
  package static let harm = Needs(rawValue: 1 << 50)

  // MARK: - Kinds of lines that are never missing

  package static let everyMessage = Needs(rawValue: 1 << 52)
  package static let everyWrite = Needs(rawValue: 1 << 53)
  package static let everyApply = Needs(rawValue: 1 << 54)
  package static let everySnapshot = Needs(rawValue: 1 << 55)
  package static let everyStepDown = Needs(rawValue: 1 << 56)
  package static let everyOperation = Needs(rawValue: 1 << 57)
  package static let everyVote = Needs(rawValue: 1 << 58)
  /// The partitions and lost messages that a tester causes.
  package static let everyFault = Needs(rawValue: 1 << 59)

  // MARK: - Groups of needs

  /// What `--complete` declares.
  package static let completeness: Needs = [.everyChange, .everyStep, .lastLines, .answers, .promptness]
  /// What `--every-step` declares.
  package static let declarable: Needs = [.completeness, .voters, .order]
  /// The premises under which the cause of proven damage is sought.
  package static let ofCause: Needs = [
    .everyChange, .everyStep, .lastLines, .voters, .order, .noHabits, .inference,
  ]
}
