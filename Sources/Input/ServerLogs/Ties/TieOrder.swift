import TraceEvents
import TraceIO

/// Orders the lines of a search result that share a timestamp, once the file has shown that it did not keep their order.
///
/// It works on lines and not on events, because owners, conditions and carried values all depend on the order of lines. The
/// order is a guess, so the checker withdraws any violation that depends on it. A file that shows no impossible order is left as is.
///
/// An impossible order is one in which no server writes, such as a term that goes back. Such ties are sorted by the
/// program's timestamps and sequence numbers, or else into the usual order of a process and its elections. This applies to
/// the whole export if its first 256 KiB show such an order, at a cost of four bytes per line, and otherwise from the first
/// timestamp that does.
final class TieOrder: InstantOrder {
  /// Whether an instant had an order in which no server writes its lines.
  private(set) var isShuffled = false
  /// Whether two lines about Raft had the same source and timestamps.
  private(set) var hasTies = false

  private var matcher: LineMatcher
  private var facts = LineFacts()
  /// Names are only compared here, so they stay out of the input's tables.
  private let names = ServerAliases(symbols: TraceSymbols())
  private var pasts: [LineSource?: SourcePast] = [:]
  /// How the program's timestamps change within the collector's instants.
  private var ownTimes = TimeSteps()
  /// By the number of a line that is still to be read, the variables whose values it must not take.
  private var unsettled: [Int: [Int]] = [:]

  /// Whether the lines are numbered in their new order, which is possible only if the first lines show the need.
  private var renumbers = false

  private init(_ mapping: LogMapping, isShuffled: Bool = false) {
    matcher = LineMatcher(mapping)
    self.isShuffled = isShuffled
  }

  /// Begins to order a reader's lines; nil if they are not a search result.
  ///
  /// The first lines are tried beforehand, because they may be out of order without showing it.
  convenience init?(of lines: LineReader, _ mapping: LogMapping) {
    guard lines.isSearchResult else { return nil }
    self.init(mapping)
    let trial = TieOrder(mapping)
    let preview = lines.preview()
    preview.arrangeTies(by: trial)
    preview.forEachLine { _, _ in !trial.isShuffled }
    isShuffled = trial.isShuffled
    hasTies = trial.hasTies
    renumbers = isShuffled
    guard renumbers else {
      lines.arrangeTies(by: self)
      return
    }
    lines.arrangeTies(by: self) { TieOrder(mapping, isShuffled: true) }
  }

  /// Returns, once, the variables that a line must treat as unset.
  func takeUnsettledVariables(ofLine number: Int) -> [Int] { unsettled.removeValue(forKey: number) ?? [] }

  func arrange(_ lines: [TiedLine], of source: LineSource?) -> [Int]? {
    let steps = lines.indices.compactMap { step(of: lines[$0].text, line: $0) }
    // A program may write some timestamps without their fraction; such a line ties with all lines of its second.
    let isCoarse = steps.contains { $0.kind.isRaftEvent && lines[$0.line].isInWholeSeconds }
    func time(_ line: Int) -> Int64 { isCoarse ? lines[line].time / .second : lines[line].time }
    let ties = Dictionary(grouping: steps) { time($0.line) }.sorted { $0.key < $1.key }.map(\.value)
    if !isShuffled { isShuffled = timesAreShuffled(lines, steps) }
    var past = pasts[source] ?? SourcePast()
    var indices = lines.indices.sorted { time($0) < time($1) }
    var positions = indices
    for (position, line) in indices.enumerated() { positions[line] = position }
    for var tie in ties {
      if tie.count > 1 {
        hasTies = hasTies || tie.count { $0.kind != .diagnostic } > 1
        let tied = TiedSteps(tie, after: past, isWholeSecond: isCoarse || lines[tie[0].line].isInWholeSeconds)
        if !isShuffled { isShuffled = tied.isImpossible || reversesPhrases(tie.map { lines[$0.line].text }) }
        if isShuffled {
          let places = tie.map { positions[$0.line] }
          tie = tied.inUsualOrder
          for (place, step) in zip(places, tie) { indices[place] = step.line }
          let placeOfLine = Dictionary(uniqueKeysWithValues: zip(tie.map(\.line), places))
          for (line, variables) in tied.unsettledVariables {
            unsettled[renumbers ? lines[placeOfLine[line] ?? line].position : lines[line].number] = variables
          }
        }
      }
      for step in tie { past.advance(past: step) }
    }
    if pasts.count < LineSources.sourceMaximum || pasts[source] != nil { pasts[source] = past }
    return isShuffled ? indices : nil
  }

  /// Whether the program's timestamps go back more often than threads explain, or between steps that one thread logs.
  private func timesAreShuffled(_ lines: [TiedLine], _ steps: [LineStep]) -> Bool {
    for (a, b) in zip(lines, lines.dropFirst()) where !a.isInWholeSeconds && !b.isInWholeSeconds {
      ownTimes.add(from: a.time, to: b.time)
    }
    var latest: [GroupID?: TiedLine] = [:]
    return ownTimes.isUnsorted
      || steps.contains { step in
        guard step.kind == .start || step.kind.isRaftEvent && step.kind != .other else { return false }
        return latest.updateValue(lines[step.line], forKey: step.group).map(lines[step.line].isEarlier)
          ?? false
      }
  }

  /// Whether the later of two well-known messages comes first.
  private func reversesPhrases(_ texts: [[UInt8]]) -> Bool {
    func first(_ phrase: [UInt8]) -> Int? { texts.firstIndex { $0.span.contains(phrase: phrase) } }
    return LoggedPhrases.orderedPairs.contains { first($1) ?? .max < first($0) ?? .min }
  }

  /// Nil if the line matches no rule.
  ///
  /// Conditions depend on the order, so the last rule with events that may apply is used, unless it only shows state.
  private func step(of text: [UInt8], line: Int) -> LineStep? {
    let whole = text.span
    let mapping = matcher.mapping
    guard !matcher.skips(whole), let (outcome, contents) = try? matcher.matchBeforeBlanks(whole),
      case .rule(let shape, var pattern) = outcome
    else { return nil }
    let bytes = whole.extracting(contents)
    var step: LineStep?
    while true {
      let rule = mapping.patterns[pattern].rule
      if step == nil || !mapping.rules[rule].events.isEmpty {
        facts.clear()
        guard (try? facts.add(ofShape: shape, bytes, matcher, names)) != nil,
          (try? facts.add(ofPattern: pattern, shape, bytes, matcher, names)) != nil
        else { return nil }
        let found = LineStep(line: line, facts, rule: rule, mapping, names.symbols)
        if found.kind != .state || step?.kind.isRaftEvent != true { step = found }
      }
      guard mapping.patterns[pattern].isConditional, let next = matcher.pattern(after: pattern, shape, bytes)
      else { return step }
      pattern = next
    }
  }
}
