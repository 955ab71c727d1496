/// The lines of one source that match a rule and share both the collector's and the program's timestamp.
struct TiedSteps {
  /// What a source's earlier lines have shown.
  struct Past {
    /// Whether a process has logged Raft events and has not ended.
    private(set) var isRunning = false
    private(set) var ledGroups: Set<GroupID?> = []
    /// The latest configuration of the running process in each group.
    private(set) var members: [GroupID?: MemberLists] = [:]
    private(set) var sequence: UInt64 = 0
    private(set) var process: LoggedProcessID?

    mutating func advance(past step: LineStep) {
      defer {
        sequence = step.sequence ?? sequence
        process = step.process ?? process
      }
      switch step.kind {
      case .start:
        ledGroups.remove(step.group)
        members[step.group] = nil
      case .stop, .end: self = Past()
      case .leader: ledGroups.insert(step.group)
      case .follower, .candidate: ledGroups.remove(step.group)
      case .configuration: members[step.group] = step.members
      default: break
      }
      if step.kind == .start || step.kind.isRaftEvent && !step.mayPrecedeStart { isRunning = true }
    }
  }

  /// A position in the usual order.
  private struct Place: Comparable {
    enum Phase: Comparable { case previousProcess, previousEnd, opening, start, running, end }

    var phase: Phase
    var term: UInt64 = 0
    var kind: LineStep.Kind
    /// Orders the lines of one kind.
    var numbers: [UInt64] = []

    static func < (a: Place, b: Place) -> Bool {
      let first = (a.phase, a.term, a.kind)
      let second = (b.phase, b.term, b.kind)
      return first == second ? a.numbers.lexicographicallyPrecedes(b.numbers) : first < second
    }
  }

  /// The most configurations of one instant that are chained, which takes quadratic time.
  private static let chainMaximum = 256

  private let steps: [LineStep]
  private let groups: [GroupID?: [LineStep]]
  private let past: Past
  /// Whether the instant may hold the last lines of one process and the first lines of the next.
  private let maySpanRestart: Bool
  private let beginsProcess: Bool
  private let hasSeveralProcesses: Bool

  init(_ steps: [LineStep], after past: Past, isWholeSecond: Bool) {
    self.steps = steps
    self.past = past
    groups = Dictionary(grouping: steps, by: \.group)
    beginsProcess = steps.contains { $0.kind <= .start }
    hasSeveralProcesses = Set(steps.compactMap(\.process)).count > 1
    maySpanRestart = isWholeSecond && past.isRunning
  }

  /// The numbers that the process gave the lines, which determine their order; nil unless all lines have one.
  private var sequence: [UInt64]? {
    let numbers = steps.compactMap(\.sequence)
    return numbers.count == steps.count ? numbers : nil
  }

  /// Whether no server writes these lines in the order in which they are listed.
  var isImpossible: Bool {
    if let sequence {
      return zip(sequence, sequence.dropFirst()).contains {
        $1 < $0 && !(maySpanRestart && LineNumbering.mayBegin($1))
      }
    }
    guard !hasSeveralProcesses else { return false }
    return groups.values.contains { steps in
      guard let start = steps.firstIndex(where: { $0.kind == .start }) else {
        return Self.goesBack(steps) || breaksChain(steps)
      }
      let starts = steps.filter { $0.kind == .start }
      guard Set(starts.map(\.rule)).count == starts.count else { return false }
      if Self.goesBack(steps[start...]) || breaksChain(Array(steps[start...])) { return true }
      // A new process logs each line that may precede its start once, and in the term that it recovered.
      var rules: Set<Int> = []
      return !maySpanRestart
        && steps[..<start].contains {
          $0.kind.isRaftEvent
            && !($0.mayPrecedeStart && rules.insert($0.rule).inserted
              && $0.term ?? steps[start].term == steps[start].term ?? $0.term)
        }
    }
  }

  /// Whether a term or an applied index falls, or a server becomes a candidate after another step of that term's election.
  private static func goesBack(_ steps: some Sequence<LineStep>) -> Bool {
    var term: UInt64 = 0
    var hasCampaigned: Bool = false
    var applied: [Int: UInt64] = [:]
    for step in steps where step.kind != .voteResponse {
      if let index = step.applied, index < applied.updateValue(index, forKey: step.rule) ?? 0 { return true }
      guard let shown = step.term else { continue }
      if shown < term || shown == term && hasCampaigned && step.kind == .candidate { return true }
      hasCampaigned = shown == term && hasCampaigned || step.kind == .leader || step.kind == .voteRequest
      term = shown
    }
    return false
  }

  /// Whether the configurations change by several servers at once, although another order has no such change.
  private func breaksChain(_ steps: [LineStep]) -> Bool {
    let listed = steps.filter { $0.kind == .configuration }
    guard listed.count > 1 else { return false }
    func jumps(_ chain: [LineStep]) -> Bool {
      let all = (membersBefore(steps).map { [$0] } ?? []) + chain.map(\.members)
      return zip(all, all.dropFirst()).contains { $0.distance(to: $1) > 1 }
    }
    return jumps(listed) && !jumps(chain(of: steps))
  }

  private func membersBefore(_ steps: [LineStep]) -> MemberLists? {
    steps.contains { $0.kind == .start } ? nil : past.members[steps[0].group]
  }

  /// A group's configurations, each followed by one that differs in one server if there is one (dissertation §4.1).
  private func chain(of steps: [LineStep]) -> [LineStep] {
    var left = steps.filter { $0.kind == .configuration }
    guard left.count <= Self.chainMaximum else { return left }
    var chain: [LineStep] = []
    var latest: MemberLists = membersBefore(steps) ?? MemberLists()
    func cost(_ step: LineStep) -> (Int, Int) {
      let distance = latest.distance(to: step.members)
      // A repetition may also be a return from another configuration, so it waits for the single changes.
      return (distance == 1 ? -1 : distance, -step.members.count)
    }
    while let next = left.indices.min(by: { cost(left[$0]) < cost(left[$1]) }) {
      latest = left[next].members
      chain.append(left.remove(at: next))
    }
    return chain
  }

  /// The lines in the order in which a correct server most probably wrote them.
  var inUsualOrder: [LineStep] {
    if let sequence {
      // The lines of the previous process continue its numbers, and the next process counts from 1.
      let restarts = maySpanRestart && sequence.contains { $0 <= past.sequence }
      func rank(_ number: UInt64) -> (Int, UInt64) { (restarts && number > past.sequence ? 0 : 1, number) }
      return zip(sequence, steps).sorted { rank($0.0) < rank($1.0) }.map(\.1)
    }
    // Each line has its own place, so the order of the groups does not reach the result.
    let placed = groups.values.flatMap { zip(places(of: $0), $0) }
    return placed.sorted { ($0.0, $0.1.line) < ($1.0, $1.1.line) }.map(\.1)
  }

  private func places(of steps: [LineStep]) -> [Place] {
    let start = steps.first { $0.kind == .start }
    let endsPrevious = beginsProcess && maySpanRestart
    let highest = steps.compactMap(\.term).max() ?? 0
    let campaigned = Set(steps.filter { $0.kind.isPartOfElection }.map { $0.term })
    let election = campaigned.compactMap { $0 }.max()
    let campaign =
      steps.filter { $0.kind.isCampaignStep }.compactMap(\.term).max() ?? election.map { max($0, 1) - 1 }
    let won = max(election ?? highest, campaign.map { $0 == .max ? $0 : $0 + 1 } ?? 0)
    // A follower's line without a term ends the role that the server had, or else the one that it takes here.
    let followsFirst = start != nil || !past.isRunning || past.ledGroups.contains(steps[0].group)
    let links = Dictionary(uniqueKeysWithValues: chain(of: steps).enumerated().map { ($1.line, UInt64($0)) })
    return steps.map { step in
      var place = Place(phase: .running, kind: step.kind)
      place.numbers = links[step.line].map { [$0] } ?? [UInt64(step.rule)] + step.numbers
      if step.kind == .voteResponse { place.numbers.removeFirst() }
      switch step.kind {
      case .opening: place.phase = .opening
      case .start:
        place.phase = .start
        place.numbers = [step.group == nil ? 0 : 1] + place.numbers
      case .stop: place.phase = endsPrevious ? .previousEnd : .end
      case .end: place.phase = .end
      case .stopRequest: place.phase = endsPrevious ? .previousProcess : .running
      case .diagnostic:
        if let term = step.term {
          place.term = term
          place.kind = .other
        }
      case .follower:
        place.term = step.term ?? (followsFirst ? 0 : won)
        // The line enters its term, unless the server campaigned in that term.
        if step.term != nil, !campaigned.contains(step.term) { place.kind = .candidate }
      // A start clears the variables, and a line that sets none may name the server that starts.
      case .remark where step.writes.isEmpty && start?.ownerFollows == false: place.phase = .opening
      default: place.term = step.term ?? (step.kind.isCampaignStep ? campaign ?? highest : won)
      }
      if let applied = step.applied, step.kind == .state || step.kind == .other || step.kind == .diagnostic {
        // A line about the state follows the application of the entry that it shows.
        place.kind = .other
        place.numbers = [applied, step.kind == .other ? 0 : 1] + step.numbers
      }
      if hasSeveralProcesses, step.process == past.process { place.phase = .previousProcess }
      if place.phase == .running, let term = step.term, let recovered = start?.term,
        term < recovered || term == recovered && step.kind.isPartOfElection
      {
        place.phase = .previousProcess
      }
      return place
    }
  }

  /// For each line, the variables that another line of the instant sets, if nothing shows which of the two came first.
  ///
  /// The lines of an election are exempt if they are about one term, because they then agree in any order.
  var unsettledVariables: [(line: Int, variables: [Int])] {
    guard sequence == nil else { return [] }
    return groups.values.flatMap { steps -> [(line: Int, variables: [Int])] in
      let election = steps.filter { $0.kind >= .candidate && $0.kind <= .leader }
      let isOneElection =
        Set(election.compactMap(\.term)).count <= 1 && election.count { $0.kind == .leader } <= 1
      var writers: [Int: Int] = [:]
      for step in steps where !isOneElection || !(.candidate ... .leader).contains(step.kind) {
        for variable in Set(step.writes) { writers[variable, default: 0] += 1 }
      }
      return steps.compactMap { step in
        let variables = step.reads.filter { writers[$0] ?? 0 > (step.writes.contains($0) ? 1 : 0) }
        return variables.isEmpty ? nil : (step.line, variables)
      }
    }
  }
}

extension MemberLists {
  /// The number of servers that are voters or learners in only one of two configurations.
  fileprivate func distance(to other: MemberLists) -> Int {
    Set(voters).symmetricDifference(other.voters).union(Set(learners).symmetricDifference(other.learners))
      .count
  }
}
