package import RaftTraceChecker
package import TraceFormat

/// Why a verdict is INCONCLUSIVE, in the words that every output format uses.
///
/// A new case of `CheckReport.Reservation` needs only its words in `init(_:_:_:)`.
package struct InconclusiveReason {
  /// A file, or a line of it, that is the subject of the explanation.
  package struct Place {
    package var file: String
    package var line: Int?
  }

  private static let tooFewLines = "these lines cannot show whether Raft was safe"

  /// The clause for a first line that has more to say.
  var briefClause: String { clause == Self.tooFewLines ? "safety is not decided" : clause }

  /// The machine-readable name.
  let kind: String
  /// The clause after the verdict, without a full stop.
  package let clause: String
  package private(set) var place: Place?
  /// The cause and what to do about it.
  ///
  /// If there is a place, the text continues a sentence that begins with the place.
  private var detail: String?
  /// What to print instead, which follows the detail.
  private var request: String?
  /// The lines of a violation that a guess suspects, each with its reading and its text.
  package private(set) var lines: [(position: SourcePosition, says: String)] = []

  /// Returns nil if the verdict is not inconclusive.
  package init?(_ report: CheckReport, context: ReportContext) {
    guard report.verdict == .inconclusive else { return nil }
    if report.suspectsViolation, let story = RunStory(report, context: context) {
      self.init("guess", report.qualified(story.headline))
      lines = story.steps.compactMap { step in
        step.line.map {
          ($0, ([step.sentence] + context.quotation(ofLine: $0).asList).joined(separator: " "))
        }
      }
    } else if !context.behaviors.isEmpty, context.behaviors.allSatisfy(\.value.hasNoServers) {
      self.init("missingVariables", "no variable was recognized as Raft's")
    } else if let parts = context.behaviors.map(\.value.missingParts).first(where: { !$0.isEmpty }) {
      self.init(
        "missingVariables", "no variable was recognized as \(VisibleText.escaped(Numerals.list(parts, "or")))"
      )
    } else if context.hasOnlyEmptyJournals {
      self.init(
        "noEvents", "the journal has no entries",
        detail: "Check the name of the unit, the period, and that you may read the journal.")
    } else if context.hasOnlyPassingRuns {
      self.init("noEvents", "FizzBee wrote no counterexample, so nothing was checked")
    } else if case .undecidedRestart(let restart, _)? = report.reservation, restart.kind == .rerun {
      self.init(
        rerun: restart, report.gravestDoubt, report.recording, context)
    } else if let reservation = report.reservation, !report.isConvertedGuess {
      self.init(reservation, report.recording, context)
    } else if report.suspicion != nil, let doubt = report.decisiveDoubt,
      let story = RunStory(report, context: context)
    {
      let line = story.blamed.map { context.symbols.located($0.position) }
      self.init(
        "unprovenContradiction", story.headline,
        at: line.map { Place(file: context.symbols[$0.file], line: Int($0.line)) },
        detail: "shows that step. \(doubt.remedy(in: report.recording))")
    } else if let doubt = report.decisiveDoubt, !report.isGuess || report.guess == .trusted {
      self.init(doubt, report.recording, context.symbols)
    } else if report.lacksGuarantees {
      self.init("tooLittleInformation", "none of Raft's five safety properties could be checked")
    } else if context.hasOnlyTestResults(report) {
      self.init("onlyTestResults", "only the tester's results were understood")
    } else if context.hasOnlyErrors(report) {
      self.init("onlyErrors", Self.tooFewLines)
    } else if context.isRoutine(report) {
      self.init("noEvents", Self.tooFewLines)
    } else if report.isGuess, report.guess != .trusted {
      self.init("guess", CheckReport.guessReason)
    } else if let limit = report.properties.lazy.compactMap(\.gaveUp).first {
      self.init("searchLimit", limit)
    } else if report.events == 0 {
      self.init("noEvents", "no Raft events were read", detail: Self.absenceOfEvents(context))
    } else {
      let clause =
        report.layers.contains(.facts)
        ? context.isFromLogs && !context.inputs.isEmpty
          ? Self.tooFewLines : "too little information to check safety"
        : report.conformance?.whyInconclusive ?? "too little information to replay the trace"
      self.init("tooLittleInformation", clause)
    }
  }

  private init(_ reservation: CheckReport.Reservation, _ recording: Recording, _ context: ReportContext) {
    let symbols = context.symbols
    switch reservation {
    case .unreadElectionLines(_, let file, let lines) where lines.firstCause == .unmarkedRun:
      let loss = context.inputs.first { $0.file == file }?.tally.unmarkedRun.map { " " + $0.readingAsOneRun }
      self.init(
        "undecidedLifetime", Self.clause(.unmarkedRun, count: 1, nil),
        at: Place(file: file, line: lines.firstLine),
        detail:
          "\(Self.advice(.unmarkedRun))\(loss ?? "") If it is several runs, print a heading such as “Run 2” before each."
      )
    case .unreadElectionLines(let count, let file, let lines):
      let records = context.inputs.first { $0.file == file }?.tally.unreadRecords.kinds.first {
        $0.firstLine == lines.firstLine
      }
      self.init(
        "unreadElectionLines",
        Self.clause(lines.firstCause, count: count, records),
        at: Place(file: file, line: lines.firstLine), detail: Self.advice(lines.firstCause))
      request = Self.request(after: lines.firstCause)
    case .unknownOrder(let file):
      self.init(
        "unknownOrder", "the order of some events is unknown", at: Place(file: file),
        detail:
          "does not determine the order of its events, and a violation appears in the order that was tried. "
          + "Export the oldest line first, or check the original files.")
    case .timeGoesBack(let file, let line):
      self.init(
        "unknownOrder", "the order of some events is unknown", at: Place(file: file, line: line),
        detail:
          "may be out of order, and a violation appears only if the file's order is right. "
          + "Pass the log's files separately, as the server wrote them.")
    case .doubtedWipe(let file, let line):
      self.init(
        "unknownOrder", "the order of some events is unknown", at: Place(file: file, line: line),
        detail:
          "may be out of order, and the cluster was re-created only if this server's empty start came after its other lines. "
          + "Otherwise the server kept its data, and the others lost theirs. Copy its data directory before you change it."
      )
    case .killedInstance(let instance):
      let line = symbols.located(instance.line)
      let name = Sentences(symbols: symbols).name(instance.server)
      self.init(
        "killedInstance", "a killed instance of \(name) seems to be still running",
        at: Place(file: symbols[line.file], line: Int(line.line)),
        detail:
          "continues the state from before the restart in line \(symbols.located(instance.start).line). "
          + "Stop logging once a server is killed, or name the process on every line.")
    case .unrecorded(TestNotes.failedWrite):
      self.init(
        "unrecorded", TestNotes.failedWrite,
        detail:
          "It has printed the cause on the test's standard error. Remove that cause, and repeat the test.")
    case .unrecorded(TestNotes.dividedCluster):
      self.init(
        "unrecorded", TestNotes.dividedCluster,
        detail:
          "Give the recorder the same cluster for all of them. If each is a process, set RAFT_TRACE_FILE.")
    case .unrecorded(let reason):
      self.init(
        "unrecorded", "the recorder could not read some messages",
        detail:
          "It says “\(VisibleText.escaped(Redaction.quotation(reason)))”. Give it the names of your fields.")
    case .uncomparedCommands(let mismatch):
      let line = symbols.located(mismatch.second.position)
      self.init(
        "unprovenContradiction", "the commands at index \(mismatch.index) may differ",
        at: Place(file: symbols[line.file], line: Int(line.line)),
        detail: Sentences(symbols: symbols).predicate(ofDoubt: mismatch))
    case .separateRuns(let first, let second):
      self.init(
        "separateRuns", "the files are separate runs; check them with --each",
        at: Place(file: Redaction.path(first)),
        detail:
          "and \(VisibleText.name(Redaction.path(second))) each start the same servers from nothing, "
          + "so their terms and logs cannot be compared.")
    case .undecidedRestart(let restart, let property): self.init(restart, violating: property, symbols)
    case .skippedLeader(let file, let line):
      self.init(
        "noLeaderRead", "the mapping read no leader", at: Place(file: Redaction.path(file), line: line),
        detail:
          "seems to show a new leader, but the mapping does not read it as one. Add a rule for that line.")
    case .noLeaderGuessed:
      self.init(
        "noLeaderRead", "no line was read as a leader with its term",
        detail: "Print each new leader, as in “S1 T3 became leader”.")
    case .unusedPromise(let unused):
      self.init("tooLittleInformation", unused.clause, detail: unused.remedy)
    case .omittedLines(let violation):
      let lines = violation.witnesses.map { symbols.located($0.position) }.uniqued.sorted()
      self.init(
        "omittedLines", "\(violation.name) is violated, unless lines are missing",
        at: lines.last.map { Place(file: symbols[$0.file], line: Int($0.line)) },
        detail:
          "\(Self.contradiction(of: lines, symbols)) If lines are missing, pass --dialect isComplete=false."
      )
    case .countsFromZero(let position):
      let line = symbols.located(position)
      self.init(
        "tooLittleInformation", "the trace counts entries from 0, so its logs were not checked",
        at: Place(file: symbols[line.file], line: Int(line.line)),
        detail:
          "appends entry 0. Raft counts from 1, and index 0 means no entry. Add 1 to every index that you record."
      )
    case .tooManyFindings:
      self.init(
        "tooManyFindings", "too many lines looked wrong to examine them all",
        detail: "Other lines explain those that were examined. Check a shorter run.")
    case .memoryLimit(let unjudged):
      let line = symbols.located(unjudged.position)
      self.init(
        "memoryLimit", "the run is too long to judge every line",
        at: Place(file: symbols[line.file], line: Int(line.line)), detail: Self.advice(unjudged.subject))
    case .unorderedOperations(let position):
      let line = symbols.located(position)
      let advice = EveryStep(recording).condition(lifting: reservation).map(EveryStep.advice)
      self.init(
        "unknownOrder", "a client got a wrong result, if the lines are in order",
        at: Place(file: symbols[line.file], line: Int(line.line)),
        detail:
          "contradicts the operations in earlier lines. "
          + (advice ?? "To decide, record all servers' operations in one file, in true order."))
    case .lifetimesDecidedLate:
      self.init(
        "undecidedLifetime", "the logs may hold two lifetimes of the cluster",
        detail:
          "A restore or a re-creation is logged too far from the lines that it separates. Check the logs from before and after it separately."
      )
    }
  }

  private init(_ doubt: Finding, _ recording: Recording, _ symbols: TraceSymbols) {
    let lines = doubt.doubtedLines(symbols)
    self.init(
      "unprovenContradiction", "it seems that \(doubt.claim(by: Sentences(symbols: symbols)))",
      at: lines.last.map { Place(file: symbols[$0.file], line: Int($0.line)) },
      detail: "\(Self.contradiction(of: lines, symbols)) \(doubt.remedy(in: recording))")
  }

  /// Continues a sentence about the last of these lines.
  private static func contradiction(of lines: [SourcePosition], _ symbols: TraceSymbols) -> String {
    let others = lines.dropLast().suffix(3).map {
      $0.file == lines.last?.file ? "line \($0.line)" : VisibleText.name(symbols.describe($0))
    }
    return "contradicts \(others.isEmpty ? "earlier lines" : Numerals.list(others, "and"))."
  }

  /// Gives both readings of a program's own trace in which all servers begin again.
  private init(
    rerun restart: UndecidedRestart, _ doubt: Finding?, _ recording: Recording, _ context: ReportContext
  ) {
    let symbols = context.symbols
    let sentences = Sentences(symbols: symbols)
    let first = restart.restarts.min { $0.position < $1.position } ?? restart.restarts[0]
    let line = symbols.located(first.position)
    let damage = doubt?.claim(by: sentences) ?? "a rule of Raft is broken"
    let takesHeaders = context.inputs.map(\.format) == [InputFormat.native.name]
    let separation = takesHeaders ? "begin each with a header" : "check each by itself"
    let proof = recording.grants(.everyStep) ? "" : ": pass \(EveryStep.option) to see the proof"
    self.init(
      "undecidedLifetime", Self.clause(.unmarkedRun, count: 1, nil),
      at: Place(file: symbols[line.file], line: Int(line.line)),
      detail:
        "shows \(sentences.name(first.server)) starting again, and no server is shown to keep its state. "
        + "If this is one run, \(damage)\(proof). "
        + "If it is several runs, \(separation).")
  }

  /// Gives both readings of restarts without the earlier state, and asks for the log that decides between them.
  private init(_ restart: UndecidedRestart, violating property: PropertyKind?, _ symbols: TraceSymbols) {
    let words = StatisticsSentences(forDiagrams: symbols, Recording())
    let first = restart.restarts[0]
    let line = symbols.located(first.position)
    let place = Place(file: symbols[line.file], line: Int(line.line))
    let name = words.name(first.server)
    let violated = property.map { "\($0.name) is violated" } ?? "a rule of Raft is broken"
    let readings = "either \(violated), or the logs are from two lifetimes of the cluster"
    if case .unseen(let gap) = restart.kind {
      let length =
        Duration.nanoseconds(gap.later.times.lowerBound) - .nanoseconds(gap.earlier.times.upperBound)
      let earlier = words.name(gap.earlier.last.server)
      self.init(
        "undecidedLifetime", readings, at: place,
        detail: "begins a log of \(name), \(DurationWords.rough(length)) after a log of \(earlier) ends. "
          + "If the cluster was re-created or restored in between, the two cannot be compared. "
          + "If they are of one lifetime, perhaps with a wrong clock, \(violated). "
          + "To decide, add the later lines of \(earlier), or correct the timestamps.")
      return
    }
    guard restart.kind != .start else {
      self.init(
        "undecidedLifetime", readings,
        at: place,
        detail:
          "shows \(name) starting, possibly with empty state, and no line connects the election that follows with its rival. "
          + "To decide, pass each server's whole log for the same period.")
      return
    }
    func either(_ servers: [ServerID]) -> String { words.list(servers.map(words.name), "or") }
    let others = restart.withoutLog + restart.withShortLog
    let (state, reset, renewal) =
      restart.kind == .rollback ? ("older", "restored", "restored") : ("empty", "wiped", "re-created")
    let requests = [
      restart.withoutLog.isEmpty ? nil : "add the log of \(either(restart.withoutLog))",
      restart.withShortLog.isEmpty
        ? nil : "add any earlier and later lines of \(either(restart.withShortLog))",
    ].compactMap { $0 }
    self.init(
      "undecidedLifetime",
      "either \(words.few(restart.restarts.map(\.server).uniqued)) lost data, or the whole cluster was \(renewal)",
      at: place,
      detail: "shows \(name) restarting with \(state) state. "
        + "If \(others.isEmpty ? "another member" : either(others)) kept its data, \(violated). "
        + "If all members were \(reset), a new lifetime began, and nothing is violated. The logs do not show which."
        + (requests.isEmpty ? "" : " To decide, \(requests.joined(separator: ", or ")).")
    )
  }

  private init(_ kind: String, _ clause: String, at place: Place? = nil, detail: String? = nil) {
    self.kind = kind
    self.clause = clause
    self.place = place
    self.detail = detail
  }

  /// The verdict and its reason.
  package var headline: String { "INCONCLUSIVE – \(clause)" }

  /// The place, the cause and what to do about it; nil if the clause says everything.
  ///
  /// - Parameter name: makes a file's path fit for display.
  package func explanation(name: (String) -> String = VisibleText.name) -> String? {
    String(joining: [cause(name: name) ?? detail, request])
  }

  /// The part of the explanation that is about a place, for a report whose `PrintAdvice` replaces the rest.
  func cause(name: (String) -> String) -> String? {
    guard let detail, let place else { return nil }
    return name(place.file) + (place.line.map { ":\($0)" } ?? "") + " " + detail
  }

  /// The reason and its explanation as sentences, for a message that is not a report.
  package var sentences: String {
    "the check is inconclusive: \(clause)" + (explanation().map { ". \($0)" } ?? "")
  }

  /// Explains why no event was read, and blames the format only if the reader rejected no line.
  private static func absenceOfEvents(_ context: ReportContext) -> String {
    let badLines = context.tally.badLines
    if badLines == 0, Set(context.inputs.map(\.format)) == ["tlc"] {
      return
        "TLC printed no behavior. It prints one only for an error, such as a violated invariant. To get one, add an invariant that is deliberately false."
    }
    if badLines == 0, context.inputs.contains(where: { $0.tally.printedStates != nil }) {
      return "No line was read as a state. A state needs a server, a term, and a role or a log."
    }
    if badLines == 0 { return "No line was recognized as a Raft event. Check the format and the log level." }
    return context.inputs.contains { !$0.wasReadToEnd }
      ? "Reading stopped before the first event."
      : "No event was found, and \(Numerals.count(badLines, "line")) could not be parsed."
  }

  private static let changesOfLog = [
    "append": "appends", "append-request": "requests with entries", "truncate": "truncations",
    "commit": "commits",
  ]

  private static func clause(_ cause: UnreadElectionLines.Cause, count: Int, _ records: UnreadRecords.Kind?)
    -> String
  {
    switch cause {
    case .unreadState: "not every state could be read"
    case .unplacedLog: "the indices of some logs are unknown"
    case .unreadField(let key): "the field \(quoted(key)) could not be read"
    case .missingField(let noun): "no field is known to be the \(noun)"
    case .absentField(let key): "the stated field \(quoted(key)) was not found"
    case .numberedRoles: "the roles are numbers whose meaning is unknown"
    case .disputedField(let key): "two copies of an entry differ in the field \(quoted(key))"
    case .openNumbering(let first): "there is a violation if the program's first entry has index \(first)"
    case .mergedServers: "several servers may have been taken for one"
    case .unmarkedRun: "either restarts lost state, or the trace holds several runs"
    case .parallelTests: "several tests may have run at the same time"
    case .mixedTests: "the states of several tests may be mixed"
    case .reportedDamage: "the tester saw a violation that the lines do not show"
    case .uncheckedVote where records?.showSecondVote == true:
      "a line that was not checked seems to show a second vote"
    case .uncheckedVote: "the log seems to show votes, but none was checked"
    case .uncheckedLogStep:
      "the log seems to show \(records?.step.flatMap { changesOfLog[$0] } ?? "applied commands"), but none was checked"
    case .lostInConversion: "a part of the original logs could not be checked"
    default: "\(Numerals.count(count, cause == .onlyInCopy ? "line" : "election line")) could not be checked"
    }
  }

  private static func advice(_ subject: UnjudgedLine.Subject) -> String {
    switch subject {
    case .step: "is the first step that was dropped before it was judged. Check a shorter run."
    case .oldIndex:
      "is the first line that could not be compared, because the earlier lines about its index are forgotten. "
        + "Merge the servers' lines by time, or check a shorter run."
    case .operation:
      "is the first operation that did not fit into memory, so the clients' results were not checked. "
        + "Check a shorter run, or record all servers' operations in true order and pass --dialect isOrdered=true."
    }
  }

  private static func quoted(_ key: String) -> String { InputAccount.quoted(key) }
  private static func option(_ key: String) -> String { InputAccount.argument(key) }

  private static func advice(onUnread key: String) -> String {
    let meaning = Lexicon().sense(of: key)?.meaning
    let mayMeanOther = meaning == .role && !key.lowercased().contains("role")
    if mayMeanOther {
      return "has a value there that was not read as a role. If it is the role, print it as "
        + "\(plainForm(of: meaning)); otherwise add --field ignore=\(option(key))."
    }
    let problem =
      meaning == .log
      ? "has a value there that does not show each entry with its term. Print the whole log"
      : "has a value there that is missing or not understood. Print it as \(plainForm(of: meaning))"
    // A record needs its term, and a slot of a pattern is no field.
    let canBeIgnored = meaning != .term && !key.hasPrefix("{")
    return problem + (canBeIgnored ? ", or add --field ignore=\(option(key))." : ".")
  }

  private static func plainForm(of meaning: FieldMeaning?) -> String {
    switch meaning {
    case .role?: "“leader”, “candidate” or “follower”"
    case .vote?, .candidate?: "the server's name"
    case .term?, .commitIndex?: "a number"
    default: "a plain value"
    }
  }

  private static func request(after cause: UnreadElectionLines.Cause) -> String? {
    switch cause {
    case .reportedDamage: "Print each server's term, role, log and commit index to find the step."
    case .noTerm: "Print it, as in “S1 T3 became leader”."
    default: nil
    }
  }

  private static func advice(_ cause: UnreadElectionLines.Cause) -> String {
    switch cause {
    case .unreadState: "is malformed or too long. Repair or remove the record."
    case .unplacedLog:
      "has a log that is compacted, damaged or shorter than its commit index. Print lastLogIndex too, or give the entries consecutive indices."
    case .unreadField(let key): advice(onUnread: key)
    case .missingField: "is the first such record."
    case .absentField: "is the first record. Compare its fields with the name after --field."
    case .numberedRoles: "is the first such record. Print the roles as words, such as “leader”."
    case .disputedField(let key):
      "has the second. If the field belongs to the command, add --field command=\(option(key)); otherwise add --field ignore=\(option(key))."
    case .openNumbering(let first):
      "shows it, but the records leave open whether the commit index counts from 0 or 1. Add --first-index \(first) or --first-index \(1 - first)."
    case .mergedServers:
      "repeats the win of a term, and no server's name was found in it. "
        + "Say where the name is, as in --trust-guess --line 'any=[{server}]'."
    case .unmarkedRun: "shows the servers starting again empty. Each part was checked by itself."
    case .parallelTests:
      "may be of another test than its server's previous line, so the check ends there. Run the tests one at a time, "
        + "with --test-threads=1 for cargo test or -parallel 1 for go test."
    case .mixedTests:
      "may be of another test than the lines before it. Let the runner name each test and run one at a time, "
        + "as go test -v -parallel 1 does."
    case .reportedDamage: "reports it."
    case .uncheckedVote, .uncheckedLogStep: "is the likeliest such line."
    case .noServer:
      "names no server, and the file seems to hold several servers' logs. "
        + "Pass one file per server, or keep the server's name on each line."
    case .noTerm: "shows a new leader, but no line shows its term."
    case .truncated:
      "may be truncated. Pass the whole log, with its final newline and without wrapped lines."
    case .unparsed: "is malformed. Repair the line, or copy the log again."
    case .onlyInCopy:
      "is missing from another copy of the log, which was read for that period. Check each copy by itself."
    case .lostInConversion:
      "records that the conversion could not read or compare some lines. Check the original logs to see why."
    case .unknownFormat:
      "has an election message in an unknown wrapper or line format. Pass the log as the server wrote it. A mapping of your own may lack a rule."
    }
  }
}

extension InconclusiveReason {
  /// Returns nil if the verdict is not inconclusive.
  package init?(_ result: CheckResult) { self.init(result.report, context: ReportContext(result)) }

  /// Writes the members that `Documentation/report.schema.json` describes under `inconclusive`.
  package func write(to json: inout JSONWriter) {
    json.member("kind", kind)
    json.member("says", clause)
    json.member("explanation", explanation())
    json.member("file", place?.file)
    json.member("line", place?.line)
  }
}

extension CheckReport {
  /// Whether the conversion of an untrusted guess has doubts, which may only be those of a check that trusts it.
  fileprivate var isConvertedGuess: Bool {
    guard isGuess, guess != .trusted, case .unreadElectionLines(_, _, let lines)? = reservation else {
      return false
    }
    return lines.firstCause == .lostInConversion
  }
}

extension ReportContext {
  /// Whether every input is a run of FizzBee that found no failure.
  package var hasOnlyPassingRuns: Bool {
    Set(inputs.map(\.format)) == ["fizzbee"] && behaviors.isEmpty && tally.events == 0 && tally.badLines == 0
  }
}

extension ConformanceResult {
  /// Why the replay of sources that log only some steps decided nothing; nil if there are no such sources.
  package var whyInconclusive: String? {
    guard let count = partial?.unexplainedCount else { return nil }
    guard count > 0 else { return "no event had enough detail to check" }
    return "the logged steps do not explain \(Numerals.count(count, "line"))"
  }
}
