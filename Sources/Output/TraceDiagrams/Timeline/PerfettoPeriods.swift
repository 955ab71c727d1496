package import RaftTraceChecker
package import TraceFormat
import TraceScenes
import TraceWording

extension PerfettoPeriod {
  /// What the timelines of a trace show: each server's conditions, the outages and the incidents.
  package static func all(in result: CheckResult) -> [PerfettoPeriod] {
    let words = StatisticsSentences(forDiagrams: result)
    return result.diagnosedClusters.flatMap { cluster -> [PerfettoPeriod] in
      guard case let clock = TimelineClock(cluster, marked: []), clock.scale == .time else { return [] }
      let conditions = ServerPeriods.all(in: cluster, clock).flatMap { server in
        // Perfetto draws a server's events by its own clock.
        let shift = clock.shift(of: server.id)
        let track = Track.server(server.id, name: words.name(server.id))
        return server.all.map { period in
          PerfettoPeriod(
            group: cluster.group, track: track, name: period.state == .unknown ? nil : period.condition.word,
            begin: period.from &- shift, end: period.to &- shift,
            details: period.state.isFault ? period.descriptions[0] : nil,
            term: period.term.map { (value: $0, isExact: period.state == .leader) }, line: period.line)
        }
      }
      let outages = Lane(outagesOf: cluster, clock, words).bars.map { bar in
        PerfettoPeriod(
          group: cluster.group, track: .outages, name: bar.style?.word, begin: bar.from, end: bar.to,
          details: bar.title, term: nil, line: bar.line)
      }
      let incidents = cluster.incidents.map { incident in
        let period = clock.period(of: incident, in: cluster.history)
        return PerfettoPeriod(
          group: cluster.group, track: .incidents, name: incident.headline(words), begin: period.lowerBound,
          end: period.upperBound, details: "\(incident.label): \(incident.sentence(words))", term: nil,
          line: incident.start)
      }
      return conditions + outages + incidents
    }
  }
}
