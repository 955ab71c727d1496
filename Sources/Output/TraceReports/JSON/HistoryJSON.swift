import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes the history of a group as the members of a JSON object; an unknown value has no member.
struct HistoryJSON {
  let symbols: TraceSymbols
  let names: UniqueNames

  func write(_ group: StatisticsReport.Group, to writer: inout JSONWriter) {
    let history = group.history
    writer.member("group", symbols[group.group])
    if let lifetime = group.beginning {
      writer.object("lifetime") {
        $0.member("number", lifetime.number)
        $0.member("succeeds", symbols[lifetime.predecessor])
        $0.member("origin", lifetime.origin.rawValue)
        $0.evidence(lifetime.beginnings.map(\.position), symbols)
      }
    }
    if history.isReplaced { writer.member("isReplaced", true) }
    writer.objects("servers", history.servers) { write($1, to: &$0) }
    if let members = history.initialMembers { writer.member("initialMembers", members.map { names[$0] }) }
    writer.objects("membership", history.membershipChanges) { write($1, to: &$0) }
    writer.objects("leaderships", history.leaderships) { write($1, to: &$0) }
    writer.objects("outages", history.outages) { write($1, to: &$0) }
    writer.objects("shortages", history.shortages) { write($1, to: &$0) }
    writer.object("final") {
      write(history.finalState, to: &$0)
      let state = history.finalState
      let writes = group.situation == nil ? nil : history.finalState.acceptsWrites
      $0.member("acceptsWrites", writes)
      $0.guessed([
        "leader": state.guesses.contains(.leader) && state.leader != nil,
        "term": state.guesses.contains(.leader) && state.leader?.term != nil,
        "hasLeader": state.guesses.contains(.leader), "voters": state.guesses.contains(.voters),
        "toleratedFailures": state.guesses.contains(.toleratedFailures),
        "acceptsWrites": state.guesses.contains(.writes) && writes != nil,
      ])
    }
  }

  private func write(_ server: ClusterHistory.Server, to writer: inout JSONWriter) {
    writer.member("name", names[server.id])
    writer.member("names", server.names(in: symbols))
    writer.member("files", server.files.map { symbols[$0] }.uniqued)
    writer.objects("processes", server.processes) { writer, process in
      write("start", process.start, to: &writer)
      guard let end = process.end else { return }
      writer.object("end") {
        $0.member("how", end.manner.rawValue)
        if process.isFailedStart { $0.member("failedToStart", true) }
        write(end.moment, to: &$0)
        $0.guessed(["how": end.isGuess])
      }
    }
    writer.member("state", server.state.rawValue)
    writer.guessed(["state": server.isStateGuess])
  }

  private func write(_ change: ClusterHistory.MembershipChange, to writer: inout JSONWriter) {
    writer.member("server", names[change.server])
    writer.member("change", change.kind.rawValue)
    write("ownCluster", change.ownCluster, to: &writer)
    writer.evidence(change.lines, symbols)
  }

  private func write(_ leadership: ClusterHistory.Leadership, to writer: inout JSONWriter) {
    write(leadership.reference, to: &writer)
    write("start", leadership.start, to: &writer)
    guard let end = leadership.end else { return }
    writer.object("end") {
      $0.member("reason", end.reason.rawValue)
      write(end.moment, to: &$0)
      $0.guessed(["reason": end.isGuess])
    }
  }

  private func write(_ outage: ClusterHistory.Outage, to writer: inout JSONWriter) {
    if let previous = outage.previous { writer.object("previous") { write(previous, to: &$0) } }
    if let next = outage.next { writer.object("next") { write(next, to: &$0) } }
    writer.object("start") { write(outage.start, to: &$0) }
    write("end", outage.end, to: &writer)
    writer.member("atLeast", outage.atLeast)
    writer.member("atMost", outage.atMost)
    if outage.assumesClocksAgree { writer.member("assumesClocksAgree", true) }
    writer.guessed([
      "atLeast": outage.isGuess && outage.atLeast != nil, "atMost": outage.isGuess && outage.atMost != nil,
    ])
  }

  private func write(_ shortage: ClusterHistory.VoterShortage, to writer: inout JSONWriter) {
    writer.member("down", shortage.down.map { names[$0] })
    writer.member("voters", shortage.voters)
    writer.member("hasQuorum", shortage.hasQuorum)
    writer.member("isOngoing", shortage.isOngoing)
    writer.member("atLeast", Int(shortage.atLeast))
    writer.evidence(shortage.lines, symbols)
    writer.guessed(["down": shortage.isGuess, "hasQuorum": shortage.isGuess, "atLeast": shortage.isGuess])
  }

  private func write(_ state: ClusterHistory.FinalState, to writer: inout JSONWriter) {
    if let leader = state.leader { write(leader, to: &writer) }
    writer.member("hasLeader", state.hasLeader)
    if let voters = state.voters { writer.member("voters", voters.map { names[$0] }) }
    writer.member("toleratedFailures", state.toleratedFailures)
  }

  private func write(_ reference: ClusterHistory.Leadership.Reference, to writer: inout JSONWriter) {
    writer.member("leader", names[reference.leader])
    writer.member("term", reference.term?.rawValue)
  }

  private func write(_ moment: ClusterHistory.Moment, to writer: inout JSONWriter) {
    writer.member("earliest", moment.earliest?.iso8601)
    writer.member("latest", moment.latest?.iso8601)
    writer.evidence(moment.lines, symbols)
  }

  private func write(_ key: StaticString, _ line: SourcePosition?, to writer: inout JSONWriter) {
    if let line { writer.object(key) { $0.members(of: line, symbols) } }
  }
}
