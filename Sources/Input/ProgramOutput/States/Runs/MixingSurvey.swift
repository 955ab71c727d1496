import TraceEvents
import TraceIO

/// Finds the runs that may hold the states of another test, which ran at the same time or began without a mark.
///
/// Each sign may also be a fault of one cluster, so it counts only if the runner may hide where its tests begin, or runs
/// several at once. A finding in such a run then proves nothing (law 1). Tested by `SeveralTestsTests`.
struct MixingSurvey {
  private typealias Member = PrintedRun.Member
  private typealias Standing = PrintedRun.Standing

  /// The number of earlier runs that may still go on.
  private static let earlierMaximum = 16
  /// The number of servers in two clusters of the usual size.
  private static let twoClusters = 6

  private let candidate: (PrintedValue) -> String?
  private var signs: [GroupID?: Int] = [:]
  private var earlier: [PrintedRun] = []
  /// For each server that has started empty again within the current run, its state before that.
  private var beforeStart: [Member: Standing] = [:]
  /// The servers whose latest record is such a start.
  private var justStarted: Set<Member> = []
  /// The sets of servers that the votes of the current run connect.
  private var electorates: [Set<Member>] = []
  /// The line of each server's first election in the current run.
  private var elections: [Member: Int] = [:]

  /// - Parameter candidate: finds the server that a printed vote names.
  init(candidate: @escaping (PrintedValue) -> String?) { self.candidate = candidate }

  /// The first line that suggests it, for each such run.
  func signs(endingWith run: PrintedRun) -> [GroupID?: Int] {
    guard let line = secondCluster(in: run) else { return signs }
    return signs.merging([run.group: line], uniquingKeysWith: min)
  }

  mutating func end(_ run: PrintedRun) {
    if let line = secondCluster(in: run) { mark(run, at: line) }
    earlier = (earlier + [run]).suffix(Self.earlierMaximum)
    beforeStart = [:]
    justStarted = []
    electorates = []
    elections = [:]
  }

  /// Takes in a state before its run does.
  mutating func consider(
    _ state: PrintedRun.Standing, of member: PrintedRun.Member, isStart: Bool, in run: PrintedRun, line: Int
  ) {
    guard signs[run.group] == nil else { return }
    let before = run.latest[member]
    if let vote = state.vote, vote != before?.vote { connect(member, with: vote) }
    if state.role == .leader, before?.role != .leader, elections[member] == nil { elections[member] = line }
    let isSign =
      isStart ? isSign(start: state, of: member, in: run) : isSign(step: state, of: member, in: run)
    if isSign { mark(run, at: line) }
  }

  /// Takes in a state that was given to the previous run; a server that was shut down would only repeat itself or campaign.
  mutating func consider(
    leftOver state: PrintedRun.Standing, of member: PrintedRun.Member, from previous: PrintedRun,
    in run: PrintedRun, line: Int
  ) {
    let old = previous.latest[member]
    let isElected = state.role == .leader && old?.role != .leader
    guard isElected || state.log != old?.log || state.commit != old?.commit else { return }
    mark(previous, at: line)
    mark(run, at: line)
  }

  private mutating func mark(_ run: PrintedRun, at line: Int) {
    signs[run.group] = min(signs[run.group] ?? line, line)
  }

  // MARK: - Servers with the same names

  /// Whether most servers have now lost their state, although no new run was recognized.
  private mutating func isSign(start state: Standing, of member: Member, in run: PrintedRun) -> Bool {
    guard let before = run.latest[member], run.isEmpty(state, of: member, isStart: true) else { return false }
    beforeStart[member] = before
    justStarted.insert(member)
    return run.hasProgress && 2 * beforeStart.values.count { $0.term > 0 } > run.latest.count
  }

  private mutating func isSign(step state: Standing, of member: Member, in run: PrintedRun) -> Bool {
    if !run.marksStarts, mayBegin(state, of: member, beside: run) { return true }
    guard !earlier.isEmpty || !beforeStart.isEmpty else { return false }
    let before = run.latest[member]
    let goesBack = before.map { !follows(state, $0) } == true
    if let old = beforeStart[member] {
      let resumes = justStarted.remove(member) != nil && old.term > 0 && state.term == old.term
      if goesBack || resumes, follows(state, old) { return true }
    }
    if goesBack, beforeStart.count > 1 { return true }
    guard goesBack || run.isLeap(to: state, of: member), !earlier.isEmpty else { return false }
    if continuesEarlierRun(state, of: member) { return true }
    guard goesBack, let before else { return false }
    let isReset = state.term < before.term || state.commit == 0 && before.commit > 0 && undoes(state, before)
    return isReset || continuesEarlierRun(before, of: member)
  }

  /// Whether a state may be one of the first of another cluster, whose starts have no lines.
  private func mayBegin(_ state: Standing, of member: Member, beside run: PrintedRun) -> Bool {
    let before = run.latest[member]
    if state.term < before?.term ?? 0 { return true }
    guard state.commit <= 0 else { return false }
    if let before, undoes(state, before) { return true }
    guard state.role == .leader, before?.role != .leader else { return false }
    return run.latest.contains {
      $0.key.group == member.group && $0.value.role == .leader && $0.value.term >= state.term
    }
  }

  private func continuesEarlierRun(_ state: Standing, of member: Member) -> Bool {
    earlier.contains { run in
      guard let last = run.latest[member] else { return false }
      return !run.isLeap(to: state, of: member) && follows(state, last)
    }
  }

  /// Whether a running server may have the state some time after the other.
  private func follows(_ state: Standing, _ other: Standing) -> Bool {
    !state.goesBack(from: other) && !undoes(state, other)
  }

  /// Whether a state lacks more of the other than a restart loses.
  private func undoes(_ state: Standing, _ other: Standing) -> Bool {
    if state.term < other.term || !state.extendsLog(of: other) { return true }
    guard state.term == other.term else { return false }
    let campaignsAgain = state.role == .candidate && other.role != .candidate
    return campaignsAgain || state.vote != other.vote && other.vote.flatMap(candidate) != nil
  }

  // MARK: - Servers with other names

  private mutating func connect(_ member: Member, with vote: PrintedValue) {
    guard let name = candidate(vote) else { return }
    let pair: Set = [member, Member(server: name, group: member.group)]
    let joined = electorates.filter { !$0.isDisjoint(with: pair) }.reduce(pair) { $0.union($1) }
    electorates = electorates.filter { $0.isDisjoint(with: pair) } + [joined]
  }

  /// The line of the first election that no votes connect with the first leader of its group.
  private func secondCluster(in run: PrintedRun) -> Int? {
    let groups = Dictionary(grouping: elections.sorted { $0.value < $1.value }, by: \.key.group)
    return groups.compactMap { group, leaders in
      guard run.latest.keys.count(where: { $0.group == group }) >= Self.twoClusters else { return nil }
      let first = electorates.first { $0.contains(leaders[0].key) } ?? [leaders[0].key]
      return leaders.first { !first.contains($0.key) }?.value
    }.min()
  }
}

extension PrintedRun.Standing {
  /// Whether the printed log or its length may have grown from the other's; without one, the commit index tells.
  fileprivate func extendsLog(of other: Self) -> Bool {
    guard let log, let old = other.log else { return commit >= other.commit }
    if let length = Int(log.plainWord ?? ""), let oldLength = Int(old.plainWord ?? "") {
      return length >= oldLength
    }
    guard old.bytes.contains(where: \.isDigit), let end = old.bytes.lastIndex(where: \.isWordByte) else {
      return true
    }
    return log.bytes.starts(with: old.bytes[...end])
  }
}
