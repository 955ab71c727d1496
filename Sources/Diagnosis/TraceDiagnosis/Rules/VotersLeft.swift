import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A statement about the cluster needs the voters and evidence about a majority.
  static let votersLeft = DiagnosisRule(name: "VotersLeft") { seen, ledger in
    guard let voters = ledger.latestVoters else { return }
    VotersLeft(seen: seen, voters: voters).addShortages(to: &ledger)
    if voters.isCurrent { VotersLeft(seen: seen, voters: voters).addFinalState(to: &ledger) }
  }
}

private struct VotersLeft {
  let seen: Observations
  let voters: Claim

  /// Adds each period in which the voters that were down left at most a bare majority.
  func addShortages(to ledger: inout Ledger) {
    let downs = ledger.all(.down).filter { $0.subject?.server != nil && $0.lasts(beyond: $0.during.begin) }
    guard !downs.isEmpty, seen.hasTimestamps else { return }
    let index = IntervalIndex(downs.indices) { downs[$0].during }
    let changes = seen.evidence.membership.changes.compactMap(\.at.time)
    let times = Set(
      downs.flatMap { $0.isCurrent ? [$0.during.begin] : [$0.during.begin, $0.during.end] } + changes
    ).sorted()
    var open: (downs: [Claim], voters: Int, since: WallTime)?
    for time in times {
      let members = seen.voters(at: time) ?? []
      let absent = index.numbers(overlapping: Interval(at: time), slack: .zero).map { downs[$0] }.filter {
        $0.lasts(beyond: time) && $0.subject?.server.map(members.contains) == true
      }
      if let known = open {
        if known.downs.map(\.id) == absent.map(\.id), known.voters == members.count { continue }
        add(known.downs, of: known.voters, Interval(known.since, time), isOngoing: false, to: &ledger)
      }
      let isShort = !absent.isEmpty && members.count - absent.count <= Quorum.majority(of: members.count)
      open = isShort ? (absent, members.count, time) : nil
    }
    if let open {
      add(open.downs, of: open.voters, Interval(open.since, seen.end), isOngoing: true, to: &ledger)
    }
  }

  private func add(
    _ downs: [Claim], of count: Int, _ period: Interval, isOngoing: Bool, to ledger: inout Ledger
  ) {
    let parties = downs.compactMap(\.subject).uniqued
    // The voters at that time depend on when the changes of membership happened.
    let witnesses = seen.evidence.membership.changes.map { Party.server($0.at.server) }
    let premises = downs + [voters] + ledger.clocks(of: parties + witnesses, seen)
    let begin = downs.max { $0.during.begin < $1.during.begin }?.lines.first
    let end = isOngoing ? nil : downs.first { $0.during.end == period.end && !$0.isCurrent }?.lines.last
    let shortage = ClusterHistory.VoterShortage(
      down: parties.compactMap(\.server).sorted(by: seen.group.isBefore), voters: count,
      lines: begin.asList + end.asList,
      isOngoing: isOngoing, least: period.length,
      isPlanned: downs.allSatisfy { ($0.fact as? ProcessStop)?.manner == .shutdown },
      isGuess: premises.contains(where: \.isGuess))
    ledger.conclude(
      Proposition(shortage.hasQuorum ? .bareMajority : .noQuorum, parties, count: count), during: period,
      isOngoing ? .open : .ended, from: premises, lines: shortage.lines, fact: shortage)
  }

  func addFinalState(to ledger: inout Ledger) {
    let members = voters.says.subjects
    let leads = ledger.current(.leads).first
    let majority = Quorum.majority(of: members.count)
    /// For each voter, its most certain claim among some.
    func each(_ claims: [Claim]) -> [Claim] {
      members.compactMap { member in
        let own = claims.filter { $0.subject == member }
        return own.first { !$0.isGuess } ?? own.first
      }
    }
    /// Adds a conclusion that needs a number of voters to be out; certain claims are used if they suffice.
    func conclude(_ kind: Proposition.Kind, from out: [Claim], needing count: Int) -> Bool {
      guard out.count >= count, count > 0 else { return false }
      let certain = out.filter { !$0.isGuess }
      let used = certain.count >= count ? certain : out
      ledger.conclude(
        Proposition(kind, kind == .noLeader ? [] : used.compactMap(\.subject), count: members.count),
        during: Interval(used.map(\.during.begin).sorted()[count - 1], seen.end), .current,
        from: used + [voters])
      return true
    }
    let down = ledger.gone
    let leaderless = ledger.current(.lacksLeader)
    // The suspects' own side may be the majority, unless a leader misses them, or they are few and all the rest miss them.
    let suspects = each(ledger.current(.unreachable))
    let rest = members.filter { member in !(down + suspects).contains { $0.subject == member } }
    let isRestLeaderless =
      suspects.count < majority && !rest.isEmpty && rest.allSatisfy(leaderless.compactMap(\.subject).contains)
    let lost = ledger.current(.unreachable).filter { claim in
      if ledger.premises(of: claim).first?.says.cause?.effect == .refused { return true }
      if let leader = leads?.subject { return claim.says.others.contains(leader) }
      return isRestLeaderless && rest.allSatisfy(claim.says.others.contains)
    }
    let blocking = members.count - majority + 1
    if leads == nil, !leaderless.isEmpty || each(down).count == members.count {
      _ = conclude(.noLeader, from: each(leaderless + down + lost), needing: blocking)
    }
    let missing = each(down + lost)
    if conclude(.noQuorum, from: missing, needing: blocking) { return }
    _ = conclude(.bareMajority, from: missing, needing: blocking - 1)
    for member in members where leads == nil {
      let cuts = ledger.current(.cutOff, about: member)
      let gone = missing.filter { $0.subject != member }
      let absent = members.filter((cuts.flatMap(\.says.others) + gone.compactMap(\.subject)).contains)
      guard !cuts.isEmpty, absent.count >= blocking else { continue }
      // A server needs a majority of the voters that it knows itself.
      let known = ledger.premises(of: voters).first { $0.says.others == [member] } ?? voters
      ledger.conclude(
        Proposition(.cutOff, [member], others: absent, count: members.count),
        during: Interval((cuts + gone).map(\.during.begin).max() ?? seen.end, seen.end), .current,
        from: cuts + gone + [known])
    }
    let running = each(ledger.current(.runs)).filter { claim in
      !(lost + leaderless).contains { $0.subject == claim.subject }
    }
    guard let leads, running.count >= majority, !ledger.holds(.refusesWrites, .failing) else {
      return
    }
    ledger.conclude(
      Proposition(.acceptsWrites), during: Interval(at: seen.end), .current,
      from: [leads, voters] + running,
      assuming: .leaderCommits)
  }
}

extension Claim {
  /// Whether it still holds after a time that is not before its beginning.
  fileprivate func lasts(beyond time: WallTime) -> Bool { isCurrent || during.end > time }
}
