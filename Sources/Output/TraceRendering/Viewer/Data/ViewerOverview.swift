import RaftTraceChecker
import TraceFormat

/// The history of one group, which the page lists below the report: its final state, incidents, members and leaders.
struct ViewerOverview {
  typealias Entry = ViewerEntry

  /// The overview lists at most this many leaders, the latest ones.
  private static let leaderMaximum = 500
  /// The overview lists at most this many incidents, the most serious ones.
  private static let incidentMaximum = 200
  private static let evidenceMaximum = 6

  private(set) var states: [Entry] = []
  /// The cells are the headline, the labelled cause and advice, and the status in a word.
  private(set) var incidents: [Entry] = []
  /// The cells are the time, the term, the leader, why it was elected, and the time without a leader before it.
  private(set) var leaders: [Entry] = []
  /// The latest changes of membership; the cell is a sentence.
  private var changes: [Entry] = []
  private(set) var omittedLeaders = 0
  private var omittedIncidents = 0
  /// The kinds of warnings that add nothing, because the incidents explain every warning of the kind.
  private var explainedWarnings: [String] = []
  @Indirect private var account: ClusterAccount?
  private let words: StatisticsSentences

  /// - Parameter clusters: the statistics of the group; there are several if the logs are of several clusters.
  init(_ clusters: [StatisticsReport.Group], account: ClusterAccount?, words: StatisticsSentences) {
    self.account = account
    self.words = words
    for group in clusters {
      let clock = TimelineClock(group, marked: [])
      let shown = group.shownLeaderships.suffix(Self.leaderMaximum)
      omittedLeaders += group.shownLeaderships.count - shown.count
      leaders += shown.map { leader($0, of: group, clock) }
      states += words.state(of: group, in: account?.course).asList.map { text in
        var builder = DerivationBuilder(words)
        let claims = group.ledger?.current(.leads, .noLeader, .noQuorum, .refusesWrites, .down, .unreachable)
        return Entry(cells: [text], derivation: builder.derive(text, from: claims ?? [], in: group))
      }
      incidents += group.incidents.prefix(Self.incidentMaximum).map { incident($0, of: group, clock) }
      changes += group.facts(.membership, ClusterHistory.MembershipChange.self).suffix(Self.incidentMaximum)
        .map { change in
          let time = change.mainLine?.time.map { ClockWords(words.sentences.symbols).moment($0) + ": " } ?? ""
          return Entry(
            cells: [time + words.sentence(change)],
            derivation: DerivationBuilder(words).list("", [change], basis: "observed"))
        }
      omittedIncidents += max(group.incidents.count - Self.incidentMaximum, 0)
      explainedWarnings += Dictionary(grouping: group.warnings, by: \.kind.name).filter { _, warnings in
        warnings.allSatisfy { $0.isExplained(by: group.incidents) }
      }.keys.sorted()
    }
  }

  var lines: [SourcePosition] { (states + incidents + changes + leaders).flatMap(\.lines) }

  /// Writes the members of `OverviewData`.
  func write(to json: inout JSONWriter, run: ViewerRun, lines: SourceLines) {
    let derivations = DerivationJSON(symbols: words.sentences.symbols, lines: lines)
    func write(_ entry: Entry, to json: inout JSONWriter) { entry.write(to: &json, run: run, derivations) }
    json.objects("states", states) { write($1, to: &$0) }
    json.objects("incidents", incidents) { write($1, to: &$0) }
    json.objects("changes", changes) { write($1, to: &$0) }
    json.objects("leaders", leaders) { write($1, to: &$0) }
    json.member("explainedWarnings", explainedWarnings)
    json.member("omittedLeaders", omittedLeaders)
    json.member("omittedIncidents", omittedIncidents)
  }

  private func incident(_ incident: Incident, of group: StatisticsReport.Group, _ clock: TimelineClock)
    -> Entry
  {
    var builder = DerivationBuilder(words)
    var derivation = builder.derive(incident, in: group)
    let cited = Set(derivation.lines)
    let others = incident.evidence.prefix(Self.evidenceMaximum).filter {
      !$0.lines.contains(where: cited.contains)
    }
    derivation.steps += builder.list("", others, basis: "also seen").steps
    let cause = incident.explanation(words).map { (label: "\(incident.label):", text: $0) }
    var entry = Entry(
      cells: [
        incident.headline(words),
        (cause.asList + incident.advice(words)).map { "\($0.label)\t\($0.text)" }.joined(separator: "\n"),
        account?.status(of: incident) ?? incident.status,
      ],
      derivation: derivation, line: incident.lines.first,
      period: clock.scale == .time ? clock.period(of: incident, in: group.history) : nil)
    entry.skipRestatements(of: incident)
    return entry
  }

  private func leader(_ index: Int, of group: StatisticsReport.Group, _ clock: TimelineClock) -> Entry {
    let history = group.history
    let leadership = history.leaderships[index]
    let change = history.change(before: index)
    var builder = DerivationBuilder(words)
    var derivation = builder.derive(leadership: index, in: group)
    // The ledger has no claims about the oldest leaders of a long history.
    if derivation.steps.isEmpty {
      derivation.steps =
        builder.list("", change.asList, basis: change?.isGuess == true ? "guessed" : "evidence").steps
    }
    let end = clock.scale == .time ? clock.at(leadership.start, of: leadership.leader) : nil
    let begin = clock.bounds(of: leadership.outageBefore.start, of: change?.leadership.leader)
    return Entry(
      cells: [
        leadership.start.time.map(ClockWords(words.sentences.symbols).moment) ?? "",
        leadership.term.map { "\($0)" } ?? "?", words.name(leadership.leader),
        history.cause(of: index, words),
        change == nil ? "" : leadership.outageBefore.briefLength(words) ?? "unknown",
      ],
      derivation: derivation, line: leadership.start,
      period: end.map { min(begin.earliest ?? begin.latest ?? $0, $0)...$0 })
  }
}
