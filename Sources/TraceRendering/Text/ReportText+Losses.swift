import RaftTraceChecker
import TraceFormat

extension ReportText {
  /// Writes the first election in which acknowledged writes seem to have been lost.
  func writePossibleLosses(to page: inout TextPage) {
    guard let loss = report.possibleLosses.first else { return }
    page.flow([TextSpan("Warning", .undecided), TextSpan("– acknowledged writes may have been lost")])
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
      [($0.at, "\(Numerals.count($0.count, "write")) acknowledged before term \(loss.term)")]
    }
    return (writes ?? []) + [
      (
        loss.held.at,
        "\(name(loss.holder)) had entries up to index \(loss.held.index) (term \(loss.elected.end.term))"
      ),
      (
        loss.elected.at.position,
        "\(name(loss.leader)) was elected in term \(loss.term) with entries only up to index \(loss.elected.end.index)"
      ),
    ]
  }

  /// What would have to be known.
  static let consequenceOfLoss =
    "This violates LeaderCompleteness, unless the clients' clock lags the servers' clocks or an entry holds several writes."
}
