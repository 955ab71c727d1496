/// The status of each property, the violations, and the result of the replay.
///
/// Servers, groups and files appear as numbers, which the `TraceSymbols` of the same check resolves.
public struct CheckReport: Sendable {
  public var verdict: Verdict
  public var events: Int
  public var servers: [ServerID]
  public var groups: Int
  /// The servers whose lines come from several files, which are not ordered against each other.
  public var serversInSeveralFiles: [ServerID] = []
  /// The servers whose lines are in one file, but in parts without a proven order.
  public var serversInParts: [ServerID] = []
  /// The servers that shared a name with another, so that nothing is concluded from their lines.
  public var doubtfulServers: [ServerID] = []
  /// What the input declares, and what its readers have noted.
  @Indirect package var recording = Recording()
  package internal(set) var acceptance = Acceptance()
  /// The restarts in a lower term that do not prove a violation.
  package var setbacks: [TermRegression] = []
  /// The suspected duplicate leaders of a term.
  package var rivals: [PossibleRivals] = []
  /// Acknowledged writes that seem to be lost; empty if a violation is proven.
  package var possibleLosses: [AbandonedEntries] = []
  /// The problems that servers reported.
  package var troubles = ReportedDiagnostics()
  /// Whether events were guessed from the wording of a log that no mapping describes.
  ///
  /// If the verdict is then `inconclusive`, the violations and the statuses of the properties hold only if the guess is right.
  public internal(set) var isGuess = false
  /// Nil unless the results rest on guessed events.
  package internal(set) var guess: Guess?
  /// Whether any event shows a leader with its term.
  package internal(set) var showsLeader = false
  /// Whether lines were removed from a recording of every message.
  package var isExcerpt = false
  /// The first line of a recorder whose state a test has set, so that it is no step.
  package var firstAssignedState: SourcePosition?
  /// Whether only some of the properties were asked for.
  public private(set) var isRestricted = false
  /// One result per property, in the order of `PropertyKind.all`; empty if the properties were not checked.
  public var properties: [PropertyResult]
  /// At most `Findings.violationMaximum` per property; `PropertyResult` has the full count.
  ///
  /// They are in the order of the properties, except that a cause of the first is moved to the front.
  public var violations: [Finding]
  /// What the replay against Raft's steps found; nil where it was not asked for.
  package var conformance: ConformanceResult?
  /// Why the verdict cannot be `conforms`, whatever the properties say.
  @Indirect package internal(set) var reservation: Reservation?
  /// The contradictions that were set aside.
  package internal(set) var doubts: [Finding] = []
  /// The departures from Raft that the user has accepted, and the properties that only they violate.
  package internal(set) var allowed: [AllowedDeparture] = []
  var allowedProperties: Set<PropertyKind> = []
  /// The first line for each reason why evidence was not used.
  package internal(set) var unusedEvidence: [UnusedEvidence] = []
  /// The places in server logs at which the order of the lines is in doubt.
  package internal(set) var orderDoubts: [OrderDoubts.Place] = []
  /// The collector's labels of the clusters that were checked separately, if there are several.
  package internal(set) var separateScopes: [String] = []
  /// The order in which the cited lines of each file happened.
  package internal(set) var lineOrder = LineOrder()
  /// The lines that may be the first of a step, although they were checked by themselves.
  var unprovenHabits: [SourcePosition: PossibleHabit] = [:]
  /// The groups whose lines do not show enough of the logs to rule out a lost entry.
  package internal(set) var partlyCheckedGroups: Set<GroupID> = []
  /// The groups whose findings were set aside, because they may hold the states of several tests.
  package internal(set) var mixedGroups: Set<GroupID> = []
  /// Empty if something is violated, and for server logs.
  package internal(set) var chapters: [GroupID: Chapters] = [:]
  /// The groups in which steps are missing or stand still; no verdict depends on them.
  package var progress: [GroupProgress] = []
  /// Whether the run is a test's or a model's and got no statistics, so that its story cites the record of terms.
  var isWithoutHistory = false
  /// The record of terms of each group in which the check has found something.
  var records: [GroupID: TermRecord] = [:]
  /// For each group with a violation, its wrong steps.
  var tracers: [GroupID: DamageTracer] = [:]
  /// The steps that only the six rules have proven wrong.
  package internal(set) var faultySteps: [Finding] = []
  @Indirect package internal(set) var excusedStates = ExcusedStates()
  /// The finding that the report is about.
  @Indirect var cause: Finding?
  /// Whether a commit was compared with the lines of another server.
  package internal(set) var comparesCommits = false
  /// What became of the steps to which each part of the six rules applies.
  var stepCounts: [RecordJudge.Aspect: StepFindings.Count] = [:]
  /// The first printed vote that counts as sent, although its server restarted before any line showed that.
  var voteAssumedSent: SourcePosition?
  /// The groups that violate safety, unless another order of the lines divides them into lifetimes differently.
  package internal(set) var groupsViolatingInOrder: Set<GroupID> = []
  /// Whether a model's states lack a variable that the verdict `conforms` needs.
  var lacksVariables = false
  /// Whether the input is a model's behavior, which conforms only if a property of Figure 3 could be checked.
  var isAboutStates = false
  /// The odd steps of each behavior that neither harm safety nor lead to its failure.
  package internal(set) var oddSteps: [GroupID: [Finding]] = [:]
  /// The step to which the ruling has traced the failure of each behavior.
  var faults: [GroupID: Fault] = [:]
  /// The behaviors with a step that departs from Raft's rules, even one that a variant allows.
  package internal(set) var departingGroups: Set<GroupID> = []
  /// The configurations in a model's states.
  var configurations: [ConfigurationID: Configuration] = [:]

  package init(
    verdict: Verdict, events: Int, servers: [ServerID], groups: Int, properties: [PropertyResult],
    violations: [Finding], conformance: ConformanceResult? = nil
  ) {
    self.verdict = verdict
    self.events = events
    self.servers = servers
    self.groups = groups
    self.properties = properties
    self.violations = violations
    self.conformance = conformance
  }

  /// The steps that differ from the paper but are not proven unsafe.
  package var deviations: [ReplayDeviation] { conformance?.deviations ?? [] }

  /// The layers that were asked for, in the order of `CheckLayer`.
  public var layers: [CheckLayer] {
    (properties.isEmpty ? [] : [.facts]) + (conformance == nil ? [] : [.conformance])
  }

  /// The report for some of the properties and the replay, with the verdict recomputed.
  public func restricted(to kinds: [PropertyKind]) -> CheckReport {
    var report = self
    report.properties.removeAll { !kinds.contains($0.kind) }
    report.violations.removeAll { $0.property.map(kinds.contains) == false }
    report.isRestricted = true
    report.doubts.removeAll { $0.threatenedProperty.map(kinds.contains) == false }
    report.decide()
    if !kinds.contains(.electionSafety) { report.rivals = [] }
    if !kinds.contains(.leaderCompleteness) { report.possibleLosses = [] }
    return report
  }

  /// Marks a property that held as not observable, because lines suggest a violation without proving it.
  ///
  /// - Parameter missing: the evidence that would decide it, as a phrase that follows "no event shows".
  public mutating func leaveOpen(_ kind: PropertyKind, forWantOf missing: String) {
    guard let i = properties.firstIndex(where: { $0.kind == kind && $0.status == .held }) else { return }
    properties[i] = PropertyResult(kind, lacking: missing)
    decide()
  }

  /// The first doubt that rules out the verdict `conforms`.
  package var decisiveDoubt: Finding? { doubts.first(where: \.withholdsVerdict) }

  /// The doubt about damage, or else the first.
  package var gravestDoubt: Finding? {
    doubts.first { $0.withholdsVerdict && !$0.isRecorded } ?? doubts.first
  }

  /// The step that makes the check inconclusive, if nothing else does.
  package var suspicion: Finding? {
    let isOnlyReason = verdict == .inconclusive && reservation == nil && (!isGuess || guess == .trusted)
    return isOnlyReason && decisiveDoubt?.isRecorded == true ? decisiveDoubt : nil
  }

  /// Derives the verdict from the results; nothing else assigns it.
  mutating func decide() {
    let found = isConditional ? .inconclusive : Verdict(properties, conformance)
    let isUntrusted = isGuess && guess != .trusted
    let lacksEvidence =
      reservation != nil || decisiveDoubt != nil || isUntrusted || lacksVariables || lacksGuarantees
    verdict = found == .conforms && lacksEvidence ? .inconclusive : found
  }

  /// Whether every property was observable, and the replay, where it was asked for, came to a verdict.
  ///
  /// Server logs cannot show what clients saw, so the properties about clients count only if they were requested by name.
  public var decidesAll: Bool { undecidedProperties.isEmpty && decidesReplay }

  package var undecidedProperties: [PropertyKind] {
    properties.filter { $0.status == .notObservable }.map(\.kind).filter {
      (isRestricted || !$0.isAboutClients) && !allowedProperties.contains($0)
    }
  }

  package var decidesReplay: Bool {
    conformance.map { $0.status == .violates || $0.decidesConformity && !$0.isPartial } ?? true
  }

  /// Whether none of the five properties of Figure 3 could be checked in a model's behavior.
  package var lacksGuarantees: Bool {
    isAboutStates && !isRestricted && !properties.isEmpty
      && properties.allSatisfy { $0.status == .notObservable || !PropertyKind.guarantees.contains($0.kind) }
  }

  /// The number of properties with a status.
  public func count(_ status: PropertyStatus) -> Int { properties.count { $0.status == status } }
}

/// The answer of a check as a whole.
///
/// `conforms` covers only what the trace shows. `CheckReport.properties` says which properties were not observable.
public enum Verdict: String, Sendable {
  /// Nothing is violated, and at least one property held or the replay tested a requirement and found every step to be
  /// one of Raft's.
  case conforms
  /// A property is violated, or a line shows what no step of Raft explains.
  case violates
  /// No property was observable, and the replay decided nothing.
  case inconclusive

  /// The verdict over some properties and, where it was asked for, the replay.
  package init(_ results: [PropertyResult], _ conformance: ConformanceResult? = nil) {
    if results.contains(where: { $0.status == .violated }) || conformance?.status == .violates {
      self = .violates
    } else if results.contains(where: { $0.status == .held }) {
      self = .conforms
    } else if !results.isEmpty, conformance?.isPartial == true {
      // A replay of some steps does not make up for properties that were asked for and stayed undecided.
      self = .inconclusive
    } else {
      self = conformance?.decidesConformity ?? false ? .conforms : .inconclusive
    }
  }
}

/// Whether a property held, was violated, or could not be tested because the trace lacks the events that it needs.
public enum PropertyStatus: String, Sendable {
  case held
  case violated
  case notObservable
}

/// The result for one property, with the number of checks behind it.
public struct PropertyResult: Sendable {
  public var kind: PropertyKind
  public var status: PropertyStatus
  /// The number of checks performed; 0 means that nothing was decided.
  public var facts: Int
  public var violationCount: Int
  /// What no event showed, where the property was not observable.
  public var missing: [String]
  /// Why the check was given up, if a limit of the checker left the property undecided.
  public var gaveUp: String?
  /// Whether clients' reads were recorded, but some could not be checked for the reasons in `missing`.
  package internal(set) var hasUncheckedReads = false

  public init(kind: PropertyKind, status: PropertyStatus, facts: Int, violationCount: Int, missing: [String])
  {
    self.kind = kind
    self.status = status
    self.facts = facts
    self.violationCount = violationCount
    self.missing = missing
  }
}

extension PropertyResult {
  /// A property that is not observable.
  init(_ kind: PropertyKind, lacking need: String) {
    self.init(kind: kind, status: .notObservable, facts: 0, violationCount: 0, missing: [need])
  }
}
