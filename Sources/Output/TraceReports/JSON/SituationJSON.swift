import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes incidents, problems and counts of errors as members of a JSON report; an unknown value has no member.
struct SituationJSON {
  let words: StatisticsSentences
  let names: UniqueNames

  private var symbols: TraceSymbols { words.sentences.symbols }

  func write(_ clusters: [StatisticsReport.Group], _ course: ClusterCourse?, to writer: inout JSONWriter) {
    guard !clusters.isEmpty || words.recording.kind == .model else { return }
    writer.array("incidents") { list in
      for group in clusters {
        for incident in group.incidents { list.object { write(incident, of: group, to: &$0) } }
      }
    }
    writer.objects("situations", clusters) { write(situationOf: $1, course, to: &$0) }
    if let incident = clusters.flatMap(\.incidents).first(where: \.endangersData) {
      writer.object("dataAtRisk") { write(dataAtRiskIn: incident, to: &$0) }
    }
  }

  private func write(dataAtRiskIn incident: Incident, to writer: inout JSONWriter) {
    let loss = incident.isAboutLostWrites ? "lostWrites" : "divergence"
    writer.member("kind", incident.impact == .split ? "split" : loss)
    writer.member("holders", incident.holders.map(name))
    writer.member("sentence", IncidentSentences(incident, words).dataAtRisk)
    writeSteps(of: incident, to: &writer)
  }

  private func writeSteps(of incident: Incident, to writer: inout JSONWriter) {
    writer.objects("steps", incident.plan.steps) { element, step in
      element.member("kind", (step.kind == .precaution ? .backup : step.kind).rawValue)
      element.member("text", incident.sentence(of: step, words))
      element.member("destructive", step.isDestructive)
    }
  }

  func write(_ incident: Incident, of group: StatisticsReport.Group, to writer: inout JSONWriter) {
    writer.member("group", symbols[group.group])
    writer.member("cause", incident.cause?.name)
    writer.member("impact", incident.impact.rawValue)
    writer.member("isOngoing", incident.isOngoing)
    writer.member("isRoutine", incident.isRoutine)
    writer.member("servers", incident.culprits.map(name))
    writer.member("reporters", incident.reporters.map(name))
    if let address = incident.address { writer.member("address", words.quotation(address)) }
    writer.member("atLeast", incident.atLeast?.nanoseconds)
    writer.member("end", incident.end?.iso8601)
    writer.member("age", incident.age?.nanoseconds)
    if !incident.missingVoters.isEmpty {
      writer.objects("missingVoters", incident.missingVoters) { element, voter in
        element.member("server", name(voter.party))
        element.member("claim", voter.fault.id)
        element.member("cause", voter.explanation?.says.cause?.name)
        element.guessed(["server": voter.fault.isGuess, "cause": voter.explanation?.isGuess == true])
      }
    }
    writer.member("says", incident.headline(words))
    writer.member("because", incident.explanation(words))
    writer.member("action", incident.action(words))
    writer.object("advice") { advice in
      advice.member("program", incident.plan.program)
      advice.member("source", incident.plan.source)
      if incident.plan.isConditional { advice.member("isConditional", true) }
      writeSteps(of: incident, to: &advice)
    }
    writer.member("claims", (incident.effects + incident.explanations).map(\.id).uniqued)
    writer.guessed([
      "cause": incident.isGuess, "impact": incident.isEffectGuess, "isOngoing": incident.isEffectGuess,
      "end": incident.end != nil && !incident.isEndShown, "age": incident.age != nil && !incident.isEndShown,
    ])
    writer.objects("findings", incident.evidence) { element, fact in
      element.member("says", words.sentence(fact))
      element.evidence(fact.lines, symbols)
    }
  }

  private func write(
    situationOf group: StatisticsReport.Group, _ course: ClusterCourse?, to writer: inout JSONWriter
  ) {
    guard let situation = group.situation else { return }
    writer.member("group", symbols[group.group])
    writer.member("says", words.state(of: group, in: course) ?? words.lastLeader(of: group))
    writer.member("missingLogs", situation.missingLogs.map(name))
    if let survivor = situation.survivor {
      writer.object("survivor") {
        $0.member("servers", survivor.servers.map { names[$0] })
        $0.member("basis", survivor.basis.rawValue)
        $0.member("says", words.sentence(survivor))
        $0.evidence(survivor.lines, symbols)
      }
    }
    writer.objects("problems", situation.problems + situation.otherErrors) { write($1, to: &$0) }
    writer.member("droppedLines", situation.droppedCount)
  }

  private func write(_ problem: Problem, to writer: inout JSONWriter) {
    if let cause = problem.cause {
      writer.member("cause", cause.name)
      writer.member("state", problem.status.rawValue)
      if let culprit = problem.culprit { writer.member("server", name(culprit)) }
    }
    writer.member("reporter", name(problem.reporter))
    writer.member("level", "\(problem.level)")
    writer.member("count", problem.count)
    writer.member("text", Redaction.quotation(problem.text))
    writer.evidence(problem.lines, symbols)
  }

  /// The counts of each server and hour.
  func writeRates(_ clusters: [StatisticsReport.Group], to writer: inout JSONWriter) {
    guard !clusters.isEmpty else { return }
    writer.array("errorRates") { list in
      for (party, rates) in clusters.flatMap({ $0.situation?.rates ?? [] }) {
        let hours = rates.widened(to: ErrorRates.hour)
        for (start, counts) in hours.periods {
          list.object {
            $0.member("server", name(party))
            $0.member("start", WallTime(nanoseconds: start).iso8601)
            $0.member("nanoseconds", Int(hours.width))
            $0.member("errors", counts.errors)
            $0.member("warnings", counts.warnings)
            $0.object("slowDisk") { write(counts.slowDisk, to: &$0) }
            $0.object("slowRequests") { write(counts.slowRequests, to: &$0) }
          }
        }
      }
    }
  }

  private func write(_ operations: ErrorRates.SlowOperations, to writer: inout JSONWriter) {
    writer.member("count", operations.count)
    guard operations.durations.count > 0 else { return }
    writer.member("median", Int(operations.durations.quantile(0.5).nanoseconds))
    writer.member("maximum", Int(operations.durations.maximum.nanoseconds))
  }

  func name(_ party: Party) -> String {
    switch party {
    case .server(let server): names[server]
    case .address(let address): Redaction.quotation(address)
    case .file(let file): "file:\(symbols[file])"
    }
  }
}
