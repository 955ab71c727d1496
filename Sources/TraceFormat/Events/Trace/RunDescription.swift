/// What an input shows of its run besides the events: its kind, a test's notes, a model's behaviors and a cluster's lifetimes.
///
/// Readers and the owner stage fill it, and analyses and reports read it.
package final class RunDescription {
  private let gate: ChangeGate

  // An analysis may read these two while the reader continues on another thread, so a change passes the gate.

  /// Nil until an input is opened.
  package var kind: RunKind? { willSet { gate.waitForAnalyses() } }
  /// Whether the user or the trace states the kind, so that it is not inferred.
  package var declaresKind = false { willSet { gate.waitForAnalyses() } }

  /// Until the input ends, its links may be ahead of the event that an analysis has reached.
  package var testNotes: TestNotes {
    get { gate.withLock { storedTestNotes } }
    set {
      gate.waitForAnalyses()
      storedTestNotes = newValue
    }
  }
  private var storedTestNotes = TestNotes()
  /// It changes behind the gate, so reading it needs no lock.
  package private(set) var hasLinkChanges = false

  // Analyses use these five only at the end of the input, or while no other thread reads it.

  /// The behavior from which the events of each group were derived, if the input holds the states of a model.
  package var behaviors: [GroupID: CheckedBehavior] = [:]
  package var lifetimes = ClusterLifetimes()
  /// What the readers have found out about the program's habits; the record of terms adds the rest.
  package var habits = Habits()
  /// The groups that may hold the states of several tests, each with the first line that suggests it.
  package var mixedRuns: [GroupID: SourcePosition] = [:]
  /// Whether a converted trace declares itself a guess only after its events, as one of such runs does.
  package var endsAsGuess = false

  /// The rules and properties whose departures the user accepts, for every check of this run or of a part of it.
  package var allowedNames: Set<String> = []
  /// Whether the user accepts guessed events as the basis of a verdict.
  package var trustsGuess = false
  package var voters: DeclaredVoters?
  /// Whether the user promises that each step of a recorded kind has its line, and that each file is in true order.
  ///
  /// The voters are then the servers that are shown, unless the trace or `voters` names them.
  package var declaresEveryStep = false
  /// The voters that follow from those two declarations, for each group whose lines show no configuration.
  package var declaredConfigurations: [GroupID: ConfigurationID] = [:] { willSet { gate.waitForAnalyses() } }
  /// Known at the end of the input.
  package var promiseLimits = PromiseLimits()
  /// Whether further lines may arrive, so that the end of a server's lines proves nothing.
  package var isGrowing = false
  /// The text of the guessed lines that findings cite, without secrets, by `file:line` as a report shows it.
  package var quotations: [String: String] = [:]

  /// Whether the configurations of printed states may list other servers than the voters, so that they prove nothing.
  package var guessesVoters = false

  /// Whether a guess or a user's mapping reads any file.
  package var hasUnknownSystem = false

  init(gate: ChangeGate) { self.gate = gate }

  /// Cuts or restores a link after an event.
  ///
  /// A test does so every few lines, so only the first change passes the gate.
  package func change(_ link: TestNotes.Link, isCut: Bool, line: Int, after event: SourcePosition?) {
    gate.withLock { storedTestNotes.change(link, isCut: isCut, line: line, after: event) }
    guard !hasLinkChanges, event != nil else { return }
    gate.waitForAnalyses()
    hasLinkChanges = true
  }

  /// How many changes of links precede a line, given that at least `count` do; later changes do not affect it.
  package func linkChangeCount(before line: SourcePosition, from count: Int) -> Int {
    hasLinkChanges ? gate.withLock { storedTestNotes.changeCount(before: line, from: count) } : count
  }

  /// Whether a source's messages are those that some program happens to print, so that a missing side means nothing.
  package func printsSomeMessages(_ dialect: SourceDialect) -> Bool {
    guard !dialect.isComplete, !dialect.showsMessages else { return false }
    return dialect.isGuess || hasUnknownSystem
  }
}
