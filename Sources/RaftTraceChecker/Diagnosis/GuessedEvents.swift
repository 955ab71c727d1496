import TraceFormat

/// Looks for contradictions among events that were guessed from a log's wording.
///
/// The guess may have misread a line, so a contradiction is a warning and no property sees these events.
struct GuessedEvents {
  private struct Key: MixedKey {
    var group: GroupID
    var server: ServerID?
    var number: UInt64

    var mixed: UInt64 {
      (number.mixed ^ UInt64(group.rawValue) << 32 ^ UInt64(server?.rawValue ?? .max)).mixed
    }
  }

  /// The first line about a term or an index, until another one contradicts it.
  private typealias Table = BoundedTable<Key, Witness?>

  private static let findingMaximum = 100

  private var leaders = Table(capacity: 16_384)
  private var votes = Table(capacity: 16_384)
  private var commands = Table(capacity: 65_536)
  /// In the order of their discovery, one for each name and group.
  private(set) var warnings: [ClusterWarning] = []

  mutating func consider(_ event: TraceEvent) {
    switch event.kind {
    case .roleChanged(.leader):
      guard let term = event.observation.currentTerm.value else { return }
      let key = Key(group: event.group, number: term.rawValue)
      let clash = Self.clash(event, .becameLeader(term), key, &leaders) { $0.server != event.server }
      warn(.suspectedTwoLeaders, .possibleRivals, clash, event.group, term: term)
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote:
      guard let term = vote.term.value else { return }
      let (key, statement) = (
        Key(group: event.group, server: event.server, number: term.rawValue),
        Statement.voted(candidate: vote.candidate, term)
      )
      let clash = Self.clash(event, statement, key, &votes) { $0.statement != statement }
      warn(.suspectedSecondVote, .troubled, clash, event.group, term: term)
    case .applied(let entry) where entry.payload.isKnown:
      let key = Key(group: event.group, number: entry.index.rawValue)
      let clash = Self.clash(event, .applied(entry), key, &commands) { $0.statement != .applied(entry) }
      warn(.suspectedDivergence, .troubled, clash, event.group, term: nil)
    default: break
    }
  }

  /// The first line with this key and the event's line, if they differ; each key is reported once.
  private static func clash(
    _ event: TraceEvent, _ statement: Statement, _ key: Key, _ table: inout Table,
    differs: (Witness) -> Bool
  ) -> [Witness] {
    let witness = Witness(position: event.position, server: event.server, statement: statement)
    return table.update(key, initial: witness) { first in
      guard let earlier = first, differs(earlier) else { return [] }
      first = nil
      return [earlier, witness]
    }
  }

  private mutating func warn(
    _ name: WarningName, _ kind: FindingKind, _ clash: [Witness], _ group: GroupID, term: Term?
  ) {
    guard !clash.isEmpty else { return }
    let finding = Finding(kind) {
      ($0.term, $0.contradiction, $0.evidence) = (term, clash, clash.map(\.position))
      if kind == .possibleRivals { $0.others = clash.map(\.server) }
      if name == .suspectedSecondVote { ($0.server, $0.trouble) = (clash[0].server, .secondVote) }
    }
    if let i = warnings.firstIndex(where: { $0.name == name && $0.group == group }) {
      if warnings[i].findings.count < Self.findingMaximum { warnings[i].findings.append(finding) }
    } else if warnings.count < Self.findingMaximum {
      warnings.append(ClusterWarning(name, group: group, findings: [finding]))
    }
  }
}

extension CheckReport {
  /// Marks the report as a guess, in which no property holds; only other sources can have violated one.
  mutating func markAsGuess(warnings: [ClusterWarning]) {
    (isGuess, guessedWarnings) = (true, warnings)
    for i in properties.indices where properties[i].status != .violated {
      properties[i] = PropertyResult(
        name: properties[i].name, status: .notObservable, facts: 0, violationCount: 0,
        missing: ["anything for certain"])
      properties[i].gaveUp = Self.guessReason
    }
    if verdict == .conforms { verdict = .inconclusive }
  }

  /// Why a guess decides nothing, as a clause.
  package static let guessReason = "a guess from the log's wording"
}

extension ClusterWarning {
  /// One warning for each test that failed, if the input is the output of a lab's tester or was guessed.
  static func failedTests(in files: [TraceInput.File], _ symbols: TraceSymbols) -> [ClusterWarning] {
    files.filter { $0.tally.tests.isOfLab || $0.format.name == LogGuess.format.name }.flatMap { file in
      file.tally.tests.failures.map { failure in
        let finding = Finding(.troubled) {
          $0.failedTest = FailedTest(name: failure.test, message: failure.message)
          $0.evidence = [SourcePosition(file: symbols.file(file.name), line: UInt32(clamping: failure.line))]
        }
        let group = symbols.groups.first { symbols[$0] == failure.group }
        return ClusterWarning(.testFailed, group: group ?? TraceSymbols.defaultGroup, findings: [finding])
      }
    }
  }
}
