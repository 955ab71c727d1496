package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// What the servers' logs say about the health of one cluster: its errors, its incidents, and what is needed next.
///
/// A process logs its errors for all its Raft groups, so only a cluster's main group has a situation.
///
/// Noise is no evidence: connections that fail while a cluster starts or a server leaves, and unknown warnings that occur
/// only in shutdowns or in starts that go on.
package struct Situation: Sendable {
  /// The errors that have a cause, folded into problems, in order; then the noise without a cause.
  package var problems: [Problem] = []
  /// The errors that no row of the `CauseTable` explains: fatal ones first, then by level and frequency.
  package var otherErrors: [Problem] = []
  /// The number of error lines that were dropped because there were too many different ones.
  package var droppedCount = 0
  /// The most serious first.
  package var incidents: [Incident] = []
  /// What operators did, in order.
  package var plannedChanges: [PlannedChange] = []
  /// The times at which the program removed a failed server by itself, on the common clock.
  package var evictions: [WallTime] = []
  /// The time of the last line that shows a server with a leader, on the common clock.
  package var lastLed: WallTime?
  /// Whether the last leader counted its own vote, and needed no other.
  package var isLeaderElectedAlone = false
  package var announcedLeader: AnnouncedLeader?
  /// The servers that no line shows taking part since they started or were deposed.
  package var unconfirmed: [Party] = []
  /// The facts about elections in a short log excerpt; empty for other input.
  package var excerptFacts: [any Fact] = []
  /// Nil for other input.
  package var paste: Paste?
  package var rates: [(party: Party, rates: ErrorRates)] = []
  /// The server to recover from, if the quorum is lost.
  package var survivor: BestSurvivor?
  /// The servers whose logs would show more about the worst incident.
  package var missingLogs: [Party] = []
  /// The clusters of the input from which another cluster ID separates this one, each with the claim about its leader.
  package var otherSides: [(servers: [ServerID], leader: Claim?)] = []
  /// The names of the programs that wrote the logs, as far as their lines show them.
  package var programs: [String] = []
  /// From the first line of the logs to the last; nil without timestamps, or if the user chose a period.
  package var period: ClosedRange<WallTime>?

  var advisor = Advisor()

  package init() {}

  /// The failed connections whose other ends nothing shows to be peers, once for each reporter and cause.
  package var outsideProblems: [Problem] {
    Dictionary(grouping: problems.filter { !$0.isWithinCluster }, by: \.reporter).values
      .flatMap { Dictionary(grouping: $0, by: \.cause).values }
      .compactMap(ProblemBuilder.merged).sorted { $0.lines[0] < $1.lines[0] }
  }

  /// Takes the facts about elections in a short excerpt, and shows two of them with an incident that has no cause.
  package mutating func add(excerpt facts: [any Fact]) {
    excerptFacts = facts
    guard let first = incidents.first, first.isVague else { return }
    let fresh = facts.filter { fact in
      !first.evidence.contains { $0.mainLine == fact.mainLine && !($0 is Problem) }
    }
    incidents[0].evidence.insert(contentsOf: fresh.prefix(2), at: min(first.evidence.count, 1))
  }

  /// Puts an incident that endangers the cluster's data before the others, in place of an earlier one with its impact.
  ///
  /// - Returns: the incident with its plan.
  @discardableResult
  package mutating func lead(with incident: Incident) -> Incident {
    var planned = incident
    planned.plan = advisor.planToSaveData(in: incident)
    planned.plan.hosts = incidents.first?.plan.hosts ?? PartyHosts()
    incidents.removeAll { $0.impact == incident.impact }
    incidents.insert(planned, at: 0)
    return planned
  }

  package mutating func withholdRepairs(during risk: DataRisk) {
    for i in incidents.indices { incidents[i].withholdRepair(during: risk) }
    for i in (paste?.explanations ?? []).indices { paste?.explanations[i].withholdRepair(during: risk) }
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    for i in problems.indices { problems[i].relocate(move) }
    for i in otherErrors.indices { otherErrors[i].relocate(move) }
    for i in incidents.indices { incidents[i].relocate(move) }
    for i in excerptFacts.indices { excerptFacts[i].relocate(move) }
    paste?.relocate(move)
    if let line = announcedLeader?.line { announcedLeader?.line = move(line) }
    for i in plannedChanges.indices { plannedChanges[i].relocate(move) }
    survivor?.relocate(move)
  }
}
