import RaftTraceChecker
import TraceFormat

/// The run as a whole: its end, and what limits the account.
extension ChapterWords {
  /// The final state, as whole sentences.
  package var ending: String {
    let office = chapters.finalLeader.flatMap { leader in
      leader.term.map { "\(sentences.name(leader.server)) leads term \($0)" }
    }
    let opening = [office ?? "no server leads", possession].compactMap(\.self).joined(separator: ", and ")
    let others = exceptions.map { $0.asSentenceStart + "." }
    return (["At the end \(opening)."] + others).joined(separator: " ")
  }

  /// Whether the committed entries outlast the faults; nil if the final state does not show it.
  package var assurance: String? {
    let members = chapters.finalState.filter(\.isMember)
    let holders = members.count { $0.committed >= lastCommitted }
    let isShown = lastCommitted > .zero && 2 * holders > members.count && !chapters.recording.isIncomplete
    let leaderLags = chapters.finalLeader.map { $0.committed < lastCommitted } == true
    let hasRisk = !chapters.turns.isEmpty || chapters.total.elections > 1
    return isShown && hasRisk && !leaderLags ? "No committed entry is lost." : nil
  }

  /// Whole sentences on what the lines do not show.
  package var remarks: [String] {
    let recording = chapters.recording
    return [
      recording.endsWithCleanUp
        ? "Then all servers are stopped or cut off, probably because the test ends." : nil,
      recording.showsOrder
        ? nil
        : "\(recording.followsTimestamps ? "Timestamps" : "Terms and indices") order the steps of different servers, so some may have come earlier or later.",
      recording.isIncomplete ? "Parts of the run are missing from this account." : nil,
    ].compactMap(\.self)
  }

  private var lastCommitted: LogIndex {
    let shown = chapters.finalState.map(\.committed) + (chapters.total.committed?.upperBound).asList
    return shown.max() ?? .zero
  }

  /// Who has all committed entries; nil if no commit is shown.
  private var possession: String? {
    let last = lastCommitted
    guard last > .zero else { return nil }
    let count = Int(exactly: last.rawValue).map(Numerals.grouped) ?? "\(last)"
    let entries = last == LogIndex(1) ? "the committed entry" : "the \(count) committed entries"
    let members = chapters.finalState.filter(\.isMember)
    let holders = members.filter { $0.committed >= last }.map(\.server)
    guard !holders.isEmpty else { return Self.commit(of: LogIndex(1)...last) }
    guard holders.count == members.count, members.count > 1 else {
      return "\(names(holders)) \(holders.count == 1 ? "has" : "have") \(entries)"
    }
    return "\(members.count == chapters.finalState.count ? "all" : "all members") have \(entries)"
  }

  /// One clause for each way in which servers differ from a follower that has caught up.
  private var exceptions: [String] {
    let last = lastCommitted
    let leader = chapters.finalLeader?.server
    var rest = chapters.finalState.filter { $0.term != nil || $0.isDown }
    func clause(_ condition: String, where holds: (ServerStanding) -> Bool) -> String? {
      let servers = rest.filter(holds).map(\.server)
      rest.removeAll(where: holds)
      return servers.isEmpty ? nil : "\(names(servers)) \(servers.count == 1 ? "is" : "are") \(condition)"
    }
    return [
      clause("not in the configuration") { !$0.isMember && $0.server != leader },
      clause("down") { $0.isDown },
      clause("cut off") { $0.isCutOff },
      clause("unaware of the later term") { $0.leads && $0.server != leader },
      clause("campaigning") { $0.role == .candidate },
      clause("behind") { $0.showsEnd && $0.reach < last },
    ].compactMap(\.self)
  }
}
