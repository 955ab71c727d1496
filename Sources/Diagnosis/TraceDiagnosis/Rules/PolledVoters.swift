import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that seeks a majority shows who the voters are.
  static let polledVoters = DiagnosisRule(name: "PolledVoters") { seen, ledger in
    for record in seen.group.servers where record.segments.last?.leader == nil {
      guard let last = record.lastTally,
        seen.coverage.isNearEnd(seen.time(last.last.position), within: Thresholds.retry)
      else { continue }
      ledger.observe(
        Proposition(.tally, [.server(record.server)], count: last.votesNeeded),
        during: seen.moment(last.last.position), .open,
        lines: [last.last.position])
    }
    guard ledger.all(.voters).isEmpty else { return }
    let members = seen.group.participants.filter { !seen.evidence.membership.isRemoved($0) }
    let polls = seen.group.servers.lazy.compactMap {
      seen.tally(of: $0, members) ?? seen.requests(of: $0, members)
    }
    guard
      let poll = polls.first(where: { seen.coverage.isNearEnd(seen.time($0.line), within: Thresholds.pause) })
    else { return }
    let voters = members.map(Party.server)
    let own = ledger.conclude(
      Proposition(.voters, voters, others: [.server(poll.server)]), during: seen.moment(poll.line), .open,
      from: [], assuming: poll.isExact ? nil : .noOtherVoters, lines: [poll.line])
    ledger.conclude(
      Proposition(.voters, voters), during: Interval(own.during.begin, seen.end), .current, from: [own],
      assuming: .membershipUnchanged)
    guard case let needed = Quorum.majority(of: voters.count), voters.count - poll.silent.count < needed
    else { return }
    ledger.conclude(
      Proposition(.tally, own.says.others, others: poll.silent.map(Party.server), count: needed),
      during: own.during, .open, from: [own])
  }
}

extension ServerRecord {
  fileprivate var lastTally: Sign? { signs.last { $0.votesNeeded != nil } }
}

extension Observations {
  fileprivate typealias Poll = (server: ServerID, line: SourcePosition, isExact: Bool, silent: [ServerID])

  /// A server's last tally, if one more voter would need one more vote; it is exact if it names all the others.
  fileprivate func tally(of record: ServerRecord, _ members: [ServerID]) -> Poll? {
    guard let last = record.lastTally, !members.count.isMultiple(of: 2),
      last.votesNeeded == Quorum.majority(of: members.count)
    else { return nil }
    let silent = record.signs.filter { $0.last.position == last.last.position }.compactMap(\.peer)
    return (record.server, last.last.position, Set(silent + [record.server]) == Set(members), [])
  }

  /// The last round that a candidate finished, if it asked all the others; the end of a log may cut a round short.
  fileprivate func requests(of record: ServerRecord, _ members: [ServerID]) -> Poll? {
    guard record.segments.last?.isCampaigning == true,
      let round = group.campaigns(of: record.server).dropLast().last, !round.asked.isEmpty,
      Set(round.asked.map(group.symbols.canonical) + [record.server]) == Set(members)
    else { return nil }
    return (record.server, round.begin.position, false, round.asked.filter { !round.answered.contains($0) })
  }
}
