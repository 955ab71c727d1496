import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Writes the first election in which acknowledged writes seem to have been lost.
  func writePossibleLosses(to page: inout TextPage) {
    guard let loss = report.possibleLosses.first else { return }
    page.flow([TextSpan("To look at", .undecided), TextSpan("– acknowledged writes seem to be lost")])
    let lines = sentences.lines(of: loss)
    let column = sentenceColumn(lines.map(\.position))
    for line in lines { writeLine(line.position, [TextSpan(line.says)], column, to: &page) }
    page.flow([TextSpan(Sentences.consequenceOfLoss)], indent: 2, hanging: 4)
    page.blank()
  }
}

extension Sentences {
  /// What each line shows of writes that seem to be lost.
  func lines(of loss: AbandonedEntries) -> [(position: SourcePosition, says: String)] {
    let writes = loss.acknowledged.map {
      [($0.at, "\(Numerals.count($0.count, "write")) had been acknowledged before term \(loss.term)")]
    }
    return (writes ?? []) + [
      (
        loss.held.at,
        "\(name(loss.holder)) held entries up to \(loss.held.index), of term \(loss.elected.end.term)"
      ),
      (
        loss.elected.at.position,
        "\(name(loss.leader)) won term \(loss.term) with entries up to \(loss.elected.end.index) only"
      ),
    ]
  }

  /// What would have to be known.
  static let consequenceOfLoss =
    "That violates LeaderCompleteness, unless the clients' clock is behind or an entry holds several writes."
}
