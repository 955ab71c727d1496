import RaftTraceChecker
package import TraceFormat
import TraceWording

/// Checks the logs of a drafted mapping and reports the violations that `check` would find.
///
///     let draft = try MappingDraft(fileCount: 1, judge: { DraftCheck($0) }) { _ in LineReader(source) }
package struct DraftCheck: DraftJudge {
  private let symbols: TraceSymbols
  private var events: ComparedEvents
  private var checker: TraceChecker

  package init(_ symbols: TraceSymbols) {
    self.symbols = symbols
    events = ComparedEvents(symbols: symbols)
    checker = TraceChecker(symbols: symbols)
  }

  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect, file: Int) {
    events.add(event, dialect: dialect, file: file) {
      checker.consider($0, dialect: $1.dialect, input: $1.file)
    }
  }

  package mutating func finish() -> [DraftObjection] {
    events.finish { checker.consider($0, dialect: $1.dialect, input: $1.file) }
    let report = checker.finish()
    let sentences = Sentences(symbols: symbols)
    return (report.violations + report.ownRefutations).map { finding in
      DraftObjection(
        rule: finding.checkName, sentence: sentences.sentence(finding),
        lines: finding.witnesses.map(\.position),
        isOfTwoLines: !finding.isRefutation && finding.values.isOfTwoLines)
    }
  }
}

extension Values {
  /// Whether two lines of one kind are enough to show it.
  fileprivate var isOfTwoLines: Bool {
    switch self {
    case .twoLeaders, .votesTwice, .differentEntriesCommitted: true
    default: false
    }
  }
}
