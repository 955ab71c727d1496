// TraceStatistics takes events and hands on a `StatisticsReport`. Start with `StatisticsCollector`, which
// records the events. At the end, `GroupAnalysis` runs the history and the diagnosis of each group, answers
// each `StatisticsQuestion`, and raises the warnings of `WarningKind`. From the report, `ClusterCourse`
// decides which faults are open, and with them the cluster's state at every moment.

package import LoggedErrors
import TraceDiagnosis
package import TraceEvents
package import TraceHistory

/// Consumes the events of a trace one by one and produces the statistics report.
///
/// The events of one server in one file must arrive in line order; otherwise any order is allowed. Memory grows with the number
/// of servers, terms and restarts, up to a limit, and not with the length of the trace.
package struct StatisticsCollector {
  /// With more groups than this, only the main group of each cluster keeps its ledger.
  private static let ledgerMaximum = 64

  /// A first screen shows fewer groups than this, and takes quiet ones in their order.
  private static let describedMinimum = 8

  private let symbols: TraceSymbols
  private let options: StatisticsOptions
  private var recorder: TrackRecorder
  private var missingEntries: [GroupID: MissingEntries] = [:]
  /// For the events that are passed one by one, which may not have their lifetimes yet.
  private var stage: LifetimeStage<DirectSource>
  private var usesStage = false
  private var events = 0
  private var exits: [ProcessExit] = []
  /// The stalls that the checker has found in the same events; set it before `finish`.
  package var progress: [GroupID: CheckedProgress] = [:]
  /// The files with client events, which no answer uses.
  private var filesOfClients: Set<FileID> = []

  package var test = TestNotes()
  /// Nil unless an item has given it.
  package private(set) var kind: RunKind?
  private var lifetimes = ClusterLifetimes()
  private var hasGuesses = false

  package init(symbols: TraceSymbols, options: StatisticsOptions = StatisticsOptions()) {
    self.symbols = symbols
    self.options = options
    recorder = TrackRecorder(symbols: symbols)
    stage = LifetimeStage(symbols: symbols)
  }

  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect) {
    guard usesStage || stage.surveys(dialect) else { return take(event, dialect) }
    usesStage = true
    var events = [event]
    if stage.add(&events, from: 0, in: DirectSource(dialect: dialect)) { take(events[0], dialect) }
    takeReleased()
  }

  private mutating func takeReleased() {
    var events: [TraceEvent] = []
    while let source = stage.next(into: &events) {
      consider(events, dialect: source.dialect)
      events.removeAll(keepingCapacity: true)
    }
  }

  private mutating func take(_ event: TraceEvent, _ dialect: SourceDialect) {
    events += 1
    if symbols.areClients(event.server) {
      filesOfClients.insert(event.position.file)
      return
    }
    let numbers = LineNumbers(symbols: symbols)
    if numbers.keeps(event) { follow(event, dialect) } else { follow(numbers.turned(event), dialect) }
  }

  /// Takes in the items of a batch, before its events.
  package mutating func consider(items: [TraceItem]) {
    stage.consider(items: items)
    for case .note(let note) in items {
      switch note {
      case .kind(let noted, _): kind = noted
      case .lifetimes(let decided): lifetimes = decided
      case .guessed: hasGuesses = true
      default: test.add(note)
      }
    }
  }

  /// Processes a batch of events that have their lifetimes.
  package mutating func consider(_ events: [TraceEvent], dialect: SourceDialect) {
    let events = events.span
    for i in events.indices { take(events[i], dialect) }
  }

  private mutating func follow(_ event: TraceEvent, _ dialect: SourceDialect) {
    recorder.follow(event, dialect)
    missingEntries[event.group, default: MissingEntries()].consider(event)
  }

  private var tracks: [ServerTrack] { recorder.tracks }

  /// - Parameters:
  ///   - files: all files that were read, including those without events.
  ///   - linesWithoutServer: per file with several servers, the number of Raft lines skipped because they name no server.
  package mutating func finish(
    files: [FileID] = [], linesWithoutServer: [FileID: Int] = [:]
  ) -> StatisticsReport {
    var copy = self
    return copy.finish(files: files, linesWithoutServer: linesWithoutServer, errors: [:])
  }

  /// Ends the analysis, and releases what was kept of each group as soon as its report is complete.
  ///
  /// - Parameter errors: the warnings and errors of each server log.
  package mutating func finish(
    files: [FileID], linesWithoutServer: [FileID: Int], errors: [FileID: FileErrors]
  ) -> StatisticsReport {
    if usesStage {
      stage.finish()
      takeReleased()
      if !stage.lifetimes.later.isEmpty {
        lifetimes = stage.lifetimes
        symbols.lifetimeNames = LifetimeNames(lifetimes)
      }
    }
    recorder.settleStops()
    exits = errors.values.flatMap(\.exits).sorted {
      ($0.latestTime, $0.position) < ($1.latestTime, $1.position)
    }
    let identities = LogIdentities(tracks, errors, lifetimes, hasGuesses: hasGuesses, symbols)
    recorder.add(identities.addedTracks)
    let byGroup = Dictionary(grouping: tracks.indices) { tracks[$0].group }
    let defaultTracks = byGroup[TraceSymbols.defaultGroup, default: []]
    let processes = defaultTracks.map { tracks[$0] }
    let lastLine = errors.values.compactMap { $0.last?.time }.max()
    let period = options.window.period(in: timeRange(besides: errors), lastLine: lastLine)
    let groups = byGroup.keys.sorted(by: symbols.isListedBefore)
    let clusterCounts = Dictionary(grouping: groups, by: symbols.source(of:)).mapValues(\.count)
    let shown = filesOfClients.union(tracks.map(\.file))
    let gaps = FileGaps(
      empty: files.filter { !shown.contains($0) && !symbols.isSequel($0) },
      linesWithoutServer: linesWithoutServer)
    var hosts: HostEvidence?
    var alignment = ClockAlignment(tracks, errors.sorted { $0.key < $1.key }.map(\.value), symbols)
    let assigned = ClusterErrors(
      errors, groups: groups.map { byGroup[$0, default: []] }, of: tracks, in: lifetimes, symbols)
    // A screen prefers the larger of two quiet groups, so each size has its own count.
    var ledCounts: [Int: Int] = [:]
    func analyze(_ record: GroupRecord, _ place: Int) -> StatisticsReport.Group {
      var record = record
      var progress = progress[record.group] ?? CheckedProgress()
      progress.relocate(LineNumbers(symbols: symbols).turned)
      record.isRecordedTest = progress.isRecordedTest
      record.stalls = progress.stalls
      record.lifetimes = lifetimes
      record.hasGuesses = hasGuesses
      var options = self.options
      if ledCounts[record.servers.count, default: 0] < Self.describedMinimum {
        options.describesQuietGroups = true
      }
      if !record.leaderTerms.isEmpty { ledCounts[record.servers.count, default: 0] += 1 }
      return LineNumbers(symbols: symbols).turned(
        GroupAnalysis(
          group: record, hosts: hosts ?? HostEvidence([], connections: [:], symbols), options: options,
          gaps: gaps, missingEntries: missingEntries[record.group], progress: progress,
          errors: assigned[place],
          allFiles: errors, keepsLedger: groups.count <= Self.ledgerMaximum,
          hasOperator: kind != .model
        ).report)
    }
    let sharedTracks = lifetimes.later.isEmpty ? [] : defaultTracks
    let answered = groups.enumerated().map { place, group in
      let places = byGroup[group, default: []]
      var record = record(
        of: places.map { tracks[$0] }, group, processes: processes, period, &hosts, &alignment)
      record.test = test
      record.presumed = identities.presumed
      record.addressChanges = identities.addressChanges
      // A host's lines in one lifetime say nothing about its state in another.
      let allHosts = hosts
      defer { hosts = allHosts }
      if lifetimes.number(of: group) != nil {
        let source = symbols.source(of: group)
        let others =
          lifetimes.isReplaced(group)
          ? [] : sharedTracks.filter { symbols.source(of: tracks[$0].group) != source }
        hosts = HostEvidence(
          (places + others).map { tracks[$0] }, connections: alignment.connections, exits: exits, symbols)
      }
      var answers = analyze(record, place)
      answers.add(lifetimes, in: period)
      answers.isFromTest = progress[group]?.isRecordedTest == true
      answers.isOneOfSeveral = clusterCounts[symbols.source(of: group)] != 1
      for i in places where group != TraceSymbols.defaultGroup { recorder.releaseHistory(ofTrack: i) }
      return answers
    }
    // The default group is omitted if it has no Raft activity and another group exists.
    let active = answered.filter {
      $0.group != TraceSymbols.defaultGroup || $0.hasRaftActivity || $0.isOneOfSeveral
    }
    var report = StatisticsReport(
      groups: active.isEmpty ? answered : active, eventCount: events, period: period)
    if groups.isEmpty, assigned[0] != nil {
      let empty = GroupRecord(
        group: TraceSymbols.defaultGroup, symbols: symbols, tracks: [], period: period, clocks: HostClocks())
      report.groupWithoutEvents = analyze(empty, 0)
    } else if report.clusters.isEmpty {
      report.groupWithoutEvents = answered.first { $0.situation != nil }
    }
    report.endAbandonedSides(tracks, symbols)
    symbols.lifetimeNames.strays = report.relateSides()
    report.protectData()
    return report
  }

  private func timeRange(besides errors: [FileID: FileErrors]) -> ClosedRange<WallTime>? {
    let stamps = tracks.lazy.flatMap {
      [$0.first, $0.last, $0.signs.all.first?.first] + $0.signs.all.map { Optional($0.last) }
    }
    var times = Array(stamps.compactMap { $0?.time.value })
    if times.isEmpty {
      times = errors.values.flatMap(\.groups).flatMap { [$0.first, $0.last] }.compactMap(\.position.time)
    }
    return times.min().flatMap { first in times.max().map { first...$0 } }
  }

  /// - Parameter hosts: recomputed if it is nil, or if two names turn out to be one server's.
  private func record(
    of own: [ServerTrack], _ group: GroupID, processes: [ServerTrack], _ period: Period,
    _ hosts: inout HostEvidence?, _ alignment: inout ClockAlignment
  ) -> GroupRecord {
    let all = withoutClients(own) + processTracks(for: own, among: processes)
    var record = GroupRecord(
      group: group, symbols: symbols, tracks: all, period: period, clocks: alignment.clocks)
    if record.identifyLeaders() {
      alignment.rename(symbols)
      record = GroupRecord(
        group: group, symbols: symbols, tracks: all, period: period, clocks: alignment.clocks)
      hosts = nil
    }
    if hosts == nil {
      hosts = HostEvidence(tracks, connections: alignment.connections, exits: exits, symbols)
    }
    return record
  }

  /// Leaves out the agents that only miss a leader and never start Raft, in logs that show each server from its start.
  private func withoutClients(_ own: [ServerTrack]) -> [ServerTrack] {
    func mayBeClient(_ track: ServerTrack) -> Bool {
      !track.showsRaft && symbols.isNamedByFile(track.server) && !track.milestones.contains(where: \.isStart)
        && track.signs.all.allSatisfy { $0.trouble == .leaderUnknown || $0.notice == .stopRequested }
    }
    guard own.contains(where: mayBeClient) else { return own }
    let servers = own.filter { !mayBeClient($0) }
    let areWhole = servers.allSatisfy { $0.milestones.contains(where: \.isEmptyStart) }
    return areWhole && !servers.isEmpty ? servers : own
  }

  /// The diagnostics that processes log outside of any group, which apply to each of their groups.
  private func processTracks(for own: [ServerTrack], among processes: [ServerTrack]) -> [ServerTrack] {
    guard let group = own.first?.group, !symbols.isUnnamed(group) else { return [] }
    let servers = Set(own.map { symbols.canonical($0.server) })
    return processes.filter {
      !$0.signs.all.isEmpty && servers.contains(symbols.canonical($0.server))
    }.map { process in
      var track = ServerTrack(
        group: process.group, server: process.server, file: process.file, dialect: process.dialect,
        symbols: symbols)
      track.signs = process.signs
      track.signs.isLent = true
      track.applyLag = process.applyLag
      return track
    }
  }

}

/// The options of the statistics.
package struct StatisticsOptions: Sendable {
  /// The window within which three terms count as an election storm, in nanoseconds.
  package var stormWindow: Int64 = Thresholds.storm.nanoseconds
  /// `stormWindow` as a `Duration`.
  var storm: Duration { .nanoseconds(stormWindow) }
  /// The period to report on.
  package var window = TimeWindow()
  /// False leaves each group's timeline empty, which saves memory if no diagram is drawn.
  package var includesTimeline = true
  /// False leaves out the final state and the answers of a group that is quiet and one of very many, which no first screen shows.
  package var describesQuietGroups = true

  package init() {}
}
