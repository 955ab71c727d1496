import TraceEvents
import TraceIO

extension LineMatcher {
  /// Whether the matched line begins a process; nil if it matches no rule.
  func begins(_ outcome: Outcome) -> Bool? {
    guard case .rule(_, let pattern) = outcome else { return nil }
    return mapping.rules[mapping.patterns[pattern].rule].showsNewProcess
  }

  func isOnlyAboutEnd(_ outcome: Outcome) -> Bool {
    guard case .rule(_, let pattern) = outcome else { return false }
    return mapping.rules[mapping.patterns[pattern].rule].isOnlyAboutEnd
  }

  /// The source that is named outside the program's own line, which begins at `start`.
  func outerSource(of whole: Span<UInt8>, before start: Int, _ outcome: Outcome, _ origin: LineOrigin)
    -> LineSource?
  {
    if start == 0, let source = LineEnvelope.source(of: whole, before: endOfIgnoredStart(outcome, whole)),
      source.kind == .collector
    {
      return source
    }
    let own = LineEnvelope.source(of: whole, before: start) ?? LineEnvelope.column(after: whole)
    // Words inside a wrapper that names the source are the program's own.
    return own?.kind == .collector ? own : origin.source ?? own
  }

  /// The program or host captured by `{source}` in the line's prefix, if any.
  func source(of outcome: Outcome, in line: Span<UInt8>) -> [UInt8]? {
    guard let shape = outcome.shape, mapping.shapes[shape].layout == .text else { return nil }
    let prefix = mapping.shapes[shape].prefix
    for i in prefix.placeholders.indices where prefix.placeholders[i].target == .source {
      return LineEnvelope.words(line.extracting(prefixCaptures[i].range))
    }
    return nil
  }

  /// The end of the text that a shape ignores at the start of a line, which may include a collector's prefix.
  func endOfIgnoredStart(_ outcome: Outcome, _ line: Span<UInt8>) -> Int {
    guard let shape = outcome.shape, mapping.shapes[shape].layout == .text else { return 0 }
    if mapping.shapes[shape].isBare { return LinePrefix.contents(of: line)?.lowerBound ?? 0 }
    guard
      mapping.shapes[shape].prefix.parts.first?.isPlaceholder == true,
      mapping.shapes[shape].prefix.placeholders[0].target == .ignored
    else { return 0 }
    return prefixCaptures[0].end
  }

  /// Matches a line as it is or, if no specific rule matches, without trailing whitespace and markup.
  mutating func matchBeforeBlanks(
    _ line: Span<UInt8>
  ) throws(JSONError) -> (outcome: Outcome, contents: Range<Int>) {
    let end = PageText.end(of: line)
    guard end < line.count else { return try matchContents(of: line) }
    if let found = try? matchContents(of: line), case .rule(_, let pattern) = found.outcome,
      !mapping.discardsAnyMessage(pattern)
    {
      return found
    }
    return try matchContents(of: line.extracting(0..<end))
  }
}
