package import RaftTraceChecker
import TraceFormat

/// The requests, titles and asides around a cluster's incidents.
extension StatisticsSentences {
  /// Asks for the logs that would show more.
  package func request(forLogsOf situation: Situation) -> String? {
    guard !situation.missingLogs.isEmpty else { return nil }
    let logs = situation.missingLogs.count == 1 ? "log" : "logs"
    let since = situation.incidents.first?.start.flatMap { time(of: $0) }.map { " from about \($0)" } ?? ""
    return "To see more, add the \(logs) of \(names(situation.missingLogs))\(since)."
  }

  /// Asks for every server's log, which shows the cause far more often than a part of one does.
  package func request(forAllLogsOf situation: Situation, isBrief: Bool = false) -> (
    text: String, command: String
  ) {
    let which = situation.missingLogs.count == 1 ? "that" : "those"
    let among =
      situation.missingLogs.isEmpty || isBrief
      ? "" : ", including \(which) of \(names(situation.missingLogs)),"
    let command = situation.paste?.collection ?? "journalctl -u UNIT{since} > $(hostname).log"
    return (
      "All servers' logs\(among) would show more. On each server, run:",
      command.replacing("{since}", with: since(situation.period?.lowerBound))
    )
  }

  /// The option of journalctl that includes a time; without one, the whole journal is printed.
  private func since(_ time: WallTime?) -> String {
    guard let time, ClockWords(sentences.symbols).hasYear(time) else { return "" }
    // journalctl reads the date in its own zone, which may be 12 hours behind, and the cause may be an hour older.
    return " --since \((time - .seconds(13 * 3600)).iso8601.prefix { $0 != "T" })"
  }

  /// A log's writer and a peer of the same name may be one server, so they count once.
  func missingVoters(of incident: Incident) -> [Party] {
    incident.missingVoters.map(\.party).uniqued { $0.server.map(sentences.symbols.displayName) ?? name($0) }
  }

  package func label(of survivor: BestSurvivor) -> String {
    survivor.basis == .dataDirectories && survivor.absent.isEmpty ? "To recover:" : "If the others are gone:"
  }

  /// The title of a list, with the number of entries that did not fit.
  package func listTitle(_ title: String, omitting count: Int) -> String {
    count > 0 ? "\(title) (\(Numerals.grouped(count)) more with --details):" : "\(title):"
  }

  package func title(ofErrors errors: [Problem], areAll: Bool, followsOthers: Bool) -> String {
    if areAll { return "Warnings and errors" }
    let kind = errors.allSatisfy { $0.level < .error } ? "Warnings" : "Errors"
    if errors.allSatisfy({ !$0.isWithinCluster }) { return "\(kind) that name no known peer" }
    if followsOthers { return "Other \(kind.lowercased())" }
    return "\(kind) without a known \(errors.allSatisfy { $0.cause == nil } ? "cause" : "effect")"
  }

  /// The title of the lines of a paste that have no cause.
  package func title(ofOtherLines lines: [Problem], followsOthers: Bool) -> String {
    let kind = lines.allSatisfy { $0.level < .error } ? "warnings" : "errors"
    return followsOthers ? "Other \(kind)" : "Logged \(kind)"
  }

  /// Stands for a list of past incidents that has no room.
  package func omission(ofPastIncidents count: Int) -> String {
    "--details lists \(Numerals.count(count, "earlier incident"))."
  }

  package func omission(ofServers names: [String]) -> String {
    "--details also has the state of \(Numerals.list(names, "and"))."
  }

  /// The first of some findings without an effect, and the number of the others.
  package func aside(_ clauses: [String]) -> String? {
    clauses.first.map { clauses.count == 1 ? "\($0)." : "\($0) (\(clauses.count - 1) more with --details)." }
  }
}

extension ClusterAccount {
  /// Ages count back from the last line, so the title gives its time if nothing above does.
  package var earlierTitle: String {
    guard let end, rows.isEmpty || !hasAges && rowsTitle == nil, !stated.hasEnd else { return "Earlier" }
    // Nothing else on the screen says that the times of day were converted.
    guard hasAges else { return end.hasSuffix(" UTC") ? "Earlier, in UTC" : "Earlier" }
    return "Earlier, counting back from \(end)"
  }
}
