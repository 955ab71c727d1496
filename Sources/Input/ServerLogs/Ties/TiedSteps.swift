import TraceEvents

/// The lines of one source that match a rule and share both the collector's and the program's timestamp.
///
/// An export does not keep the order of such lines. `TieOrder` passes them as listed, asks whether that order is impossible,
/// and then takes the usual one. Lines that their process has numbered need no guess. Otherwise each group is judged by
/// itself, and ordered by `UsualPlaces`. Tested by `TiedExportTests`.
struct TiedSteps {
  /// What the lines of all groups show together.
  struct Instant {
    let past: SourcePast
    /// Whether the instant may hold the last lines of one process and the first lines of the next.
    let maySpanRestart: Bool
    /// Whether it may, and has the first lines of a process.
    let endsPreviousProcess: Bool
    let hasSeveralProcesses: Bool
  }

  private let steps: [LineStep]
  private let groups: [GroupID?: [LineStep]]
  private let instant: Instant

  init(_ steps: [LineStep], after past: SourcePast, isWholeSecond: Bool) {
    self.steps = steps
    groups = Dictionary(grouping: steps, by: \.group)
    let maySpanRestart = isWholeSecond && past.isRunning
    let beginsProcess = steps.contains { $0.kind <= .start }
    instant = Instant(
      past: past,
      maySpanRestart: maySpanRestart,
      endsPreviousProcess: maySpanRestart && beginsProcess,
      hasSeveralProcesses: Set(steps.compactMap(\.process)).count > 1)
  }

  /// The numbers that the process gave the lines, which determine their order; nil unless all lines have one.
  private var sequence: [UInt64]? {
    let numbers = steps.compactMap(\.sequence)
    return numbers.count == steps.count ? numbers : nil
  }

  /// Whether no server writes these lines in the order in which they are listed.
  var isImpossible: Bool {
    if let sequence { return falls(sequence) }
    guard !instant.hasSeveralProcesses else { return false }
    return groups.values.contains(where: isImpossible(inGroup:))
  }

  private func falls(_ sequence: [UInt64]) -> Bool {
    zip(sequence, sequence.dropFirst()).contains { earlier, later in
      let mayBeRestart = instant.maySpanRestart && LineNumbering.mayBegin(later)
      return later < earlier && !mayBeRestart
    }
  }

  private func isImpossible(inGroup steps: [LineStep]) -> Bool {
    guard let start = steps.firstIndex(where: { $0.kind == .start }) else {
      return isImpossible(inProcess: steps)
    }
    let startRules = steps.filter { $0.kind == .start }.map(\.rule)
    let startsTwice = Set(startRules).count < startRules.count
    guard !startsTwice else { return false }
    if isImpossible(inProcess: Array(steps[start...])) { return true }
    guard !instant.maySpanRestart else { return false }
    return !Self.mayAllPrecede(steps[start], steps[..<start])
  }

  private func isImpossible(inProcess steps: [LineStep]) -> Bool {
    if Self.goesBack(steps) { return true }
    return ConfigurationChain(steps, after: instant.past).isListedOutOfOrder
  }

  /// A new process logs each event that may precede its start once, and in the term that it recovered.
  ///
  /// So the first of these lines must have come later:
  ///
  ///     a1 became follower at term 1
  ///     newRaft a1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
  private static func mayAllPrecede(_ start: LineStep, _ steps: ArraySlice<LineStep>) -> Bool {
    var rules: Set<Int> = []
    for step in steps where step.kind.isRaftEvent {
      let isFirstOfRule = rules.insert(step.rule).inserted
      guard step.mayPrecedeStart, isFirstOfRule, step.term.agrees(with: start.term) else { return false }
    }
    return true
  }

  /// Whether a term or an applied index falls, or a server becomes a candidate after another step of that term's election.
  private static func goesBack(_ steps: [LineStep]) -> Bool {
    var term: UInt64 = 0
    var hasCampaigned = false
    var appliedByRule: [Int: UInt64] = [:]
    for step in steps where step.kind != .voteResponse {
      if let index = step.applied {
        let earlier = appliedByRule.updateValue(index, forKey: step.rule)
        if earlier.isKnownAbove(index) { return true }
      }
      guard let shown = step.term else { continue }
      if shown < term { return true }
      if shown > term { hasCampaigned = false }
      if hasCampaigned, step.kind == .candidate { return true }
      if step.kind == .leader || step.kind == .voteRequest { hasCampaigned = true }
      term = shown
    }
    return false
  }

  /// The lines in the order in which a correct server most probably wrote them.
  var inUsualOrder: [LineStep] {
    if let sequence { return inOrder(of: sequence) }
    // Each line has its own place, so the order of the groups does not reach the result.
    let placed = groups.values.flatMap { steps in
      let places = UsualPlaces(steps, in: instant)
      return steps.map { (place: places.place(of: $0), step: $0) }
    }
    return placed.sorted { ($0.place, $0.step.line) < ($1.place, $1.step.line) }.map(\.step)
  }

  /// The lines of the previous process continue its numbers, and the next process counts from 1.
  private func inOrder(of sequence: [UInt64]) -> [LineStep] {
    let latest = instant.past.sequence
    let restarts = instant.maySpanRestart && sequence.contains { $0 <= latest }
    func rank(_ number: UInt64) -> (Int, UInt64) {
      let isOfPreviousProcess = restarts && number > latest
      return (isOfPreviousProcess ? 0 : 1, number)
    }
    return zip(sequence, steps).sorted { rank($0.0) < rank($1.0) }.map(\.1)
  }

  /// For each line, the variables that another line of the instant sets, if nothing shows which of the two came first.
  var unsettledVariables: [(line: Int, variables: [Int])] {
    guard sequence == nil else { return [] }
    return groups.values.flatMap(Self.unsettledVariables(inGroup:))
  }

  /// The lines of an election are exempt if they are about one term, because they then agree in any order.
  private static func unsettledVariables(inGroup steps: [LineStep]) -> [(line: Int, variables: [Int])] {
    let electionKinds = LineStep.Kind.candidate ... .leader
    let election = steps.filter { electionKinds.contains($0.kind) }
    let hasOneTerm = Set(election.compactMap(\.term)).count <= 1
    let isOneElection = hasOneTerm && election.count { $0.kind == .leader } <= 1
    var writerCounts: [Int: Int] = [:]
    for step in steps {
      if isOneElection, electionKinds.contains(step.kind) { continue }
      for variable in Set(step.writes) { writerCounts[variable, default: 0] += 1 }
    }
    return steps.compactMap { step in
      let variables = step.reads.filter { variable in
        let ownCount = step.writes.contains(variable) ? 1 : 0
        return writerCounts[variable].isKnownAbove(ownCount)
      }
      return variables.isEmpty ? nil : (step.line, variables)
    }
  }
}
