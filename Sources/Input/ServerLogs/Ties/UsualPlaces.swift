/// Gives each of one group's tied lines its place in the order in which a correct server most probably wrote them.
///
/// `TiedSteps` sorts the lines of all groups by these places. To move a kind of line within a term, reorder
/// `LineStep.Kind`. Tested by `TiedExportTests`.
struct UsualPlaces {
  /// A position in the usual order; its properties are compared from the first to the last.
  struct Place: Comparable {
    enum Phase: Comparable { case previousProcess, previousEnd, opening, start, running, end }

    var phase: Phase
    var term: UInt64
    var kind: LineStep.Kind
    /// Orders the lines of one kind.
    var numbers: [UInt64]

    static func < (a: Place, b: Place) -> Bool {
      let first = (a.phase, a.term, a.kind)
      let second = (b.phase, b.term, b.kind)
      guard first == second else { return first < second }
      return a.numbers.lexicographicallyPrecedes(b.numbers)
    }
  }

  private let instant: TiedSteps.Instant
  private let start: LineStep?
  /// The terms of the lines that only a candidate or a leader writes.
  private let electionTerms: Set<UInt64>
  /// The term of a line without one that leads to an election, such as a pre-vote.
  private let campaignTerm: UInt64
  /// The term of any other line without one, which is that of the latest election.
  private let wonTerm: UInt64
  /// Whether a follower's line without a term ends the role that the server had, and not the one that it takes here.
  private let followsFirst: Bool
  /// The place of each configuration in its chain, by its line.
  private let links: [Int: UInt64]

  /// - Parameter steps: the lines of one group, at least one.
  init(_ steps: [LineStep], in instant: TiedSteps.Instant) {
    self.instant = instant
    start = steps.first { $0.kind == .start }
    electionTerms = Set(steps.filter(\.kind.isPartOfElection).compactMap(\.term))

    let highest = steps.compactMap(\.term).max() ?? 0
    let election = electionTerms.max()
    let beforeElection = election.map { max($0, 1) - 1 }
    let campaign = steps.filter(\.kind.isCampaignStep).compactMap(\.term).max() ?? beforeElection
    let afterCampaign = campaign.map { min($0, .max - 1) + 1 } ?? 0
    campaignTerm = campaign ?? highest
    wonTerm = max(election ?? highest, afterCampaign)

    let isNewProcess = start != nil || !instant.past.isRunning
    followsFirst = isNewProcess || instant.past.ledGroups.contains(steps[0].group)
    let chain = ConfigurationChain(steps, after: instant.past).ordered
    links = Dictionary(uniqueKeysWithValues: chain.enumerated().map { ($1.line, UInt64($0)) })
  }

  func place(of step: LineStep) -> Place {
    var place = Place(
      phase: phase(of: step), term: term(of: step), kind: kind(of: step), numbers: numbers(of: step))
    if let applied = step.applied, [.state, .other, .diagnostic].contains(step.kind) {
      // A line about the state follows the application of the entry that it shows.
      let appliesEntry = step.kind == .other
      place.kind = .other
      place.numbers = [applied, appliesEntry ? 0 : 1] + step.numbers
    }
    return place
  }

  private func phase(of step: LineStep) -> Place.Phase {
    if instant.hasSeveralProcesses, step.process == instant.past.process { return .previousProcess }
    switch step.kind {
    case .opening: return .opening
    case .start: return .start
    case .stop: return instant.endsPreviousProcess ? .previousEnd : .end
    case .end: return .end
    case .stopRequest where instant.endsPreviousProcess: return .previousProcess
    case .remark where mayNameStartingServer(step): return .opening
    default: return precedesRecovery(step) ? .previousProcess : .running
    }
  }

  /// A start clears the variables, and a remark that sets none may name the server that starts.
  private func mayNameStartingServer(_ step: LineStep) -> Bool {
    step.kind == .remark && step.writes.isEmpty && start?.ownerFollows == false
  }

  /// Whether the process that starts here cannot have written a line, given the term that it recovered.
  private func precedesRecovery(_ step: LineStep) -> Bool {
    guard let term = step.term, let recovered = start?.term else { return false }
    guard term == recovered else { return term < recovered }
    return step.kind.isPartOfElection
  }

  private func term(of step: LineStep) -> UInt64 {
    switch step.kind {
    case .opening, .start, .stop, .end, .stopRequest: return 0
    case .remark where mayNameStartingServer(step): return 0
    default: return step.term ?? impliedTerm(of: step.kind)
    }
  }

  private func impliedTerm(of kind: LineStep.Kind) -> UInt64 {
    switch kind {
    case .diagnostic: 0
    case .follower where followsFirst: 0
    case _ where kind.isCampaignStep: campaignTerm
    default: wonTerm
    }
  }

  private func kind(of step: LineStep) -> LineStep.Kind {
    guard let term = step.term else { return step.kind }
    switch step.kind {
    case .diagnostic: return .other
    // The line enters its term, as a candidate's does, unless the server campaigned in that term.
    case .follower where !electionTerms.contains(term): return .candidate
    default: return step.kind
    }
  }

  private func numbers(of step: LineStep) -> [UInt64] {
    if let link = links[step.line] { return [link] }
    let rule = UInt64(step.rule)
    switch step.kind {
    // Responses are ordered by their numbers, whichever rule reads them.
    case .voteResponse: return step.numbers
    // The process starts before any of its groups.
    case .start: return [step.group == nil ? 0 : 1, rule] + step.numbers
    default: return [rule] + step.numbers
    }
  }
}
