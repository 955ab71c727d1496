import LoggedErrors
import TraceEvents
import TraceHistory

/// A few lines that do not show each voter from its start.
///
/// They are a sample of a log, and no history of a cluster.
package struct Paste: Sendable {
  /// One problem for each wording and peer, with its whole message, in the order of the lines.
  package var errors: [Problem] = []
  /// One incident without an effect for each cause among them: reasons first, and symptoms last.
  package var explanations: [Incident] = []
  /// The lines after a fault that show a peer answering, or a leader.
  package var recoveries: [Problem] = []
  /// The problems that have not ended and that no incident of the situation shows.
  package var rest: [Problem] = []
  /// The command that saves one server's whole log; nil if the lines do not show their program.
  package var collection: String?
  package var lineCount = 0

  mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    for i in errors.indices { errors[i].relocate(move) }
    for i in explanations.indices { explanations[i].relocate(move) }
    for i in recoveries.indices { recoveries[i].relocate(move) }
    for i in rest.indices { rest[i].relocate(move) }
  }
}

extension Paste {
  init(_ situation: Situation, _ seen: Observations, _ planner: Planner) {
    let named = situation.incidents.map(\.cause)
    let problems = situation.problems
    let open = problems.filter { !named.contains($0.cause) && $0.stillMatters(in: seen.coverage) }
    rest = open.map(\.cause).uniqued.compactMap { cause in
      ProblemBuilder.merged(open.filter { $0.cause == cause })
    }
    // Beside a fatal error, the warnings with which every process begins would only distract.
    let noise = problems.filter { $0.isNoise && $0.cause == nil }
    func isNoise(_ error: Problem) -> Bool {
      guard error.cause == nil else { return false }
      return noise.contains { $0.lines.contains(error.lines[0]) || error.hasWording(of: $0) }
    }
    let harmless = problems.contains(where: \.isFatal) ? [] : seen.errors.harmlessWarnings
    errors = (seen.errors.wordings + harmless).filter {
      seen.group.period.overlaps($0.lines) && !isNoise($0)
    }.sorted {
      $0.lines[0] < $1.lines[0]
    }
    let troubles = errors.map { $0.lines[0] } + seen.group.servers.flatMap(\.signs).map(\.first.position)
    let errorLines = errors.flatMap(\.lines)
    recoveries = seen.errors.signsOfRecovery.filter { sign in
      func isEarlier(_ line: SourcePosition) -> Bool {
        line.file == sign.lines[0].file
          ? line < sign.lines[0] : sign.lines[0].time.isAfter(line.time ?? .distantFuture)
      }
      return troubles.contains(where: isEarlier) && errorLines.allSatisfy(isEarlier)
    }.sorted { $0.lines[0] < $1.lines[0] }
    // What failed needs no explanation of its own if its server logged why.
    let reasons = problems.filter { $0.cause?.role == .reason && $0.effect == .stops }
    func reason(for problem: Problem) -> Cause? {
      guard problem.cause?.role == .operation, problem.effect == .stops, !named.contains(problem.cause) else {
        return nil
      }
      return reasons.first { $0.culprit == problem.culprit }?.cause
    }
    // The advice for a peer does not fit a client or another service.
    func isForeign(_ problem: Problem) -> Bool { !problem.isWithinCluster && problem.effect.isNetworkFailure }
    for i in errors.indices {
      errors[i].cause = isForeign(errors[i]) ? nil : reason(for: errors[i]) ?? errors[i].cause
    }
    let explained = problems.filter { reason(for: $0) == nil && !isForeign($0) }
    let ranked = explained.compactMap(\.cause).uniqued.compactMap { cause in
      Incident(explaining: explained.filter { $0.cause == cause })
    }.sorted { $0.rank < $1.rank }
    explanations = ranked.filter { !$0.isVague } + ranked.filter(\.isVague)
    planner.addPlans(to: &explanations)
    for i in explanations.indices { explanations[i].isDated = seen.hasTimestamps }
    lineCount = seen.lineCount
    collection = planner.files.lazy.compactMap(\.program?.collection).first
  }
}

extension Problem {
  /// Whether it has not ended and is worth a remark; slowness is so only near the end of the logs.
  fileprivate func stillMatters(in coverage: Coverage) -> Bool {
    guard !hasEnded, !isNoise, level > .routine || effect.isAboutLink else { return false }
    return effect != .slows || coverage.isNearEnd(interval.end, within: Thresholds.silence)
  }

  /// Whether the same server logged it at the same level, and its whole message begins with the other's text.
  fileprivate func hasWording(of other: Problem) -> Bool {
    (reporter, level) == (other.reporter, other.level) && text.hasPrefix(other.text)
  }
}

extension Incident {
  /// Nil for the lack of state with which every server begins, once it is over.
  fileprivate init?(explaining problems: [Problem]) {
    guard let sum = ProblemBuilder.merged(problems) else { return nil }
    let hasEnded = problems.allSatisfy(\.hasEnded)
    let isUsualAtStart = sum.effect == .empty || sum.cause?.name == "NeverBootstrapped"
    guard !hasEnded || sum.effect.isAboutLink || sum.level > .routine && !isUsualAtStart else { return nil }
    self.init(cause: sum.cause, interval: sum.interval)
    culprits = problems.compactMap(\.culprit).uniqued
    reporters = problems.map(\.reporter).uniqued
    evidence = [sum]
    start = sum.lines[0]
    isEndShown = hasEnded
    address = culprits.count > 1 ? nil : sum.address
  }
}

extension Observations {
  /// Whether the input is a few lines that do not show each voter from its start.
  func isPaste(voters: [Party]?) -> Bool { hasFewLines && !showsEachFromItsStart(voters) }

  func areFewLines(_ files: [FileErrors]) -> Bool {
    seesAllLogs && lineCount <= Thresholds.pasteLines && !isQuietWindow(files)
  }

  /// A quiet server logs few lines in a long window of its journal, but they are all that it logged.
  private func isQuietWindow(_ files: [FileErrors]) -> Bool {
    let times = files.flatMap { [$0.first?.time, $0.last?.time] }.compactMap { $0 }
    guard let window = Interval(spanning: times), window.length >= Thresholds.churn else { return false }
    return files.allSatisfy(\.hasRoutineLines) && 4 * files.reduce(0) { $0 + $1.lineCount } < lineCount
  }

  /// Without a logged configuration, the servers that have logs stand in for the voters.
  private func showsEachFromItsStart(_ voters: [Party]?) -> Bool {
    func showsStart(_ party: Party) -> Bool { attempts(of: party).first?.start != nil }
    if let voters { return voters.allSatisfy(showsStart) }
    return coverage.writers.count >= Thresholds.usualVoters && coverage.writers.allSatisfy(showsStart)
  }
}
