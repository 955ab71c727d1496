import LoggedErrors
import TraceEvents
import TraceHistory

/// Joins the two vocabularies, so that a line means the same whether a mapping or the table of causes recognizes it.
enum SignKinds {
  /// The troubles and causes of which each implies the other.
  private static let synonyms: [Trouble: String] = [
    .slowDisk: "SlowDisk", .lateHeartbeat: "LateHeartbeats", .clockDifference: "ClockOffset",
    .leaderUnknown: "NoLeader", .noVoters: "NeverBootstrapped",
  ]
  private static let causes = synonyms.merging([
    .slowApply: "SlowRequests", .slowRead: "SlowRequests", .readDropped: "NoLeader",
    .proposalDropped: "NoLeader",
  ]) { $1 }
  private static let troubles = Dictionary(uniqueKeysWithValues: zip(synonyms.values, synonyms.keys)).merging(
    [
      "DiskFull": .diskFailed, "ReadOnlyDisk": .diskFailed, "ClusterIDMismatch": .misdirected,
    ]) { $1 }

  /// The table's cause, or else the one that the mapping implies.
  static func cause(of error: ErrorGroup, mappedTo trouble: Trouble?) -> Cause? {
    if let cause = error.match?.cause { return cause }
    if error.level == .fatal { return Cause.fatalError }
    // The mapping knows that `failed to heartbeat to: peer=…` is a failed link, whatever the reason that follows.
    if trouble == .peerUnreachable, error.level == .error { return CauseTable.builtIn["Unreachable"] }
    guard let trouble, let name = causes[trouble] else { return nil }
    return CauseTable.builtIn[name]
  }

  /// How the mapping reads each wording, which is the same in every group of a process.
  static func troubles(ofWordings errors: [ErrorGroup], in group: GroupRecord) -> [String: Trouble] {
    var byLine: [SourcePosition: Trouble] = [:]
    for record in group.servers {
      // A panic is what follows from an error, and not its kind.
      for sign in record.signs {
        guard let trouble = sign.trouble, trouble != .panic else { continue }
        byLine[sign.first.position] = trouble
        byLine[sign.last.position] = trouble
      }
    }
    return errors.reduce(into: [:]) { result, error in
      let found = error.bursts.compactMap { byLine[$0.first.position] ?? byLine[$0.last.position] }
      if let trouble = found.first { result[Problem.form(of: error.text)] = trouble }
    }
  }

  static func trouble(of problem: Problem) -> Trouble? {
    guard problem.effect.isNetworkFailure else { return problem.cause.flatMap { troubles[$0.name] } }
    guard problem.isWithinCluster, problem.culprit?.server != nil else { return nil }
    return .peerUnreachable
  }
}

extension Observations {
  var groupWithAllSigns: GroupRecord {
    var group = group
    let noise = Noise(seen: self)
    let problems = Dictionary(grouping: errors.problems, by: \.reporter.server)
    for (i, record) in self.group.servers.enumerated() {
      let own = problems[record.server, default: []]
      var signs = record.signs
      for problem in own where !problem.isNoise && problem.level > .routine {
        guard let sign = Sign(problem, group.symbols) else { continue }
        if !problem.isMapped {
          // Other parts of a program repeat what Raft reports about a link, in vaguer words.
          let isKnown =
            sign.trouble == .peerUnreachable && record.linkFailures.contains { $0.peer == sign.peer }
          if !isKnown { signs.append(sign) }
        } else if problem.cause?.isPermanent == true,
          let j = signs.firstIndex(where: { $0.first.position == problem.lines[0] })
        {
          signs[j].detail = signs[j].detail ?? sign.detail
        }
      }
      if signs.count > record.signs.count { signs.sort { $0.first.isBeforeInLog($1.first) } }
      group.servers[i].signs = noise.removed(from: signs, of: record, like: own.filter(\.isNoise))
    }
    return group
  }
}

extension Sign {
  /// Nil if the problem is no trouble of the server that logged it.
  fileprivate init?(_ problem: Problem, _ symbols: TraceSymbols) {
    guard let trouble = SignKinds.trouble(of: problem),
      problem.effect.isAboutLink || problem.culprit == problem.reporter
    else { return nil }
    let stamps = problem.lines.map(Stamp.init(at:))
    self.init(Diagnostic(.trouble(trouble)), stamps[0])
    last = stamps[stamps.count - 1]
    reports = problem.count
    longest = problem.longest
    // The trouble's name is vaguer than the reason in the line.
    if problem.effect == .stops || problem.effect.isAboutLink { detail = symbols.name(problem.text) }
    if problem.culprit != problem.reporter {
      peer = problem.culprit?.server
      symptom = problem.effect
    }
  }
}
