package import TraceFormat

/// Reads the text of the guessed lines that a report cites, so that its reader can judge the guess.
package struct GuessedLines {
  /// The number of leaders whose lines a report without a finding shows.
  package static let leaderMaximum = 3

  private let symbols: TraceSymbols
  private let paths: [String]

  package init(of files: [TraceInput.File], _ symbols: TraceSymbols) {
    self.symbols = symbols
    paths = Self.paths(among: files)
  }

  /// The logs whose meaning is guessed.
  package static func paths(among files: [TraceInput.File]) -> [String] {
    files.filter { $0.format.name == LogGuess.format.name }.map(\.name)
  }

  /// The text of these lines without secrets, by `file:line` as a report shows it; a file that cannot be read again gives none.
  package func quotations(of positions: [SourcePosition]) -> [String: String] {
    var quotations: [String: String] = [:]
    for path in paths where !InputPath.isPipe(path) {
      let own = positions.map(symbols.located).filter { symbols.path(of: $0.file) == path }
      guard !own.isEmpty, let source = try? ByteSource(path: path) else { continue }
      quote(own, from: LineReader(source), into: &quotations)
    }
    // A later line may have revealed a name.
    return quotations.mapValues(Redaction.renewed)
  }

  private func quote(
    _ places: [SourcePosition], from reader: LineReader, into quotations: inout [String: String]
  ) {
    reader.skipHole()
    if let unwrapping = symbols.entryLocator(ofFile: reader.name) as? Unwrapping, !unwrapping.isTable {
      reader.unwrap(like: unwrapping)
    }
    var wanted = Dictionary(grouping: places) { [$0.line, $0.state] }
    let numbers = Set(places.map(\.line))
    let isInFileOrder = !reader.isUnwrapped
    var ahead = numbers.sorted(by: >).map(Int.init)
    var next = ahead.popLast()
    var lines = QuotedLines()
    while !wanted.isEmpty, let line = try? reader.nextReadable() {
      while let passed = next, passed < line.number { next = ahead.popLast() }
      if isInFileOrder, !lines.awaitsHeader, let next, next - line.number > QuotedLines.reach {
        lines.skipFar()
        continue
      }
      let (number, entry) = reader.unwrapping.place(of: UInt32(clamping: line.number))
      reader.withBytes(of: line) { bytes in
        guard numbers.contains(number), let place = wanted.removeValue(forKey: [number, entry])?.first else {
          return lines.skip(bytes)
        }
        quotations[symbols.describe(place)] = String(
          decoding: lines.quotation(of: bytes), as: UTF8.self)
      }
    }
  }
}

extension CheckResult {
  /// Reads the guessed lines that the findings cite; call it once the symbols show the names to be printed.
  package mutating func quoteGuessedLines() {
    guard report.guess != nil else { return }
    let refutations = report.conformance?.refutations ?? []
    let witnesses = report.violations.flatMap(\.witnesses) + refutations.flatMap { $0.witnesses }
    let leaders = diagnosis.statistics?.groups.flatMap(\.history.leaderships) ?? []
    let story =
      diagnosis.story?.told.steps.map(\.position) ?? leaders.suffix(GuessedLines.leaderMaximum).map(\.start)
    quotations = GuessedLines(of: files, symbols).quotations(of: witnesses.map(\.position) + story)
  }
}
