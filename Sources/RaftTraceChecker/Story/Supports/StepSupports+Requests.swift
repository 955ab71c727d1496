import SafetyRules

extension StepSupports {
  /// Nil for a group in which the check has found nothing.
  package init?(of group: GroupID, in report: CheckReport, _ symbols: TraceSymbols) {
    guard let record = report.records[group] else { return nil }
    self.init(record, symbols)
  }

  /// The requests that a server's line implies.
  package func requests(reaching line: Line) -> [ImpliedRequest] {
    places(of: line).flatMap { place -> [ImpliedRequest] in
      let after = record[place]
      // A server's first state may be the result of any earlier steps.
      guard place.previous != nil || after.deed != .shows, !after.followsDropped else { return [] }
      let before = state(before: place)
      let vote = ImpliedRequest(forVoteOf: line.server, from: before, to: after)
      let holder = leader(followedAt: place).flatMap { office in
        judge.leader(of: office).holds(after.log.lastKnown) == false ? nil : office
      }
      let delivery = holder.flatMap {
        ImpliedRequest(fromLeader: $0, to: line.server, from: before, to: after)
      }
      return vote.asList + delivery.asList
    }
  }
}
