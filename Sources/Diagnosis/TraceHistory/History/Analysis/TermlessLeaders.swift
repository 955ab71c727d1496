import TraceCore

/// Orders the leaderships of a program that logs no terms, by their timestamps.
enum TermlessLeaders {
  /// Lines about the same leader within this time report one election, in nanoseconds.
  private static let electionMaximum: Int64 = 1_000_000_000

  /// Empty if a line shows a term, or if a leader's line has no timestamp.
  ///
  /// It is also empty for an excerpt of one server's log, whose leaders may have had any predecessors and successors.
  static func all(_ servers: [ServerRecord], _ clocks: HostClocks) -> [LeaderTerm] {
    guard servers.allSatisfy({ $0.segments.allSatisfy { $0.term == nil } }) else { return [] }
    let showsStart = servers.contains { $0.logsProcessesApart || $0.milestones.contains(where: \.isStart) }
    guard servers.count > 1 || showsStart else { return [] }
    let logged = Set(servers.filter { $0.segments.contains(where: \.leads) }.map(\.server))
    let all = servers.flatMap { own(of: $0) + followed(by: $0, besides: logged) }
    guard all.allSatisfy(\.begin.time.isKnown) else { return [] }
    var ordered: [LeaderTerm] = []
    for var led in all.sorted(by: {
      clocks.time(of: $0.begin, by: $0.witness) < clocks.time(of: $1.begin, by: $1.witness)
    }) {
      if let last = ordered.last, last.leader == led.leader {
        // Several followers name one leader, and a leader may announce itself twice.
        if led.witness != led.leader { continue }
        if last.begin.duration(to: led.begin).value ?? 0 < electionMaximum, last.end == led.end { continue }
      }
      (led.hasTerm, led.turn) = (false, ordered.count)
      ordered.append(led)
    }
    return ordered
  }

  /// A leader may be replaced without a line, so each of its announcements begins a leadership.
  private static func own(of record: ServerRecord) -> [LeaderTerm] {
    record.segments.indices.filter { record.segments[$0].leads }.flatMap { i -> [LeaderTerm] in
      let (segment, next) = (record.segments[i], i + 1 < record.segments.count ? record.segments[i + 1] : nil)
      let announcements = record.milestones(of: segment, next: next).filter {
        if case .role(.leader) = $0.kind { true } else { false }
      }
      let begins = ([segment.begin] + announcements.map(\.stamp)).uniqued
      return begins.map { begin in
        var led = LeaderTerm(record, segment, next: next)
        (led.begin, led.lastLed) = (begin, begin)
        if begin != begins.last, begin.duration(to: begins[begins.count - 1]).value ?? 0 >= electionMaximum {
          led = LeaderTerm(
            leader: record.server, term: .zero, begin: begin, witness: record.server, last: begin,
            lastLed: begin)
        }
        return led
      }
    }
  }

  private static func followed(by record: ServerRecord, besides logged: Set<ServerID>) -> [LeaderTerm] {
    record.segments.compactMap { segment in
      guard let leader = segment.leader, !logged.contains(leader) else { return nil }
      return LeaderTerm(leader: leader, term: .zero, begin: segment.begin, witness: record.server)
    }
  }
}
