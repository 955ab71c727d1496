import RaftTraceChecker
import TraceFormat

/// Writes the timelines of a run as `TimelineData` of Sources/Support/ViewerAssets/Page/data.js.
struct TimelineJSON {
  /// With more bars than this, the page draws the roles from the events that it holds.
  private static let barMaximum = 30_000

  @Indirect private(set) var run: ViewerRun

  func write(to json: inout JSONWriter, texts: inout NumberedValues<String>) {
    let rows = run.scenes.flatMap(\.all)
    guard let first = run.scenes.map(\.range.lowerBound).min(),
      let last = run.scenes.map(\.range.upperBound).max(),
      rows.reduce(0, { $0 + $1.bars.count }) <= Self.barMaximum
    else { return json.null() }
    json.object { json in
      json.member("from", Int(run.clock.time(first)))
      json.member("to", Int(run.clock.time(last)))
      json.rows(
        "legend",
        rows.flatMap { $0.bars + $0.incidents }.compactMap(\.style).uniqued.sorted { $0.rank > $1.rank }
      ) {
        json, style in
        json.value(style.name)
        json.value(style.isGuess ? 1 : 0)
        json.value(style.word)
      }
      json.objects("rows", rows) { json, row in write(row, to: &json, texts: &texts) }
      json.rows(
        "phases",
        run.phases.filter { $0.during.end.nanoseconds > first && $0.during.begin.nanoseconds < last }
      ) {
        json, bar in
        for time in [max(bar.during.begin.nanoseconds, first), min(bar.during.end.nanoseconds, last)] {
          json.value(run.clock.time(time))
        }
        json.value(bar.tone.rawValue)
        for label in bar.labels { json.value(texts.number(label.replacing("\n", with: ", "))) }
      }
    }
  }

  private func write(_ row: Lane, to json: inout JSONWriter, texts: inout NumberedValues<String>) {
    func step(_ line: SourcePosition?) -> Int { line.flatMap { run.steps(at: $0).last } ?? -1 }
    json.member("name", row.name)
    json.rows("bars", row.bars + row.incidents) { json, bar in
      for time in [bar.from, bar.to] { json.value(run.clock.time(time)) }
      json.value(bar.style?.name ?? bar.tone.rawValue)
      json.value(bar.isGuess ? 1 : 0)
      json.value(step(bar.line))
      for text in [bar.title ?? ""] + bar.labels { json.value(texts.number(text)) }
    }
    json.rows("pins", row.pins) { json, pin in
      json.value(run.clock.time(pin.at))
      json.value(pin.symbol == .crash ? "crash" : pin.symbol == .membership ? "membership" : "process")
      json.value(step(pin.line))
      json.value(texts.number(pin.labels.first.map { "\(row.name) \($0)" } ?? pin.title))
    }
    json.rows("rates", row.rates) { json, rate in
      for time in [rate.from, rate.to] { json.value(run.clock.time(time)) }
      for count in [rate.errors, rate.slowOperations] { json.value(count) }
    }
  }
}
