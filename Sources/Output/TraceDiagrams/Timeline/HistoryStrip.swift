import RaftTraceChecker
import TraceFormat

/// The whole time of the logs below a timeline that draws only their end, with a tick for each earlier fault.
struct HistoryStrip {
  static let height = 52.0

  private let range: ClosedRange<Int64>
  private let faults: [(name: String?, word: String, isGuess: Bool, from: Int64, to: Int64)]

  init(_ scene: TimelineScene) {
    range = scene.range
    faults = scene.rows.flatMap { row in
      row.bars.filter { $0.style.isTrouble || $0.style.isProblem }.map { bar in
        let symbols = row.pins.filter { (bar.from...bar.to).contains($0.at) }.map(\.symbol)
        let word = symbols == [.stop, .restart] ? "restarted" : bar.style.state?.word ?? bar.reason ?? ""
        return (
          row.server == nil ? nil : row.name, word, bar.style.isGuess && !bar.style.isProblem, bar.from,
          bar.to
        )
      }
    }.sorted { $0.from < $1.from }
  }

  func draw(top: Double, below axis: TimelineAxis, _ clock: ClockWords, into canvas: inout Canvas) {
    func x(_ time: Int64) -> Double {
      let share = Double(time &- range.lowerBound) / max(Double(range.upperBound &- range.lowerBound), 1)
      return axis.left + (axis.right - axis.left) * share
    }
    let (y, shown) = (top + 16, min(x(axis.range.lowerBound), axis.right - 5))
    canvas.label("all logs", x: TimelineSVG.margin, y: y + 5, .remark)
    canvas.rectangle(x: axis.left, y: y, width: axis.right - axis.left, height: 10, fill: Palette.paleGrey)
    canvas.rectangle(x: shown, y: y - 2, width: axis.right - shown, height: 14, fill: Palette.blue)
    let first = clock.moment(WallTime(nanoseconds: range.lowerBound)).dropLast(":00.000".count)
    let length = DurationWords.whole(range.upperBound &- range.lowerBound)
    canvas.label("\(length), from \(first)", x: axis.left, y: y - 9, .remark)
    canvas.label("drawn above", x: axis.right, y: y - 10, .remark.coloured(Palette.blue), anchor: .end)

    var rest = faults.filter { $0.from < axis.range.lowerBound }[...]
    var free = 0.0
    while let first = rest.first {
      let near = rest.prefix { x($0.from) - x(first.from) < 4 }
      rest = rest.dropFirst(near.count)
      let (left, right) = (x(first.from), min(near.map { x($0.to) }.max() ?? 0, shown))
      canvas.rectangle(x: left, y: y, width: max(right - left, 2), height: 10, fill: Palette.darkGrey)
      let word = near.max { $0.to &- $0.from < $1.to &- $1.from }?.word ?? ""
      let names = near.filter { $0.word == word }.compactMap(\.name).uniqued.sorted(by: NaturalOrder.isBefore)
      let subject = names.count > 2 ? "\(names.count) servers" : names.joined(separator: ", ")
      let isGuess = near.contains { $0.word == word && $0.isGuess }
      let text = (subject.isEmpty ? "" : subject + ": ") + (isGuess ? "probably " : "") + word
      let width = TextStyle.remark.width(of: text)
      let start = min(left, axis.right - width)
      guard start >= free else { continue }
      canvas.label(text, x: start, y: y + 20, .remark)
      free = start + width + 8
    }
  }
}
