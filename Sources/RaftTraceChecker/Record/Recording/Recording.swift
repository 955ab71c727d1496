/// What the declarations, the notes and the steps of an input say about its run.
///
/// The checker folds each `TraceItem` into it. The rules and the ruling read it, and the `CheckReport` hands it to the outputs.
package struct Recording: Sendable {
  /// The denials without which an excerpt would prove more than the whole run does.
  private static let limitsOfProof: Needs = [.configurations, .wording, .everyLog]
  /// The most assumed starts, and the most failures, that are kept.
  private static let citedMaximum = 256

  private var granted: Needs = []
  private var denied: Needs = []
  /// Nil unless `--voters` has declared them.
  package private(set) var voters: DeclaredVoters?
  /// The voters that follow from the declarations, for each group whose lines show no configuration.
  package private(set) var configurations: [GroupID: ConfigurationID] = [:]
  /// The groups that may hold the states of several tests, each with the first line that suggests it.
  private(set) var mixedRuns: [GroupID: SourcePosition] = [:]
  /// For each file that has one, the first line that seems to show a new leader and that a user's mapping skips.
  private(set) var skippedLeaderLines: [String: Int] = [:]
  /// The lines at which a reader has assumed a restart.
  private(set) var assumedStarts: [SourcePosition] = []
  /// Whether a reader left out a term or an index because it was below an earlier one.
  private(set) var hasIgnoredDecrease = false
  /// Whether a program's log has lines about its steps that were not understood.
  package private(set) var hasUnreadSteps = false
  /// Whether some source is a server's log, so that any server's lines may be missing or end early.
  package private(set) var hasServerLogs = false
  /// Whether any source is read by a guess, so that every output must say so.
  package private(set) var hasGuesses = false
  package private(set) var uncomparedCommands = PrintedCommands.Limits()
  /// The first reason for which a recorder has left something out.
  package private(set) var unrecorded: String?
  /// What limits the conclusions from the whole input; a part of it is checked without them.
  var doubts = InputDoubts()

  package private(set) var test = TestNotes()
  /// The failures that a recorder has noted, with their text as it is written.
  private(set) var notedFailures: [RunnerResults.Failure] = []
  package private(set) var runnerResults = RunnerResults()

  /// What produced the run; nil for events that come from no file.
  ///
  /// It selects the report, and a rule asks for a need.
  package private(set) var kind: RunKind?
  /// Whether the user or the trace states the kind, so that it is not inferred.
  package private(set) var declaresKind = false
  /// The behavior from which the events of each group were derived, if the input holds the states of a specification.
  package var behaviors: [GroupID: CheckedBehavior] = [:]
  package private(set) var lifetimes = ClusterLifetimes()
  /// Which changes have lines; the `Stepper` knows that after the last step.
  package internal(set) var changes = RecordedChanges()

  package init() {}

  package func grants(_ needs: Needs) -> Bool { granted.union(grantedByKind).isSuperset(of: needs) }

  package func denies(_ needs: Needs) -> Bool { !denied.union(deniedByKind).isDisjoint(with: needs) }

  private var grantedByKind: Needs {
    switch kind {
    // A tester waits for progress before it ends a run.
    case .test: .fairness
    case .model: .wholeStates
    case .cluster, nil: []
    }
  }

  /// A cluster's logs end whenever they are collected.
  private var deniedByKind: Needs { kind == .cluster && declaresKind ? .fairness : [] }

  /// What the sources are, for a further reading of the same lines.
  var sourceItems: [TraceItem] { hasServerLogs ? [.note(.serverLogs)] : [] }

  /// What any trace that is made from this run inherits: its kind, and that it rests on a guess.
  var inherited: [TraceItem] {
    let notes = kind.map { Note.kind($0, isDeclared: false) }.asList + (hasGuesses ? [.guessed] : [])
    return notes.map(TraceItem.note)
  }

  package mutating func add(_ items: [TraceItem]) {
    for item in items {
      switch item {
      case .declaration(let granted, let denied):
        self.granted.formUnion(granted)
        self.denied.formUnion(denied)
      case .note(let note): add(note)
      // A gap belongs to a place among the events.
      case .gap: break
      }
    }
  }

  private mutating func add(_ note: Note) {
    switch note {
    case .kind(let noted, let isDeclared):
      kind = noted
      declaresKind = isDeclared
    case .behavior(let behavior, let group): behaviors[group] = behavior
    case .lifetimes(let decided): lifetimes = decided
    case .runnerResults(let results): runnerResults = results
    case .uncomparedCommands(let limits): uncomparedCommands = limits
    case .doubts(let noted): doubts.add(noted)
    case .serverLogs: hasServerLogs = true
    case .guessed: hasGuesses = true
    case .unreadSteps: hasUnreadSteps = true
    case .unrecorded(let reason): unrecorded = unrecorded ?? reason
    case .skippedLeader(let file, let line): skippedLeaderLines.merge([file: line], uniquingKeysWith: min)
    case .ignoredDecrease: hasIgnoredDecrease = true
    case .mixedRuns(let group, let line): mixedRuns[group] = line
    case .assumedStart(let line): if assumedStarts.count < Self.citedMaximum { assumedStarts.append(line) }
    case .test(let deed):
      test.add(note)
      guard case .failed(let name, let reason, let line) = deed, notedFailures.count < Self.citedMaximum
      else { return }
      notedFailures.append(.init(test: name, message: reason, group: TraceSymbols.defaultGroup, line: line))
    case .voters(let declared): voters = declared
    case .configuration(let configuration, let group): configurations[group] = configuration
    // `Note.doubts` says the same in more detail.
    case .unread, .unreadElection: break
    }
  }

  /// The items that an excerpt of these groups needs, so that its check has the premises of the whole run's.
  func premises(of groups: Set<GroupID>) -> [TraceItem] {
    let limits = denied.intersection(Self.limitsOfProof)
    var items = inherited + sourceItems
    if !granted.isEmpty || !limits.isEmpty { items.append(.declaration(granted: granted, denied: limits)) }
    if let voters { items.append(.note(.voters(voters))) }
    for group in groups.sorted() {
      if let configuration = configurations[group] {
        items.append(.note(.configuration(configuration, of: group)))
      }
    }
    return items
  }
}
