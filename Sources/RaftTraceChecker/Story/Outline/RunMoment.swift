import SafetyRules

/// A point in a run, as the lines that each server has written until then.
package struct RunMoment: Sendable {
  /// The latest line of all, if the servers take turns in one file.
  package internal(set) var sharedLine: SourcePosition?
  /// The line of the latest step of each server that has taken one.
  package internal(set) var ownLines: [ServerID: SourcePosition] = [:]
  /// The last entry that the check has found in each server's log at that line, and whether a snapshot has just brought it.
  package internal(set) var logEnds: [ServerID: (entry: LogPosition, isInstalled: Bool)] = [:]
  package internal(set) var network = TestNetwork()

  /// The lines after which a server's state belongs to the moment.
  package var lines: [SourcePosition] { sharedLine.map { [$0] } ?? ownLines.values.sorted() }

  package func line(of server: ServerID) -> SourcePosition? { sharedLine ?? ownLines[server] }
}

extension RunSteps {
  /// The moments after some steps, whose places must not fall.
  func moments(at orders: [Int], _ notes: TestNotes) -> [RunMoment] {
    var moment = RunMoment()
    var taken = 0
    return orders.map { order in
      while taken <= order, taken < all.count {
        take(all[taken], into: &moment, notes)
        taken += 1
      }
      return moment
    }
  }

  private func take(_ step: Step, into moment: inout RunMoment, _ notes: TestNotes) {
    let line = line(of: step)
    if recording.showsOrder { moment.sharedLine = line }
    if case .link(_, let changes, _) = step.kind {
      notes.apply(changes: changes, to: &moment.network.cutLinks)
    } else {
      moment.ownLines[step.server] = line
      moment.logEnds[step.server] = state(of: step).map { ($0.log.lastKnown, $0.deed == .installs) }
    }
  }
}
