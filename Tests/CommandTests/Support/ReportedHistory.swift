import RaftTraceTestSupport

/// What the JSON reports say about one group; every other output is compared with it.
struct ReportedHistory {
  /// A leader by the name of its log, and its term.
  struct Leader: Hashable {
    var server: String
    var term: Int
  }

  let group: String
  /// The periods without a leader, as findings of `stats`.
  let outageFindings: [JSONValue]
  /// The same as the history has them.
  let outages: [JSONValue]
  /// The servers that led a cluster of their own before they joined; a diagram of the events shows those elections.
  let founders: Set<String>
  private let leaderships: [JSONValue]

  static func all(check: JSONValue, stats: JSONValue) -> [ReportedHistory] {
    let groups = Dictionary(grouping: stats.list("groups")) { $0["group"]?.text ?? "" }
    return groups.keys.sorted().map { group in
      let findings = (groups[group] ?? []).flatMap { $0.list("answers") }.flatMap { $0.list("findings") }
      let histories = check.list("history").filter { $0["group"]?.text == group }
      return ReportedHistory(
        group: group, outageFindings: findings.filter { $0["kind"]?.text == "noLeaderUntil" },
        outages: histories.flatMap { $0.list("outages") },
        founders: Set(
          histories.flatMap { $0.list("membership") }.filter { $0["ownCluster"] != nil }.compactMap {
            $0["server"]?.text.flatMap(logName)
          }),
        leaderships: histories.flatMap { $0.list("leaderships") })
    }
  }

  var leadershipCount: Int { leaderships.count }

  /// The least durations of the outages between two leaders that are certain to have happened, in microseconds.
  var certainOutages: [Int] {
    outages.filter { $0["previous"] != nil && $0["next"] != nil }.compactMap { $0["atLeast"]?.number }
      .map { $0 / 1000 }.filter { $0 >= 100_000 }
  }

  /// The leaders whose terms are known.
  var leaders: Set<Leader> { leaders { _, _ in false } }

  /// The leaders, except for those whose election is a line that a diagram labels with a finding instead.
  func leaders(besides isCited: (_ file: String, _ line: Int) -> Bool) -> Set<Leader> {
    let leaders = leaderships.compactMap { row -> Leader? in
      let file = String(row["start"]?["file"]?.text?.split(separator: "/").last ?? "")
      guard let term = row["term"]?.number, !isCited(file, row["start"]?["line"]?.number ?? 0) else {
        return nil
      }
      // JSON has a server's ID where the other outputs fall back on the name of its log.
      let name = row["leader"]?.text ?? ""
      return Leader(server: Self.logName(in: name) ?? Self.logName(in: file) ?? name, term: term)
    }
    return Set(leaders)
  }

  /// A leader as another output names it; nil if that shows no term.
  static func leader(named name: some StringProtocol, term: (some StringProtocol)?) -> Leader? {
    term.flatMap { Int($0) }.map { Leader(server: logName(in: String(name)) ?? String(name), term: $0) }
  }

  /// The "n1" of `n1.log`, `n1.global` or `rabbit@n1`.
  private static func logName(in name: String) -> String? {
    name.firstMatch(of: /(?:^|@)(n\d+)(?:[.@]|$)/).map { String($0.1) }
  }
}

extension JSONValue {
  var text: String? { if case .string(let text) = self { text } else { nil } }
  var number: Int? { if case .integer(let number) = self { Int(exactly: number) } else { nil } }
  var items: [JSONValue] { if case .array(let items) = self { items } else { [] } }

  func list(_ key: String) -> [JSONValue] { self[key]?.items ?? [] }
}
