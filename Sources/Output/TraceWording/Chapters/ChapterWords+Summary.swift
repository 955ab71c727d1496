import RaftTraceChecker
import TraceFormat

/// The run as a whole: its faults, its end, and what limits the account.
extension ChapterWords {
  /// More episodes than this are counted in a title.
  private static let episodeMaximum = 3

  /// The faults and the loss, without a full stop; it may begin with a server's name.
  package var title: String {
    guard !chapters.turns.isEmpty else { return titleWithoutFault }
    let episodes = episodes
    let isBrief = chapters.hasAllTurns && episodes.count <= Self.episodeMaximum
    return (isBrief ? episodes.joined(separator: ", then ") : countedTitle).asSentenceStart
  }

  /// The final state, as whole sentences.
  package var ending: String {
    let office = chapters.finalLeader.flatMap { leader in
      leader.term.map { "\(sentences.name(leader.server)) leads term \($0)" }
    }
    let opening = [office ?? "no server leads", possession].compactMap(\.self).joined(separator: ", and ")
    let others = exceptions.map { $0.asSentenceStart + "." }
    return (["At the end \(opening)."] + others).joined(separator: " ")
  }

  /// Whole sentences on what the lines do not show.
  package var remarks: [String] {
    let recording = chapters.recording
    return [
      recording.endsWithCleanUp
        ? "Then all servers are stopped or cut off, probably because the test ends." : nil,
      recording.showsOrder
        ? nil
        : "Terms and indices order the steps of different servers, so some may have come earlier or later.",
      recording.isIncomplete ? "Parts of the run are missing from this account." : nil,
    ].compactMap(\.self)
  }

  private var titleWithoutFault: String {
    let total = chapters.total
    let commits = total.committed.map { " and commits \(Self.entries($0))" } ?? ""
    guard total.elections > 1, let terms = total.terms else {
      let term = total.terms.map { " in \(Self.terms($0))" } ?? ""
      return "\(names(total.leaders)) is elected\(term)\(commits)".asSentenceStart
    }
    return "\(Numerals.count(total.elections, "election")) are won in \(Self.terms(terms)), "
      + "with no recorded fault"
  }

  /// One clause for each fault, with the loss that follows from it.
  private var episodes: [String] {
    var episodes: [(servers: [ServerID], text: String, hasLoss: Bool)] = []
    for turn in chapters.turns {
      let earlier = episodes.lastIndex { $0.servers.contains(where: turn.servers.contains) }
      let subject = names(turn.servers)
      if let loss = loss(in: turn) {
        if let earlier, episodes[earlier].servers == turn.servers, !episodes[earlier].hasLoss {
          episodes[earlier].text += " and \(loss)"
          episodes[earlier].hasLoss = true
        } else {
          let occasion = turn.isReturn ? "in a restart" : "after a change of leader"
          episodes.append((turn.servers, "\(subject) \(loss) \(occasion)", true))
        }
      } else if !turn.isReturn || earlier == nil {
        let isOwnFault = turn.fault != nil || turn.isReturn
        episodes.append((isOwnFault ? turn.servers : [], "\(subject) \(deed(turn))", false))
      }
    }
    return episodes.map(\.text)
  }

  private var countedTitle: String {
    let total = chapters.total
    let hasOnlyRestarts = total.crashes + total.stops == 0 && total.restarts > 0
    let restarts = hasOnlyRestarts ? [Numerals.count(total.restarts, "restart")] : []
    let counts = Self.faults(in: total) + restarts + [Numerals.count(total.elections, "election")]
    let largest = chapters.largestLoss.flatMap { fact in
      loss(in: fact).map { "; \(total.losses > 1 ? "at worst, " : "")\(names(fact.servers)) \($0)" }
    }
    return Numerals.list(counts, "and") + (largest ?? "")
  }

  private func loss(in fact: ChapterFact) -> String? {
    let kind = fact.isReturn ? "" : "uncommitted "
    return fact.loss.map {
      "loses \($0.mayBeMore ? "at least " : "")\(Numerals.count($0.count, kind + "entry", kind + "entries"))"
    }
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
