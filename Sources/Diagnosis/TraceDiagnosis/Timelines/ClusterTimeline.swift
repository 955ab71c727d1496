package import TraceEvents
package import TraceHistory

/// Who leads a group, whether it has a quorum and whether it accepts writes.
///
/// Each answer has its own basis, and so its own periods. What no period covers is unknown.
package struct ClusterTimeline: Sendable {
  package enum Leader: Hashable, Sendable {
    case nobody
    case server(Party)
    case unknown
  }

  package enum Margin: Sendable { case lost, bare }

  package enum Writes: Sendable { case refused, accepted }

  /// The answers when the logs end; nil is unknown.
  package struct Condition: Sendable {
    package var leader: TimelinePeriod<Leader>?
    package var quorum: TimelinePeriod<Margin>?
    package var writes: TimelinePeriod<Writes>?
    /// How many more voters may fail; negative if the quorum is lost.
    package var toleratedFailures: TimelinePeriod<Int>?
  }

  /// A time without a working leader, between the bounds that the report states.
  package struct Gap: Sendable {
    /// Empty if the logs give no lower bound.
    package let certain: TimelinePeriod<Leader>
    /// The upper bound; nil if it says nothing.
    package var earliest: WallTime?
    /// The index of the leadership that ends it; nil if it lasts until the logs end.
    package var next: Int?
  }

  /// The phases and all timelines take their leaders from here; the last period has no end.
  package private(set) var leaders: [TimelinePeriod<Leader>] = []
  package private(set) var gaps: [Gap] = []
  package private(set) var atEnd = Condition()

  init() {}

  init(_ ledger: Ledger, _ seen: Observations, _ servers: Timelines, detail: Int) {
    atEnd = Condition(ledger, servers, at: seen.end)
    guard seen.hasTimestamps else { return }
    for place in seen.history.leaderships.indices.suffix(detail) {
      addGap(before: place, seen)
      addOffice(place, ledger, seen)
    }
    if let last = atEnd.leader, last.condition == .nobody { gaps.append(Gap(certain: last)) }
  }

  private mutating func change(to leader: Leader, at time: WallTime, term: Term? = nil) {
    leaders.cover(with: TimelinePeriod(condition: leader, during: Interval(time, .distantFuture), term: term))
  }

  private mutating func addGap(before place: Int, _ seen: Observations) {
    let next = seen.history.leaderships[place]
    let outage = next.outageBefore
    let previous = next.predecessor.map { seen.history.leaderships[$0] }
    let isUsualStart = previous == nil && !outage.least.isAtLeast(Thresholds.longestTimeout)
    let isRoutine = isUsualStart || previous?.end?.isReelectionOfOnlyVoter == true
    guard next.rivals.isEmpty, !isRoutine, let line = outage.end, line.time != nil else { return }
    let end = seen.time(line, preferring: next.leader)
    let certain = Interval(end - (outage.least ?? .zero), end)
    let earliest = end - (outage.most ?? .zero)
    let elected = previous.map { seen.time($0.start, preferring: $0.leader) } ?? certain.begin
    let period = TimelinePeriod<Leader>(condition: .nobody, during: certain, isGuess: outage.isGuess)
    gaps.append(
      Gap(certain: period, earliest: earliest > elected + Thresholds.jitter ? earliest : nil, next: place))
    let vacancy = leaders.last.flatMap { $0.condition == .unknown ? $0.during.begin : nil }
    guard previous == nil || vacancy != nil, certain.length > .zero else { return }
    // The bound allows for the delay of a message, which is too short for a phase of its own.
    let sameMoment = vacancy.flatMap { ($0 - certain.begin).magnitude < Thresholds.jitter ? $0 : nil }
    change(to: .nobody, at: sameMoment ?? max(certain.begin, elected))
  }

  private mutating func addOffice(_ place: Int, _ ledger: Ledger, _ seen: Observations) {
    let office = seen.history.leaderships[place]
    let start = seen.time(office.start)
    change(to: .server(.server(office.leader)), at: start, term: office.term)
    guard let shown = office.end.map(seen.time(ofEnd:)) else { return }
    // A process may start long before its first line about Raft shows that it no longer leads.
    let crash = ledger.all(.down, about: .server(office.leader), during: Interval(start, shown)).first {
      $0.during.begin > start && $0.during.length == .zero
    }
    let end = crash?.during.begin ?? shown
    let successor = seen.history.leaderships.dropFirst(place + 1).first
    let isHandedOver = successor.map { seen.time($0.start) - end }.isUnder(Thresholds.jitter)
    if !isHandedOver { change(to: .unknown, at: max(end, start)) }
  }
}

extension Observations {
  /// The time of a line, by a server's clock if the line is in its log, which it may share with others.
  fileprivate func time(_ line: SourcePosition, preferring server: ServerID) -> WallTime {
    group.history(of: server)?.files.contains(line.file) == true
      ? time(Stamp(at: line), of: server) : time(line)
  }
}

extension ClusterTimeline.Condition {
  fileprivate init(_ ledger: Ledger, _ servers: Timelines, at end: WallTime) {
    leader = ledger.current(.leads, .noLeader).first.map { claim in
      TimelinePeriod(claim.kind == .leads ? .server(claim.says.subjects[0]) : .nobody, by: claim)
    }
    let claims = ledger.current(.refusesWrites, .noQuorum, .noLeader, .acceptsWrites)
    writes = (claims.first { !$0.isGuess } ?? claims.first).map {
      TimelinePeriod($0.kind == .acceptsWrites ? .accepted : .refused, by: $0)
    }
    quorum = ledger.current(.noQuorum, .bareMajority).first.map {
      TimelinePeriod($0.kind == .noQuorum ? .lost : .bare, by: $0)
    }

    guard let claim = ledger.current(.voters).first else { return }
    let voters = claim.says.subjects.compactMap { servers[$0]?.health }.filter { $0.condition != .unknown }
    guard !voters.isEmpty, voters.count == claim.says.subjects.count else { return }
    let spare = voters.count { $0.condition == .up } - Quorum.majority(of: voters.count)
    toleratedFailures = TimelinePeriod(
      condition: spare, during: Interval(at: end),
      isGuess: claim.isGuess || voters.contains(where: \.isGuess))
  }
}
