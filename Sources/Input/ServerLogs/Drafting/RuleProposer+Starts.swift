/// Finds the lines that a process logs at startup.
extension RuleProposer {
  /// The earliest shapes that mention starting and occur among the first lines of every file.
  static func starts(_ survey: LogSurvey, _ merged: MergedServers?) -> [Int] {
    let begins: Set<String> = [
      "start", "started", "starting", "starts", "boot", "booting", "booted", "initializing", "initialized",
      "initialising",
      "initialised", "initial", "init", "recovered", "recovering", "restored", "restoring", "launching",
      "launched", "listening",
    ]
    let others: Set<String> = [
      "election", "timer", "campaign", "vote", "snapshot", "replication", "heartbeat", "leader", "follower",
      "candidate", "timeout",
      "peer", "connection", "client", "session", "worker", "thread", "stream", "request",
    ]
    let deeds = firstDeeds(survey)
    // In a merged log, every test starts every server.
    let processes = survey.fileNames.count * (merged?.names.count ?? 1) * max(1, survey.testCount)
    let found = survey.shapes.indices.filter { number in
      let shape = survey.shapes[number]
      let tokens = Phrase(shape.pieces).tokens
      // A startup line precedes any election, is among each file's first 40 lines, and is rare per process.
      return shape.firstLines.allSatisfy { $0.value < deeds[$0.key] ?? .max }
        && shape.firstLines.count == survey.fileNames.count
        && shape.firstLines.values.allSatisfy { $0 <= 40 }
        && shape.count <= 20 * processes && merged.map({ $0.place(in: shape.pieces) != nil }) ?? true
        && tokens.has(begins)
        && !tokens.has(others)
    }
    let sorted = found.sorted { a, b in sum(survey.shapes[a]) < sum(survey.shapes[b]) }
    // Two shapes with the same count are two lines of the same startup.
    guard let first = sorted.first, sorted.count > 1,
      survey.shapes[first].count != survey.shapes[sorted[1]].count
    else { return Array(sorted.prefix(1)) }
    return Array(sorted.prefix(2))
  }

  /// For each file, the first line about an election, a vote or a leader; the first startup line must precede it.
  private static func firstDeeds(_ survey: LogSurvey) -> [Int: Int] {
    var lines: [Int: Int] = [:]
    for shape in survey.shapes {
      switch RaftStatement(Phrase(shape.pieces)) {
      case .campaigns, .winsElection, .hasMajority, .votes, .isGivenVote, .takesRole(.leader, _),
        .takesRole(.candidate, _):
        lines.merge(shape.firstLines, uniquingKeysWith: min)
      case .takesRole, .seesLeader, .reportsVote, .commits, .applies, .reportsState, nil: break
      }
    }
    return lines
  }

  private static func sum(_ shape: MessageForm) -> Int { shape.firstLines.values.reduce(0, +) }
}
