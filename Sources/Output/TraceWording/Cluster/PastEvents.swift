import RaftTraceChecker
import TraceFormat

/// What happened before the end of the logs, with repetitions folded into one line.
struct PastEvents {
  private struct Event {
    /// When it ended; nil without timestamps.
    let time: WallTime?
    var sentences: [String]
    var line: SourcePosition?
    /// Lower for what cost more.
    let impact: Incident.Impact
    var isPlanned = false
    var incident: Incident?

    var began: WallTime?
    /// Whether it changed no phase, or has no known reason.
    var isDetail = false

    /// Whether no incident states it, and it endangered data or took the quorum away.
    var knownHarm: Harm?

    var harm: Harm { knownHarm ?? incident.map(Harm.init) ?? .guessed }

    var shownTime: WallTime? { time.map { began ?? line?.time ?? $0 } }

    /// Sorts an event whose time is unknown before all others.
    var order: WallTime { time ?? .distantPast }
  }

  @Indirect private var course: ClusterCourse
  private let words: StatisticsSentences
  private let times: TimeWords
  private var events: [Event] = []
  /// One sentence about the worst incident of the last minutes.
  private(set) var justBefore: String?

  init(_ course: ClusterCourse, _ words: StatisticsSentences, _ times: TimeWords, besides shown: [Incident]) {
    self.course = course
    self.words = words
    self.times = times
    let changes = course.clusters.flatMap { $0.situation?.plannedChanges ?? [] }
    let stops = course.ledger.all(.allStopped).filter { course.bounds.overlaps($0.lines) }
    let all = course.open.pastIncidents.filter { incident in
      !shown.contains(incident) && !incident.isIrrelevantOnceOver && !changes.contains { $0.covers(incident) }
        && !stops.contains(where: incident.isPart(ofCommonStop:))
    }.sorted { $0.lastTime < $1.lastTime }
    events = restarts(all.filter(\.isPlannedStop)) + incidents(all.filter { !$0.isPlannedStop })
    events += outages(besides: shown, all, stops) + planned(changes)
    events += commonStops(stops)
    let recent = events.filter { !$0.isPlanned && $0.impact != .none && course.open.isRecent($0.time) }
    let worst = recent.min { ($0.harm, $0.impact, $1.order) < ($1.harm, $1.impact, $0.order) }
    justBefore = worst?.sentences.first
    if course.open.isPaste {
      // The errors of a paste are explained one by one, and its worst event may be its headline.
      let isHeadline = course.phase.faults.isEmpty && course.chosenPhase == nil
      if isHeadline { justBefore = worst?.sentences.joined(separator: " ") }
      events.removeAll {
        $0.incident?.impact == Incident.Impact.none
          || isHeadline && $0.line == worst?.line && $0.incident == worst?.incident
      }
    }
    events += warnings + course.clusters.flatMap(leaderChanges)
    func order(_ event: Event) -> (WallTime, UInt32) {
      (event.shownTime ?? .distantPast, event.line?.line ?? 0)
    }
    events.sort { order($0) > order($1) }
  }

  /// Newest first.
  var list: [ClusterAccount.Past] {
    var list = events.map {
      ClusterAccount.Past(
        age: times.age(of: $0.shownTime), timeToEnd: times.isBrief ? nil : times.span(since: $0.shownTime),
        sentence: $0.sentences.joined(separator: " "), line: $0.line,
        incident: $0.incident, isPlanned: $0.isPlanned, isDetail: $0.isDetail)
    }
    let costs = events.map { ($0.isDetail ? 2 : $0.isPlanned ? 1 : 0, $0.harm, $0.impact) }
    for (place, i) in costs.indices.sorted(by: { costs[$0] < costs[$1] }).enumerated() {
      list[i].place = place
    }
    return list
  }

  /// Whether anything happened that no operator asked for.
  var hasIncident: Bool { events.contains { !$0.isPlanned } }

  /// When the last such event ended.
  var lastIncident: WallTime? { events.filter { !$0.isPlanned }.compactMap(\.time).max() }

  /// Whether an operator asked for the latest event.
  var endsWithPlanned: Bool { events.max { $0.order < $1.order }?.isPlanned == true }

  /// The latest of several events, which stands for all.
  private func folded(_ latest: Event, count: Int, since first: WallTime?, others: [Party] = []) -> Event {
    guard count > 1 else { return latest }
    let isPartial = course.clusters.contains { ($0.ledger?.omittedCount).isKnownAbove(0) }
    let often = (isPartial ? "at least " : "") + Numerals.times(count)
    let untilLatest = TimeWords(clock: times.clock, end: latest.time, isSample: times.isSample)
    let span = untilLatest.span(since: first).map { " in \($0)" } ?? ""
    var event = latest
    event.sentences.append(
      "That happened \(often)\(span)\(others.isEmpty ? "" : ", also to \(words.names(others))").")
    return event
  }

  private func event(_ incident: Incident) -> Event {
    let sentences = IncidentSentences(incident.ended, words)
    return Event(
      time: incident.isDated ? incident.lastTime : nil, sentences: sentences.past, line: sentences.line,
      impact: incident.impact,
      isPlanned: incident.isPlanned, incident: incident,
      began: min(
        incident.interval.begin, times.isBrief ? sentences.line?.time ?? .distantFuture : .distantFuture))
  }

  private func incidents(_ incidents: [Incident]) -> [Event] {
    incidents.grouped { [$0.cause?.name, $0.impact.rawValue] }.flatMap { alike -> [Event] in
      let latest = alike[alike.count - 1]
      let parties = alike.flatMap(\.victims).uniqued
      let others = parties.filter { !latest.victims.contains($0) }
      guard others.isEmpty || alike.count >= Thresholds.repetitions else { return alike.map(event) }
      return [folded(event(latest), count: alike.count, since: alike[0].interval.begin, others: others)]
    }
  }

  /// The server that became leader because a planned stop ended another's leadership.
  private func successor(after stop: Incident) -> Party? {
    guard stop.evidence.all(Failover.self).isEmpty else { return nil }
    let end = course.clusters.flatMap(\.history.leaderships).compactMap(\.end).last { end in
      end.reason == .shutdown && stop.victims == [.server(end.server)] && stop.isNear(end.datingLines.latest)
    }
    return end.flatMap { $0.successor?.leader == $0.server ? nil : $0.successor?.leader }.map(Party.server)
  }

  /// Joins the planned stops that follow each other closely.
  private func restarts(_ stops: [Incident]) -> [Event] {
    var rounds: [[Incident]] = []
    for stop in stops {
      if let last = rounds.last?.last, stop.interval.begin - last.lastTime <= Thresholds.recurrence {
        rounds[rounds.count - 1].append(stop)
      } else {
        rounds.append([stop])
      }
    }
    return rounds.grouped { Set($0.flatMap(\.victims)) }.map { alike in
      let round = alike[alike.count - 1]
      let servers = round.flatMap(\.victims).uniqued
      let begin = alike[0][0].interval.begin
      var latest = event(round[round.count - 1])
      guard servers.count > 1, round.count > 1 else {
        if servers.count == 1,
          round.allSatisfy({ !$0.atLeast.isAtLeast(.seconds(1)) && $0.evidence.all(Failover.self).isEmpty })
        {
          latest.sentences = ["\(words.names(servers)) was restarted."]
        }
        if round.count == 1, let next = successor(after: round[0]) {
          latest.sentences.append("\(words.name(next).asSentenceStart) took over.")
        }
        return folded(latest, count: alike.joined().count, since: begin)
      }
      latest.began = round[0].interval.begin
      latest.line = event(round[0]).line
      let isRolling =
        round.allSatisfy { $0.victims.count == 1 }
        && zip(round, round.dropFirst()).allSatisfy { $0.lastTime <= $1.interval.begin }
      let who = servers.count > 3 ? "\(servers.count) servers" : words.names(servers)
      latest.sentences = [isRolling ? "\(who) were restarted, one after another." : "\(who) were restarted."]
      return folded(latest, count: alike.count, since: begin)
    }
  }

  /// The outages of the phases that lasted longer than a restart, unless an incident or a common stop states them.
  private func outages(besides current: [Incident], _ past: [Incident], _ stops: [Claim]) -> [Event] {
    let shortages = past.filter { !$0.isPlannedStop }.flatMap(\.evidence).all(
      ClusterHistory.VoterShortage.self)
    let told =
      shortages.map(\.lines) + current.flatMap(\.evidence).all(Failover.self).compactMap(\.outage?.lines)
    let ledgers = course.clusters.compactMap(\.ledger)
    let claims = ledgers.flatMap { $0.all(.noQuorum) } + ledgers.flatMap { $0.all(.outage) }
    let all = course.pastOutages.filter { $0.length >= Thresholds.settling }.compactMap { period -> Event? in
      guard let claim = claims.first(where: { $0.during.overlaps(period) }), let fact = claim.fact,
        !told.contains(fact.lines), course.bounds.overlaps(fact.lines),
        !stops.contains(where: { $0.during.overlaps(period, slack: Thresholds.reaction) }),
        let sentence = sentence(ofOutage: claim, during: period)
      else { return nil }
      return Event(
        time: period.end, sentences: [sentence],
        line: fact.lines.min { $0.time ?? .distantFuture < $1.time ?? .distantFuture }, impact: .noLeader,
        began: period.begin, knownHarm: .lostQuorum)
    }
    return all.last.map { folded($0, count: all.count, since: all[0].began) }.asList
  }

  private func sentence(ofOutage claim: Claim, during period: Interval) -> String? {
    let opening = "The cluster \(claim.isGuess ? "probably " : "")had no"
    if let shortage = claim.fact as? ClusterHistory.VoterShortage {
      guard !shortage.isOngoing, shortage.least >= Thresholds.settling, claim.says.count != 1 else {
        return nil
      }
      let cause =
        "\(words.names(claim.says.subjects)) \(claim.says.subjects.count == 1 ? "was" : "were") down"
      return "\(opening) quorum for at least \(DurationWords.whole(shortage.least)), because \(cause)."
    }
    guard let outage = claim.fact as? ClusterHistory.Outage, !outage.endsWithCommit,
      let length = outage.least,
      length >= Thresholds.settling * 2
    else { return nil }
    let cause = course.newcomers(in: period).first.map {
      ": \(words.name($0)) had been added as a voter, and was probably not running yet"
    }
    return "\(opening) leader for at least \(DurationWords.whole(length))\(cause ?? "")."
  }

  private func commonStops(_ all: [Claim]) -> [Event] {
    guard let last = all.last else { return [] }
    let sentence = "The restart began after \(last.clause(words))."
    let latest = Event(
      time: last.during.end, sentences: [sentence], line: last.lines.first, impact: .split,
      knownHarm: .lostQuorum)
    return [folded(latest, count: all.count, since: all[0].during.end)]
  }

  private func planned(_ changes: [PlannedChange]) -> [Event] {
    changes.grouped { [AnyHashable($0.kind), Set($0.servers)] }.map { alike in
      let last = alike[alike.count - 1]
      let latest = Event(
        time: course.ledger.dated(last.during.end), sentences: [words.sentence(last)], line: last.mainLine,
        impact: .removed,
        isPlanned: true)
      return folded(latest, count: alike.count, since: alike[0].during.begin)
    }
  }

  private var warnings: [Event] {
    course.open.pastWarnings.grouped(inOrderBy: \.kind).compactMap { alike in
      let latest = alike.max { $0.evidence.latest ?? .distantPast < $1.evidence.latest ?? .distantPast }
      guard let warning = latest else { return nil }
      let time = warning.evidence.latest
      let category = warning.kind.category
      // The incidents at that time say which servers were lost or removed, and why.
      if [.leaderChurn, .leaderCrashes, .notAMember, .noQuorum].contains(warning.kind),
        course.open.pastIncidents.contains(where: { $0.isNear(time) })
      {
        return nil
      }
      return Event(
        time: time, sentences: [warning.sentence(words)], line: warning.facts[0].mainLine,
        impact: category == .guaranteesSuspended
          ? .split : category == .unstableLeader ? .leaderChange : .failing,
        isDetail: category != .guaranteesSuspended,
        knownHarm: category == .guaranteesSuspended ? .lostData : nil)
    }
  }

  private func sentence(ofChange fact: any Fact) -> String {
    guard let end = fact as? ClusterHistory.LeadershipEnd, let next = end.successor?.leader,
      next != end.server, end.reason == .transfer, !end.isGuess, end.transferee.mayEqual(next)
    else { return words.sentence(fact) }
    let old = words.name(Party.server(end.server))
    let new = words.name(Party.server(next))
    return "\(old) transferred its leadership to \(new)."
  }

  /// The changes of leader that are part of no incident and no warning.
  private func leaderChanges(in group: StatisticsReport.Group) -> [Event] {
    let incidents = group.incidents.filter { $0.impact != .none }
    let cited = Set((course.open.warnings + course.open.pastWarnings).flatMap(\.evidence))

    let ends = group.shownLeaderships.suffix(Thresholds.detail).compactMap {
      group.history.leaderships[$0].end
    }
    .filter {
      let followsFromShutdown = $0.reason.isPlanned || group.history.finalState.hasShutDown
      return !$0.isReelectionOfOnlyVoter && ($0.successor != nil || !followsFromShutdown)
    }
    let transfers = group.history.unplacedLeaders.filter {
      $0.reason == .transfer && course.bounds.overlaps($0.lines)
    }
    let unplaced = (group.facts(.depositions, UnplacedLeader.self) + transfers).uniqued.suffix(
      Thresholds.detail)
    let all: [(fact: any Fact, reason: ClusterHistory.EndReason?)] =
      ends.map { ($0, $0.reason) } + unplaced.map { ($0, $0.reason) }
    let facts = all.filter { fact, _ in
      let time = fact.datingLines.latest
      let leader = fact.subject.map(Party.server)
      let isInOutage = events.contains { event in
        guard
          event.impact == .noLeader
            || event.incident?.evidence.contains(where: { $0 is ClusterHistory.VoterShortage }) == true
        else { return false }
        return time.map { event.began.isAtOrBefore($0 + Thresholds.reaction) && event.time.isAtOrAfter($0) }
          == true
      }
      return !isInOutage && fact.mainLine.map(cited.contains) != true
        && !incidents.contains {
          $0.isNear(time)
            && ($0.victims.isEmpty
              || $0.impact != .noLeader && ($0.victims + $0.culprits).contains { $0 == leader })
        }
    }.sorted(byTime: \.fact.datingLines.latest)
    return facts.grouped { $0.reason }.map { alike in
      let (fact, reason) = alike[alike.count - 1]
      let latest = Event(
        time: fact.datingLines.latest, sentences: [sentence(ofChange: fact).asSentenceStart],
        line: fact.mainLine,
        impact: .leaderChange,
        isPlanned: reason?.isPlanned == true, isDetail: reason == .unknown)
      let others = alike.compactMap { $0.fact.subject }.uniqued.filter { $0 != fact.subject }.map(
        Party.server)
      return folded(latest, count: alike.count, since: alike[0].fact.datingLines.latest, others: others)
    }
  }
}

extension Incident {
  /// A removal lasts, but is dated by its beginning.
  fileprivate var lastTime: WallTime { impact == .removed ? interval.begin : interval.end }

  /// Whether it only says that a server crashed, and the server was back with the first.
  fileprivate func isPart(ofCommonStop stop: Claim) -> Bool {
    cause == Cause.killed && impact == .down && interval.end > stop.during.begin
      && interval.begin <= stop.during.end + Thresholds.reaction
      && !atLeast.isAtLeast(Thresholds.settling)
  }

  fileprivate var isPlannedStop: Bool { isPlanned && isRoutine && isEndShown && cause?.name == "ShutDown" }
}

extension PlannedChange {
  /// Whether an incident is only a step of the change: the removal of a replaced server, or a restart for an upgrade.
  fileprivate func covers(_ incident: Incident) -> Bool {
    switch kind {
    case .replacement(let old): incident.impact == .removed && incident.victims == [old]
    case .upgrade:
      incident.isPlannedStop && incident.victims.allSatisfy(servers.contains)
        && during.overlaps(
          incident.interval, slack: Thresholds.retry)
    default: false
    }
  }
}
