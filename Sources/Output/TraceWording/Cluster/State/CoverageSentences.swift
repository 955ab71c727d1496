import RaftTraceChecker
import TraceFormat

/// The sentences of a `StateParagraph` without a fault: which time and which servers the logs cover, and which they do not.
///
/// It takes the logs of the course and the `PastEvents`. A dead server logs nothing, so the absence of incidents says little about a
/// server whose log is missing or ends early (law 2). `ClusterStateTests` tests it.
struct CoverageSentences: ParagraphPart {
  let facts: ParagraphFacts

  // MARK: - What the logs show

  /// "The logs show no incident in the 10 seconds up to …", or less if an error in that time was not understood.
  ///
  /// - Parameters:
  ///   - begin: when the time without incidents began.
  ///   - end: the time of the last line.
  func quiet(since begin: WallTime?, after past: PastEvents, end: String?) -> [ClaimedSentence] {
    let unknownError = group.situation?.otherErrors.first {
      $0.level >= .error && !begin.isAfter($0.interval.end)
    }
    guard let unknownError else { return [noIncident(since: begin, after: past, end: end)] }
    let remark = unknownError.lines.last.map {
      ClaimedSentence("An error was not understood (\(words.sentences.location($0))).")
    }
    return [noFault(at: end)] + remark.asList
  }

  private func noIncident(since begin: WallTime?, after past: PastEvents, end: String?) -> ClaimedSentence {
    let isWholeLog = !past.hasIncident && course.bounds.since == nil
    let statement = "\(logsShow) no \(kindOfIncident(after: past))"
    if let end, let span = times.span(since: begin, isSpelledOut: true) {
      let their = isOneLog ? "its" : "their"
      let period = isWholeLog ? "the \(span)" : "\(their) last \(span),"
      return ClaimedSentence("\(statement) in \(period) up to \(end).")
    }
    guard isWholeLog else { return noFault(at: end) }
    guard let end else { return ClaimedSentence("\(statement).") }
    return ClaimedSentence("\(statement) up to \(end).")
  }

  private func noFault(at end: String?) -> ClaimedSentence {
    let theyEnd = isOneLog ? "it ends" : "they end"
    let time = end.map { " at \($0)" } ?? ""
    return ClaimedSentence("\(logsShow) no fault when \(theyEnd)\(time).")
  }

  private func kindOfIncident(after past: PastEvents) -> String {
    if !open.interventions.isEmpty { return "other incident" }
    return past.endsWithPlanned ? "unplanned incident" : "incident"
  }

  private var logsShow: String {
    if isOneLog { return "The log shows" }
    let logs = course.clusters.flatMap(\.logs)
    let voters = ledger.current(.voters).first?.says.subjects ?? []
    let hasEveryVoter = voters.allSatisfy { voter in logs.contains { $0.subject == voter } }
    guard voters.count > 2, hasEveryVoter, logsThatEndEarly.isEmpty else { return "The logs show" }
    return "The logs of all \(voters.count) voters show"
  }

  // MARK: - What they do not show

  var missingLogs: [ClaimedSentence] { absentLogs.map { ClaimedSentence($0) }.asList + silentServers.asList }

  private var absentLogs: String? {
    let missing = serversWithoutLog
    // A log that never names its server may be that of any of them.
    let hasAnonymousLog = group.logs.contains { $0.subject?.server.map(symbols.isNamedByFile) != false }
    if !missing.isEmpty, !hasAnonymousLog {
      let who = words.few(missing)
      return missing.count == 1 ? "The log of \(who) is missing." : "The logs of \(who) are missing."
    }
    let hasOneVoter = group.history.finalState.voters?.count == 1
    if isOneLog, !hasOneVoter {
      // The other logs may belong to an earlier lifetime.
      let isAlone = Set(course.groups.flatMap(\.logs).map(\.subject)).count <= 1
      return isAlone ? "No other server's log was given." : nil
    }
    guard missing.count > group.logs.count || mayHaveUnknownVoters else { return nil }
    let count = Set(course.clusters.flatMap(\.logs).map(\.subject)).count
    return "Check that these \(count) are all the servers, because a dead one logs nothing."
  }

  /// Whether no line lists the voters, and the logs do not look like those of a whole, working cluster.
  private var mayHaveUnknownVoters: Bool {
    guard group.history.finalState.voters == nil else { return false }
    return group.leader == nil || group.logs.count < Thresholds.usualVoters
  }

  /// The current members that only other servers' lines name.
  private var serversWithoutLog: [ServerID] {
    let logs = group.logs
    return group.history.servers.filter { server in
      guard server.files.isEmpty, !symbols.isDoubtful(server.id) else { return false }
      let hasLeft = server.state == .removed || group.formerServers.contains(server.id)
      return !hasLeft && !logs.contains { $0.subject == .server(server.id) }
    }.map(\.id)
  }

  /// Names the servers whose logs end early, with the length of their silence.
  private var silentServers: ClaimedSentence? {
    let early = logsThatEndEarly
    guard let last = early.map(\.during.end).max(), let span = times.span(since: last, isSpelledOut: true)
    else { return nil }
    let who = words.names(early.compactMap(\.subject))
    let their = Grammar.form(for: early.count, "its", "their")
    return ClaimedSentence("\(who) logged nothing in the last \(span), so \(their) state is unknown.", early)
  }

  /// The servers whose logs end long before the others, and about which nothing later is known.
  private var logsThatEndEarly: [Claim] {
    let logs = ledger.all(.logShows)
    guard let end = logs.map(\.during.end).max() else { return [] }
    return logs.filter { log in
      guard !log.during.contains(end, slack: Thresholds.silence) else { return false }
      return log.subject?.server.flatMap(group.history.server)?.state == .unknown
    }
  }
}
