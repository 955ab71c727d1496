package import RaftTraceChecker
import TraceFormat

/// A document of timelines, with the report's findings above and below them.
package struct TimelinePage {
  /// Further marked lines are only counted.
  private static let markMaximum = 20
  private static let margin = TimelineSVG.margin
  private static let textWidth = TimelineSVG.pageWidth - 2 * TimelineSVG.margin
  private static let overlapRemark =
    "Leaders of different terms may overlap because the servers' clocks differ, "
    + "or because the old leader had not yet logged the new term."

  private let groups: [TimelineSVG]
  private let marks: StoryMarks?
  private let clock: ClockWords

  init(groups: [TimelineSVG], marks: StoryMarks?, clock: ClockWords) {
    let common = TimelineAxis.covering(groups.map(\.axis))
    self.groups = groups.map { group in
      var group = group
      group.axis = common ?? group.axis
      return group
    }
    self.marks = marks
    self.clock = clock
  }

  /// The timelines of a check with statistics; nil if the filter's group and servers have no roles to show.
  package init?(_ result: CheckResult, filter: EventFilter) {
    let marks = StoryMarks(result, includesWarnings: true)
    let all = result.diagnosis.statistics?.groups ?? []
    let groups = all.filter { filter.group == nil || $0.group == filter.group }.map { group in
      TimelineSVG(
        group, symbols: result.symbols, isOnlyGroup: all.count == 1, servers: filter.servers,
        marks: group.group == marks.group ? Array(marks.numbered.prefix(Self.markMaximum)) : [])
    }
    self.init(groups: groups.filter { !$0.lanes.isEmpty }, marks: marks, clock: ClockWords(result.symbols))
    if self.groups.isEmpty { return nil }
  }

  /// The number of servers, or of groups if there are several, in words.
  package var summary: String {
    guard groups.count == 1 else { return "showing the roles in " + Numerals.count(groups.count, "group") }
    return "showing the roles of " + Numerals.count(groups[0].lanes.count, "server")
  }

  /// The page as an SVG document.
  package func svg() -> String {
    var svg = SVGText()
    var y = 12.0
    if let marks {
      let heading = TextBlock(heading: marks, width: Self.textWidth)
      heading.draw(x: Self.margin, top: 16, into: &svg)
      y += heading.height + 18
    }
    for group in groups {
      group.draw(at: y, into: &svg)
      y += group.height
    }
    let legend = legend
    legend.draw(x: Self.margin, top: y, into: &svg)
    y += legend.height
    if groups.contains(where: \.hasOverlappingLeaders) {
      svg.label(Self.overlapRemark, x: Self.margin, y: y + 10, .remark)
      y += 20
    }
    y = drawFindings(at: y + 10, into: &svg)
    return svg.document(
      width: TimelineSVG.pageWidth, height: y + 8, title: marks?.title ?? "Roles and terms",
      description: (["The role and term of each server over time."] + (marks?.explanation ?? [])).joined(
        separator: " "))
  }

  /// Lists the marked lines, and returns the y coordinate below them.
  private func drawFindings(at top: Double, into svg: inout SVGText) -> Double {
    let numbered = marks?.numbered ?? []
    var y = top
    for mark in numbered.prefix(Self.markMaximum) {
      let time = mark.position.time.map { clock.time($0) + " " } ?? ""
      var block = TextBlock(width: Self.textWidth - 28)
      block.add("\(time)\(mark.sentence) (\(mark.word), \(mark.location))", TextStyle(), maximum: 3)
      DiagramSymbol.mark(mark.number, mark.part).draw(x: Self.margin + 10, y: y + 8, into: &svg)
      block.draw(x: Self.margin + 28, top: y, into: &svg)
      y += block.height + 8
    }
    guard numbered.count > Self.markMaximum else { return y }
    let rest = Numerals.count(numbered.count - Self.markMaximum, "more line")
    svg.label("and \(rest) (raft-trace check --details)", x: Self.margin + 28, y: y + 8, .remark)
    return y + 20
  }

  /// Explains only what the timelines contain.
  private var legend: Legend {
    var legend = Legend(width: Self.textWidth)
    let lanes = groups.flatMap { group in group.lanes.map { group.timeline.lanes[$0] } }
    let states = Set(lanes.flatMap { $0.spans.map(\.state) })
    for state in states.sorted(by: { $0.rank > $1.rank }) {
      legend.add(state.word) { left, right, y, svg in state.draw(from: left, to: right, y: y, into: &svg) }
    }
    if groups.contains(where: { !$0.timeline.gaps.isEmpty }) {
      legend.add("no known leader") { left, right, y, svg in
        svg.rectangle(x: left, y: y - 9, width: right - left, height: 18, fill: Palette.paleVermilion)
      }
    }
    if lanes.contains(where: { !$0.restarts.isEmpty }) { legend.add("restart", symbol: .restart) }
    if lanes.contains(where: { !$0.panics.isEmpty }) { legend.add("panic", symbol: .crash) }
    return legend
  }
}
