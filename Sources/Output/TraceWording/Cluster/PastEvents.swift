import RaftTraceChecker
import TraceFormat

/// What happened before the end of the logs, with repetitions folded into one line.
struct PastEvents {
  private struct Event {
    /// When it ended; 0 without timestamps.
    let time: Int64
    var sentence: String
    let line: SourcePosition?
    /// Lower for what cost more.
    let impact: Incident.Impact
    var isPlanned = false
  }

  private let triage: Triage
  private let words: StatisticsSentences
  private let times: TimeWords
  private var events: [Event] = []

  init(_ triage: Triage, _ words: StatisticsSentences, _ times: TimeWords, besides shown: [Incident]) {
    (self.triage, self.words, self.times) = (triage, words, times)
    let loops = shown.filter { $0.failedStarts > 1 }
    let all = triage.past.filter { incident in
      !shown.contains(incident)
        && !loops.contains { $0.cause == incident.cause && $0.culprits == incident.culprits }
    }.sorted { $0.lastTime < $1.lastTime }
    events = restarts(all.filter(\.isPlannedStop)) + incidents(all.filter { !$0.isPlannedStop })
    events += warnings + leaderChanges
    events.sort { ($0.time, $0.line?.line ?? 0) > ($1.time, $1.line?.line ?? 0) }
  }

  /// Newest first.
  var list: [ClusterAccount.Past] {
    var list = events.map {
      ClusterAccount.Past(age: times.age(of: $0.time), sentence: $0.sentence, line: $0.line)
    }
    let costs = events.map { ($0.isPlanned ? 1 : 0, $0.impact) }
    for (place, i) in costs.indices.sorted(by: { costs[$0] < costs[$1] }).enumerated() {
      list[i].place = place
    }
    return list
  }

  /// When the last event ended that no operator asked for.
  var lastIncident: Int64? { events.first { !$0.isPlanned }?.time }

  /// The latest of several events, which stands for all.
  private func folded(_ latest: Event, count: Int, since first: Int64, others: [Party] = []) -> Event {
    guard count > 1 else { return latest }
    let isPartial = triage.clusters.contains { $0.ledger?.omittedCount ?? 0 > 0 }
    let often = (isPartial ? "at least " : "") + Numerals.times(count)
    let span = TimeWords(clock: times.clock, end: latest.time).span(since: first).map { " in \($0)" } ?? ""
    var event = latest
    event.sentence +=
      " That happened \(often)\(span)\(others.isEmpty ? "" : ", also to \(words.names(others))")."
    return event
  }

  private func event(_ incident: Incident) -> Event {
    let sentences = IncidentSentences(incident.ended, words)
    return Event(
      time: incident.lastTime, sentence: sentences.past, line: sentences.line, impact: incident.impact,
      isPlanned: incident.isPlanned)
  }

  private func incidents(_ incidents: [Incident]) -> [Event] {
    incidents.grouped { [$0.cause?.name, $0.impact.rawValue] }.flatMap { alike -> [Event] in
      let (latest, parties) = (alike[alike.count - 1], alike.flatMap(\.victims).uniqued)
      let others = parties.filter { !latest.victims.contains($0) }
      guard others.isEmpty || alike.count >= Thresholds.repetitions else { return alike.map(event) }
      return [folded(event(latest), count: alike.count, since: alike[0].period.lowerBound, others: others)]
    }
  }

  /// Joins the planned stops that follow each other closely.
  private func restarts(_ stops: [Incident]) -> [Event] {
    var rounds: [[Incident]] = []
    for stop in stops {
      if let last = rounds.last?.last, stop.period.lowerBound &- last.lastTime <= Thresholds.recurrence {
        rounds[rounds.count - 1].append(stop)
      } else {
        rounds.append([stop])
      }
    }
    return rounds.grouped { Set($0.flatMap(\.victims)) }.map { alike in
      let round = alike[alike.count - 1]
      let (servers, begin) = (round.flatMap(\.victims).uniqued, alike[0][0].period.lowerBound)
      var latest = event(round[round.count - 1])
      guard servers.count > 1, round.count > 1 else {
        return folded(latest, count: alike.joined().count, since: begin)
      }
      let isRolling =
        round.allSatisfy { $0.victims.count == 1 }
        && zip(round, round.dropFirst()).allSatisfy { $0.lastTime <= $1.period.lowerBound }
      let who = servers.count > 3 ? "\(servers.count) servers" : words.names(servers)
      latest.sentence = isRolling ? "\(who) were restarted, one after another." : "\(who) were restarted."
      return folded(latest, count: alike.count, since: begin)
    }
  }

  private var warnings: [Event] {
    triage.pastWarnings.grouped(inOrderBy: \.kind).compactMap { alike in
      guard let warning = alike.max(by: { $0.evidence.latest < $1.evidence.latest }) else { return nil }
      let (time, category) = (warning.evidence.latest, warning.kind.category)
      // The incidents at that time say which leaders were lost, and why.
      if [.leaderChurn, .leaderCrashes].contains(warning.kind),
        triage.past.contains(where: { $0.isNear(time) })
      {
        return nil
      }
      return Event(
        time: time, sentence: warning.sentence(words), line: warning.facts[0].mainLine,
        impact: category == .guaranteesSuspended
          ? .split : category == .unstableLeader ? .leaderChange : .failing)
    }
  }

  /// The changes of leader that are part of no incident and no warning.
  private var leaderChanges: [Event] {
    let incidents = (triage.current + triage.past).filter { $0.impact != .none }
    let cited = Set((triage.currentWarnings + triage.pastWarnings).flatMap(\.evidence))
    let facts = triage.clusters.flatMap { group -> [(fact: any Fact, reason: ClusterHistory.EndReason?)] in
      let ends = group.shownLeaderships.suffix(Thresholds.detail).compactMap {
        group.history.leaderships[$0].end
      }
      .filter { !$0.isReelectionOfOnlyVoter && ($0.successor != nil || !$0.reason.isPlanned) }
      let unplaced = group.facts(.depositions, UnplacedLeader.self).suffix(Thresholds.detail)
      return ends.map { ($0, $0.reason) } + unplaced.map { ($0, $0.reason) }
    }.filter { fact, _ in
      let (time, leader) = (fact.datingLines.latest, fact.subject.map(Party.server))
      return fact.mainLine.map(cited.contains) != true
        && !incidents.contains {
          $0.isNear(time)
            && ($0.victims.isEmpty
              || $0.impact != .noLeader && ($0.victims + $0.culprits).contains { $0 == leader })
        }
    }.sorted { $0.fact.datingLines.latest < $1.fact.datingLines.latest }
    return facts.grouped { $0.reason }.map { alike in
      let (fact, reason) = alike[alike.count - 1]
      let latest = Event(
        time: fact.datingLines.latest, sentence: words.sentence(fact), line: fact.mainLine,
        impact: .leaderChange,
        isPlanned: reason?.isPlanned == true)
      let others = alike.compactMap { $0.fact.subject }.uniqued.filter { $0 != fact.subject }.map(
        Party.server)
      return folded(latest, count: alike.count, since: alike[0].fact.datingLines.latest, others: others)
    }
  }
}

extension Incident {
  /// A removal lasts, but is dated by its beginning.
  fileprivate var lastTime: Int64 { impact == .removed ? period.lowerBound : period.upperBound }

  fileprivate var isPlannedStop: Bool { isPlanned && isRoutine && isEndShown && cause?.name == "ShutDown" }
}
