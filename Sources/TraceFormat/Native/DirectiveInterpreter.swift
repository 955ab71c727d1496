/// Applies the directives of a converted trace, so that it is checked exactly as the original files were.
struct DirectiveInterpreter {
  /// The dialect of the sources that declare none.
  var headerDialect = SourceDialect()
  /// The number of the current source.
  var section = 0
  /// The items that have not been handed on yet.
  var items: [TraceItem] = []
  /// The line and the time of the event before the next directive; nil if the reader does not follow them.
  var latestEvent: SourcePosition?

  private let symbols: TraceSymbols
  private var dialects: [Int: SourceDialect] = [:]

  init(symbols: TraceSymbols) { self.symbols = symbols }

  /// The dialect of the current source.
  var dialect: SourceDialect { dialects[section] ?? headerDialect }

  mutating func takeItems() -> [TraceItem] {
    defer { items = [] }
    return items
  }

  /// Applies a directive, which must be alone in its batch because it does not hold for earlier events.
  mutating func apply(_ directive: NativeDirective, line: Int, of file: String, tally: inout ReadingTally) {
    let strings = directive.strings
    var server: ServerID { symbols.server(strings[.server] ?? "") }
    var other: ServerID { symbols.server(strings[.other] ?? "") }
    func group(_ key: DirectiveKey) -> GroupID {
      strings[key].map { symbols.group($0) } ?? TraceSymbols.defaultGroup
    }
    var own: SourcePosition { SourcePosition(file: symbols.file(file), line: UInt32(clamping: line)) }
    items += directive.item(at: own, after: latestEvent, symbols).asList
    switch directive.kind {
    case .source: dialects[directive.source] = directive.dialect
    case .gap:
      section = directive.source
      dialects[directive.source, default: headerDialect].noteGap(at: strings[.at])
      if strings[.at] == nil { tally.gaps += 1 }
      tally.badLines += 1
      return
    case .assumedStart:
      if tally.assumedStarts.count < ReadingTally.assumedStartMaximum { tally.assumedStarts.append(line) }
    case .unread, .unreadSteps, .unrecorded, .skippedLeader, .ignoredDecrease, .mixedRuns: break
    case .declaration, .voters, .voterCount, .configuration, .serverLogs: break
    case .unreadElection: tally.unreadElectionLines.add(.lostInConversion, line: line)
    case .sameServer: symbols.unite(server, other)
    case .alias: symbols.addOtherName(strings[.name] ?? "", of: server)
    case .ambiguous: symbols.doubt(server, other)
    case .displayName: symbols.setDisplayName(strings[.name].map { symbols.name($0) }, of: server)
    case .cluster: symbols.note(server, inCluster: group(.name), of: group(.group))
    case .link, .network, .testFailed, .testPassed: break
    case .runnerFailed, .runnerPassed: directive.add(to: &tally.storedResults, symbols)
    case .reversed: symbols.noteTurned(symbols.file(strings[.file] ?? ""))
    case .tied: symbols.doubtOrder(of: .ties, in: symbols.file(strings[.file] ?? ""))
    case .unordered: symbols.doubtOrder(of: .all, in: symbols.file(strings[.file] ?? ""))
    }
    tally.linesWithoutEvents += 1
  }
}

extension SourceDialect {
  /// Withdraws what a recorder has declared, because some steps have no line.
  mutating func noteLostLines() {
    isComplete = false
    isOrdered = false
    coverage = .partial
  }

  /// A recorder's declaration holds between its gaps, but a conversion may have lost its state at an unreadable line.
  mutating func noteGap(at unreadableLine: String?) {
    leavesCompletenessOpen = false
    if unreadableLine != nil { isComplete = false }
  }
}
