package import RaftTraceChecker
import TraceFormat

/// Where two traces differ, as steps of the viewer.
package struct ViewerComparison {
  private let report: ComparisonReport
  @Indirect private var context: ComparisonContext
  @Indirect private var words: ComparisonWords

  /// The page lists at most this many differences.
  private static let differenceMaximum = 200

  package init(_ report: ComparisonReport, context: ComparisonContext) {
    self.report = report
    self.context = context
    words = ComparisonWords(context)
  }

  /// The lines that a side's recording should keep windows around.
  package func anchors(_ side: ComparedSide) -> [SourcePosition] {
    differences.compactMap { $0.place[side]?.position }
  }

  /// A range of a server's events that only one trace has, or in which the two traces have different events.
  private struct Difference {
    /// A side's first differing event, or else the nearest equal line.
    struct Place {
      var position: SourcePosition
      var event: TraceEvent?
    }

    var server: ServerComparison
    var title: String
    var text: String
    var place: Sides<Place?>
    var last: Sides<SourcePosition?>
  }

  /// Each server's first difference, beginning with the first of all, and then the later ones.
  private var differences: [Difference] {
    let servers = (report.first + report.divergences.filter { !report.first.contains($0) }).map {
      report.servers[$0]
    }
    let later = servers.lazy.flatMap { server in
      server.stretches.dropFirst().map { difference($0, of: server) }
    }
    let firsts = servers.prefix(Self.differenceMaximum).compactMap(firstDifference)
    return firsts + Array(later.prefix(Self.differenceMaximum - firsts.count))
  }

  private func firstDifference(of server: ServerComparison) -> Difference? {
    guard let divergence = server.divergence else { return nil }
    func place(_ side: ComparedSide) -> Difference.Place? {
      let event = divergence.event[side]
      return (event?.position ?? server.lastEqual?[side]).map { Difference.Place(position: $0, event: event) }
    }
    let shown = ComparedSide.allCases.map {
      "\($0.rawValue): \(words.sentence(divergence.event[$0], $0, of: server))."
    }
    let fields = divergence.fields.map { words.text($0) }.joined(separator: "; ")
    let term = divergence.time.term.value.map { ", in term \($0)" } ?? ""
    return Difference(
      server: server, title: "\(words.name(server)) first differs\(term)",
      text: shown.joined(separator: " ") + (fields.isEmpty ? "" : " They differ in \(fields)."),
      place: Sides(a: place(.a), b: place(.b)), last: server.stretches.first?.last ?? Sides(a: nil, b: nil))
  }

  private func difference(_ stretch: DifferingStretch, of server: ServerComparison) -> Difference {
    func place(_ side: ComparedSide) -> Difference.Place? {
      let event = stretch.first[side]
      return (event?.position ?? stretch.resumesAt?[side]).map {
        Difference.Place(position: $0, event: event)
      }
    }
    let shown = ComparedSide.allCases.compactMap { side in
      stretch.first[side].map { event in
        let more =
          stretch.count[side] > 1 ? ", and \(Numerals.count(stretch.count[side] - 1, "more event"))" : ""
        return "Only in \(side.rawValue): \(words.sentence(event, side, of: server))\(more)."
      }
    }
    return Difference(
      server: server, title: "\(words.name(server)) differs again", text: shown.joined(separator: " "),
      place: Sides(a: place(.a), b: place(.b)), last: stretch.last)
  }

  /// Writes the members of `ComparisonData`.
  func write(_ traces: Sides<ViewerTrace>, to json: inout JSONWriter) {
    var options = TextOptions()
    // The width is so large that no line wraps.
    options.width = 10_000
    let text = ComparisonText(report, context: context, options: options)
    let summary = TextPage(width: options.width, text.writeSummary)
    let headline = text.text.prefix { $0 != "\n" }.split(separator: " – ", maxSplits: 1).last ?? ""
    json.member("verdict", report.verdict.rawValue)
    json.member("headline", String(headline))
    json.member("summary", summary.text(.none))
    json.objects("differences", differences) { json, difference in
      json.member("title", difference.title)
      json.member("text", difference.text)
      json.objects("sides", ComparedSide.allCases) { json, side in
        write(difference, side, in: traces[side].runs, to: &json)
      }
    }
  }

  private func write(
    _ difference: Difference, _ side: ComparedSide, in runs: [ViewerRun], to json: inout JSONWriter
  ) {
    let number = runs.firstIndex { $0.group == difference.server.group[side] }
    var step: Int? = nil
    var own: [Int] = []
    if let number, let place = difference.place[side], let server = difference.server.server[side] {
      let run = runs[number]
      let server = context.sides[side].symbols.canonical(server)
      let steps = run.steps(at: place.position).filter { run.steps[$0].event.server == server }
      step = steps.first { run.steps[$0].event.kind == place.event?.kind } ?? steps.last
      if let step, place.event != nil {
        let last = difference.last[side].flatMap { run.steps(at: $0).last } ?? step
        own = Array((step...max(step, last)).lazy.filter { run.steps[$0].event.server == server }.prefix(500))
      }
    }
    json.member("run", number ?? 0)
    json.member("step", step ?? -1)
    json.member("own", own)
  }
}
