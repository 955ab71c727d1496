extension Needs {
  /// The premises that a further line can take back, the gravest first.
  private static let revocable: [Needs] = [.survivor, .fixedVoters, .everyWrite]

  /// What a value takes for granted that only earlier lines show, or that its own line states.
  init(isCarried: Bool) { self = isCarried ? .everyChange : [] }

  /// The first premise among these that a further line can take back.
  package var firstRevocable: Needs? { Self.revocable.first(where: contains) }

  /// What would grant these needs, as a phrase that follows "no event shows".
  package var evidence: String {
    switch self {
    case .everyChange: "every change of a log or a commit index, and declare isComplete"
    case .everyRestart: "each start of a server, and declare isComplete"
    case .everyApply: "every apply, append and snapshot, and declare isComplete"
    case .everySnapshot: "each snapshot that a server installs, and declare isComplete"
    case .everyMessage: "each server's messages and writes"
    case .everyStepDown: "when each leader steps down"
    case .everyOperation: "the write of every value that is read"
    case .oneCluster: "whether conflicting lines belong to the same cluster"
    case .oneRun: "that the lines are of one run"
    case .oneTest: "which test printed each line"
    case .oneProcess: "which process wrote each line"
    case .ownOrder: "the order of the events"
    case .configuration: "the server's configuration at that line, or declare showsMessages"
    case .configurationAfterGap: "the server's configuration after the gap"
    case .firstIndex: "entries that are numbered from 1"
    case .startingLog: "the log with which that leader began, in a `start` event"
    case .delivery: "whether its earlier reply had left the server before a restart"
    case .raft: "a variable or a message that only Raft has"
    case .everyVote: "the servers' votes and messages"
    case .ownConfiguration: "the configuration that each server uses"
    case .harm: "harm from the steps that depart from it"
    case .messageTerms: "the term in which each message was built"
    default: "that no step of a voter is missing"
    }
  }
}
