package import RaftTraceChecker
import TraceFormat

extension IncidentSentences {
  package static let precautionLabel = "First:"

  /// What to back up, and what not to start or wipe.
  package var precaution: String? { steps.first { $0.kind == .precaution }.map(sentence) }

  /// The harmless step that confirms the cause.
  package var confirmation: String? { steps.first { $0.kind == .confirm }.map(sentence) }

  /// The steps of the repair; a long procedure is only named, because a part of one could do harm.
  package var repair: String? {
    if let procedure { return "\(sentence(of: procedure)) --details has the steps." }
    let texts = repairSteps
    return texts.count > 1 ? zip(1..., texts).map { "(\($0)) \($1)" }.joined(separator: " ") : texts.first
  }

  /// The page of the system's manual, unless a step links to it.
  package var source: String? {
    guard let link = incident.plan.source, !steps.isEmpty else { return nil }
    return steps.contains { $0.advice.text.includes(link) } ? nil : words.escaped(link)
  }

  /// All advice as paragraphs with their labels.
  package var fullAdvice: [(label: String, text: String)] { paragraphs(isBrief: false) }

  /// How many of those paragraphs belong together with the first.
  package var usualCauseCount: Int { usualCauses.count }

  fileprivate func paragraphs(isBrief: Bool) -> [(label: String, text: String)] {
    let isConditional = incident.plan.isConditional && confirmation != nil
    let repairLabel = isConditional ? "If confirmed, to fix it:" : "To fix it:"
    let usual = usualCauses
    var paragraphs: [(String, String?)] = [
      (Self.precautionLabel, precaution),
      (usual.isEmpty ? "To confirm it:" : "To find out why:", confirmation),
      (incident.plan.isRepairWithheld ? "Before any repair:" : repairLabel, usual.isEmpty ? repair : nil),
    ]
    paragraphs += usual
    if procedure != nil, !isBrief, usual.isEmpty {
      paragraphs[2].1 = "Read all \(repairSteps.count) steps before you begin."
      for (number, text) in zip(1..., repairSteps) { paragraphs.append(("(\(number))", text)) }
    }
    paragraphs.append(("See", source))
    return paragraphs.compactMap { label, text in text.map { (label, $0) } }
  }

  /// For each usual cause, its sign as a label, and its fix.
  private var usualCauses: [(String, String?)] {
    guard !steps.isEmpty, !steps.contains(where: \.isDestructive) else { return [] }
    return incident.plan.usualCauses.map { ("If \(words.escaped($0.sign)):", sentence(of: $0.fix)) }
  }

  /// An incident whose end the logs show needs no advice, unless it has left data lost or divided.
  private var steps: [Plan.Step] {
    let isOver =
      !incident.isOngoing && incident.isEndShown && ![.lostState, .split].contains(incident.impact)
    // The loss of leadership is a moment, and only a successor shows recovery.
    let lacksSuccessor =
      incident.impact == .leaderChange
      && !incident.effects.contains { ($0.fact as? ClusterHistory.LeadershipEnd)?.successor != nil }
    return isOver && !lacksSuccessor ? [] : incident.plan.steps
  }

  private var repairSteps: [String] { steps.filter { [.backup, .repair].contains($0.kind) }.map(sentence) }

  private var procedure: Plan.Step? { steps.first { !$0.advice.details.isEmpty } }

  fileprivate func sentence(of step: Plan.Step) -> String {
    if step.kind == .backup, incident.plan.isRepairWithheld { return DataRisk.precaution }
    let reporter = incident.reporters.isEmpty ? "its peers" : words.names(hosts(of: incident.reporters))
    let pieces = words.escaped(step.advice.text).split(
      separator: "{subject}", omittingEmptySubsequences: false
    ).map {
      Cause.fill(
        String($0), subject: "", reporter: SentenceSpan.inert(reporter),
        address: incident.address.map { SentenceSpan.inert(words.quotation($0)) })
    }
    let text = pieces.dropFirst().reduce(pieces.first ?? "") {
      $0 + SentenceSpan.inert(name(step.subjects, after: $0)) + $1
    }
    // The details of a procedure have no conditions of their own, and a backup is an earlier step.
    guard step.isDestructive, step.advice.conditions.contains(where: { $0 != .dataIsSaved }) else {
      return text.asSentenceStart
    }
    return step.advice.conditions.contains(.quorumLost)
      ? "Only if a majority of the voters is gone for good: \(text)"
      : "Only if other voters run and have a quorum: \(text)"
  }

  /// One runs a command on an address, but starts the server at it.
  private func name(_ subjects: [Party], after text: String) -> String {
    guard !subjects.isEmpty else { return "the other server" }
    let parties = hosts(of: subjects)
    let names = words.names(parties)
    let isPlace = [" on ", " from "].contains(where: (" " + text.lowercased()).hasSuffix)
    if isPlace || !text.count(where: { $0 == "`" }).isMultiple(of: 2) { return names }
    let areAddresses = parties.map { words.name($0) }.allSatisfy {
      $0.contains(".") && !$0.contains(where: \.isLetter)
    }
    // The steps are written for one server.
    if parties.count > 1 { return areAddresses ? "each of the servers at \(names)" : "each of \(names)" }
    return areAddresses ? "the server at \(names)" : names
  }

  /// Replaces by its host each party that a report calls by its file, by an ID, or by an address with a port.
  func hosts(of parties: [Party]) -> [Party] {
    parties.map { party in
      let name = words.name(party)
      let needsHost = name.isLongID || name.contains(":") || party.server == nil
      return (needsHost ? incident.plan.hosts[party] : nil).map(Party.address) ?? party
    }
  }
}

extension DataRisk {
  /// The advice that takes the place of a withheld repair.
  package static let precaution =
    "Back up the data directories of all servers. Starting, reconnecting or wiping a server can now destroy data."
}

extension Incident {
  package func sentence(of step: Plan.Step, _ words: StatisticsSentences) -> String {
    IncidentSentences(self, words).sentence(of: step)
  }

  package func advice(_ words: StatisticsSentences, isBrief: Bool = false) -> [(label: String, text: String)]
  {
    IncidentSentences(self, words).paragraphs(isBrief: isBrief)
  }

  /// All steps as one text; nil if there are none.
  package func action(_ words: StatisticsSentences) -> String? {
    var texts = plan.steps.map { sentence(of: $0, words) }
    let repair = plan.hasPrecaution ? 2 : 1
    if plan.isConditional, texts.count > repair { texts.insert("If so:", at: repair) }
    return String(joining: texts)
  }
}
