/// Grows the tree of entries of one group for a picture, without judging it.
package struct TreeSurvey {
  package struct Limb {
    package let term: Term
    package let leaders: [ServerID]
    /// The end of the log that the term's entries continue; nil if it is not shown, or if lines disagree about it.
    package let parent: LogEnd?
    package let lowest: LogEntry?
    package let highest: LogIndex?
    package let isContested: Bool
  }

  private let symbols: TraceSymbols
  private var stepper: Stepper
  private var trees = TreeRecorder()

  package init(symbols: TraceSymbols) {
    self.symbols = symbols
    stepper = Stepper(symbols: symbols)
  }

  package mutating func consider(_ event: TraceEvent, dialect: SourceDialect) {
    stepper.add(SourceLine(event: event, dialect: dialect, input: 0), passingTo: &trees)
  }

  /// The terms that had a leader, in order, and the commits whose entries are known.
  package func finish(_ group: GroupID) -> (limbs: [Limb], commits: [(entry: LogPosition, line: Witness)]) {
    var ended = self
    ended.stepper.release(to: &ended.trees)
    let paths = ended.trees.paths(of: group, ended.stepper.changes[group])
    let limbs = paths.branches.filter(\.isLed).map { branch in
      let start = branch.start(carriesLogs: paths.habits.recordsAppends)?.parent
      return Limb(
        term: branch.term, leaders: branch.leaders.map { symbols.canonical($0.server) }.uniqued,
        parent: branch.isContested ? nil : start, lowest: branch.lowest?.entry,
        highest: branch.highestContinuation?.entry.index, isContested: branch.isContested)
    }
    return (
      limbs, paths.commits.compactMap { found in found.entry.position.value.map { ($0, found.commit.line) } }
    )
  }
}
