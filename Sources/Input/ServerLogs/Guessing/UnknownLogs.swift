import TraceEvents
import TraceIO
package import TraceReading

/// What the readers of one input's unknown logs share: the style, the rules and the names of the servers.
///
/// All logs are sampled together before the first is read, so that a line means the same in each of them.
package final class UnknownLogs {
  /// The number of lines that are sampled from all logs together, and from each at least.
  private static let sampleSize = (total: 30_000, minimum: 200)

  let mapping: LogMapping
  let options: RecordOptions
  var habits: RecordHabits
  private(set) var style = LogStyle()
  /// The names of servers that have no digits.
  private(set) var plainNames: Set<String> = []
  private(set) var directory = ServerDirectory()
  /// Whether the logs have errors but show no election, so that there is nothing to guess.
  private(set) var haveOnlyErrors = false
  var rules = RuleBook(style: LogStyle())
  /// The changes of a log that some line was read as.
  var checkedChanges: Set<EventName> = []
  /// The first command that a server of each group applied at index 0.
  var commandsAtZero: [GroupID: UInt64] = [:]
  private var unsampled: [LineReader] = []
  private var authors: [LogAuthors] = []

  package init(mapping: LogMapping, options: RecordOptions = RecordOptions()) {
    self.mapping = mapping
    self.options = mapping.records?.adding(options) ?? options
    habits = RecordHabits(self.options)
  }

  var count: Int { authors.count + unsampled.count }

  package var unmatchedPatterns: [LinePattern] {
    guard mapping.statedRules == nil else { return [] }
    return mapping.linePatterns.enumerated().filter { !rules.matchedParts.contains($0.offset) }.map {
      number, unmatched in
      var pattern = unmatched
      pattern.missingSlot = rules.missingSlots[number]
      return pattern
    }
  }

  /// Whether only stated lines may give events, so that the verdict rests on no guess.
  var readsOnlyParts: Bool { mapping.name == LogMapping.statedLinesName && mapping.statedRules == nil }

  /// Registers a log before any is read, and returns its number.
  func add(_ log: LineReader) -> Int {
    unsampled.append(log)
    return count - 1
  }

  /// Who wrote a log; the first call samples all of them.
  func authors(ofLog number: Int) -> LogAuthors {
    if number >= authors.count { survey() }
    return authors[number]
  }

  private func survey() {
    let share = max(Self.sampleSize.total / unsampled.count, Self.sampleSize.minimum)
    let texts = unsampled.map { log in
      let first = LogSample.firstLines(of: log).prefix(share)
      let hasElection = first.contains { RaftWords.mentionsCheckedStep($0.span) }
      let later = hasElection ? [] : LogSample.laterLines(of: log) ?? []
      return (first + later.prefix(share)).map { Array($0)[...] }
    }
    let isFirst = authors.isEmpty
    if isFirst { plainNames = PlainNames.all(in: texts.joined()) }
    let samples = zip(unsampled, texts).map { log, text in
      var sample = LogSample(text, names: plainNames, lexicon: options.lexicon)
      sample.hasSeveralSources = Self.hasSeveralSources(log)
      return sample
    }
    if isFirst {
      haveOnlyErrors =
        mapping.statedRules == nil && mapping.partRules.isEmpty
        && !unsampled.contains { LogGuess($0, lexicon: options.lexicon).isRaftLog }
        && unsampled.contains { LogEvidence.hasErrors($0.prefix(LogSample.longLength)) }
      style = StyleSurvey(samples).style
      learnWholeNames(samples)
      rules = RuleBook(style: style, mapping: mapping, lexicon: options.lexicon)
      if !haveOnlyErrors { habits.learn(from: samples, &rules) }
    }
    let paths = unsampled.map(\.name)
    for (path, sample) in zip(paths, samples) {
      let name = Self.number(ofPath: path, among: paths).map { style.name(String($0)) }
      let found = LogAuthors(sample, nameOfFile: name, isAlone: paths.count == 1 && isFirst, style, &rules)
      directory.add(found, sample, style)
      authors.append(found)
    }
    unsampled = []
  }

  /// Finds the names of which a pattern takes only the end, as `server-{server}` does.
  private func learnWholeNames(_ samples: [LogSample]) {
    for line in samples.flatMap(\.lines) {
      guard let stated = mapping.partRules.lazy.compactMap({ $0.match(line)?[.event(.server)] }).first,
        let whole = style.server(in: line, Phrase(line.wording)).flatMap({ line.pieces[$0].value }),
        whole.hasSuffix(stated), whole.dropLast(stated.count).last?.isNumber == false,
        style.name(whole) != style.name(stated)
      else { continue }
      style.statedPrefix = String(whole.dropLast(stated.count))
      return
    }
  }

  /// The number of the server after which a log is named, unless another log has the same.
  private static func number(ofPath path: String, among paths: [String]) -> Substring? {
    guard let number = ServerName.number(ofPath: path) else { return nil }
    let namesakes = paths.filter { $0.contains(number) && ServerName.number(ofPath: $0) == number }
    return Set(namesakes.map { RotatedName($0).log }).count == 1 ? number : nil
  }

  private static func hasSeveralSources(_ log: LineReader) -> Bool {
    guard log.isUnwrapped else { return false }
    let preview = log.preview()
    var sources: Set<LineSource> = []
    while sources.count < 2, (try? preview.next()) != nil {
      if let source = preview.origin.source { sources.insert(source.place) }
    }
    return sources.count > 1
  }
}
