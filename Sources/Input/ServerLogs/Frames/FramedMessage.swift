import TraceEvents

/// A library's message that was found inside a logger's frame (see `LineFrame`).
struct FramedMessage {
  /// Longer lines are not searched.
  static let lineLengthMaximum = 64 << 10

  /// The library's part of the line, decoded; the matcher's captures refer to it.
  let text: [UInt8]
  let shape: Int
  let pattern: Int
  /// How strongly the wording points to the library; 0 if any program might print it.
  let evidence: Int
  /// Whether the frame continues after the message, so that the message cannot have been truncated.
  var isEnclosed = false
  var frame = LineFrame()

  var outcome: LineMatcher.Outcome { .rule(shape: shape, pattern: pattern) }
}

extension LineMatcher {
  /// Finds one of the library's messages in a line, whatever its frame, and leaves the matcher with that match.
  ///
  /// If there is none, the state of the matcher is undefined.
  mutating func matchInFrame(_ line: Span<UInt8>, _ library: LibraryMessages) -> FramedMessage? {
    guard line.count <= FramedMessage.lineLengthMaximum else { return nil }
    let bytes = line.copied
    return FrameSearch(bytes, library, outerFields: [], depth: 0).run(&self)
  }
}

/// Tries the places in one line where a message may begin and end.
private struct FrameSearch {
  /// A collector's object may wrap an application's object, which may wrap a line of the library's own logger.
  private static let depthMaximum = 3
  private static let messageKeys: Set<String> = [
    "msg", "message", "m", "log", "text", "event", "body", "line", "shortmessage", "textpayload",
  ]
  /// Servers' IDs of this length do not occur by chance.
  private static let longIdentityMinimum = 12

  private let line: [UInt8]
  private let library: LibraryMessages
  private let fields: [FrameField]
  private let outerFields: [FrameField]
  private let depth: Int

  init(_ line: [UInt8], _ library: LibraryMessages, outerFields: [FrameField], depth: Int) {
    self.line = Array(line[..<LineEnvelope.end(of: line.span.extracting(0..<Self.endOfText(line[...])))])
    self.library = library
    self.outerFields = outerFields
    self.depth = depth
    fields = FrameField.all(in: self.line)
  }

  /// The offset after the last byte that is neither a space nor a control character.
  private static func endOfText(_ line: ArraySlice<UInt8>) -> Int {
    line.lastIndex { $0 > UInt8(ascii: " ") }.map { $0 + 1 } ?? 0
  }

  func run(_ matcher: inout LineMatcher) -> FramedMessage? {
    let isObject = line.starts(with: "{\"".utf8)
    let words = isObject ? [] : FrameWord.all(in: line)
    for field in fields where Self.messageKeys.contains(field.plainKey) {
      if let found = search(field.value, at: field.range, words, &matcher) { return found }
    }
    if let found = searchText(words, &matcher) { return found }
    // klog's structured lines put the message between quotation marks.
    guard
      let start = words.first(where: { line[$0.range.lowerBound] == UInt8(ascii: "\"") })?.range.lowerBound,
      let (value, end) = FrameField.string(in: line, at: start)
    else { return nil }
    return search(value, at: start..<end, words, &matcher)
  }

  /// Searches a value of the line, which may have a frame of its own.
  private func search(
    _ value: [UInt8], at range: Range<Int>, _ words: [FrameWord], _ matcher: inout LineMatcher
  ) -> FramedMessage? {
    guard depth < Self.depthMaximum, library.keywords.occurs(in: value.span) else { return nil }
    let others = fields.filter { $0.range != range }
    let inner = FrameSearch(value, library, outerFields: others + outerFields, depth: depth + 1)
    guard var found = inner.run(&matcher) else { return nil }
    found.isEnclosed = true
    found.frame.add(others, except: matcher.mapping.keys)
    found.frame.add(plainWords(words, before: range.lowerBound), of: line)
    return found
  }

  /// Matches at the first offset where a message begins.
  ///
  /// A pattern that begins with arbitrary text matches at any offset, so it uses the last one.
  private func searchText(_ words: [FrameWord], _ matcher: inout LineMatcher) -> FramedMessage? {
    let ends = ends
    let supplied = fields + outerFields + level(among: words)
    var openEnded: Range<Int>?
    for (i, word) in words.enumerated() {
      let start = word.range.lowerBound
      if fields.contains(where: { $0.range.lowerBound < start && start < $0.range.upperBound }) { continue }
      let followsFrame = i == 0 || words[i - 1].isPartOfFrame
      for end in ends where end > start {
        guard let found = match(start..<end, followsFrame: followsFrame, supplied, &matcher) else { continue }
        guard matcher.mapping.shapes[found.shape].isBare,
          matcher.mapping.patterns[found.pattern].template.beginsWithAnyText
        else { return framing(found, at: start..<end, words, matcher.mapping) }
        openEnded = start..<end
        break
      }
      // What follows a single quotation mark is a name, which may look like a frame.
      if line[start] == UInt8(ascii: "'") { break }
    }
    guard let range = openEnded, let found = match(range, followsFrame: true, supplied, &matcher) else {
      return nil
    }
    return framing(found, at: range, words, matcher.mapping)
  }

  private func match(
    _ range: Range<Int>, followsFrame: Bool, _ fields: [FrameField], _ matcher: inout LineMatcher
  ) -> FramedMessage? {
    let mapping = matcher.mapping
    let text = Array(line[range])
    let identity = text.span.endOfHexadecimal(from: 0)
    let hasLongIdentity = identity >= Self.longIdentityMinimum && text.span.endOfWord(from: 0) == identity
    let found = matcher.match(libraryText: text.span, fields: fields) { shape, pattern in
      guard library.isUsable(shape, pattern) else { return false }
      // In the middle of a sentence, a message needs specific wording and a fixed start or a long ID.
      if followsFrame || library.isMarked(shape) { return true }
      let template = mapping.patterns[pattern].template
      return library.evidence(shape, pattern) > 0 && (hasLongIdentity || !template.beginsWithPlaceholder)
    }
    guard let (shape, pattern) = found else { return nil }
    let evidence = library.evidence(shape, pattern)
    return FramedMessage(
      text: text, shape: shape, pattern: pattern,
      evidence: evidence > 0 && hasLongIdentity ? evidence + identity : evidence)
  }

  /// Adds what the line says outside of the message.
  private func framing(
    _ message: FramedMessage, at range: Range<Int>, _ words: [FrameWord], _ mapping: LogMapping
  ) -> FramedMessage {
    var found = message
    let hasPairs = mapping.shapes[found.shape].endsWithPairs
    found.isEnclosed = range.upperBound < line.count && line.last.map { "\"})]".utf8.contains($0) } == true
    found.frame.add(plainWords(words, before: range.lowerBound), of: line)
    found.frame.add(fields.filter { hasPairs || !range.contains($0.range.lowerBound) }, except: mapping.keys)
    return found
  }

  /// The words before an offset that are not part of a field.
  private func plainWords(_ words: [FrameWord], before end: Int) -> ArraySlice<FrameWord> {
    words.filter { word in word.range.upperBound <= end && !fields.contains { $0.range.overlaps(word.range) }
    }[...]
  }

  /// The level as a field, if it is written as zap's console encoder does.
  private func level(among words: [FrameWord]) -> [FrameField] {
    // `isJSON` is set because `LineMatcher` passes only a JSON level to the rules.
    words.prefix(3).filter { word in
      let text = line[word.range]
      return LogLevel(named: text.span) != nil && !text.contains(where: \.isCapital)
    }.map {
      FrameField(path: "level", key: "level", value: Array(line[$0.range]), range: $0.range, isJSON: true)
    }
  }

  /// Where a message may end: at a tab, at the end of the line, or before the fields or the name that a logger appends.
  private var ends: [Int] {
    let tabs = line.indices.filter { line[$0] == UInt8(ascii: "\t") }
    var cuts: [Int] = []
    for field in fields.reversed().prefix(32) {
      let start = field.range.lowerBound
      let opens = start > 0 && line[start - 1].isOne(of: "{[")
      if !field.isJSON, library.keysInText.contains(field.key) { break }
      if opens || !field.isJSON { cuts.append(opens ? start - 1 : start) }
    }
    if let last = line.last,
      let opening = [UInt8(ascii: ")"): UInt8(ascii: "("), UInt8(ascii: "]"): UInt8(ascii: "[")][last],
      let start = line.lastIndex(of: opening)
    {
      cuts.append(start)
    }
    let beforeBlanks = cuts.filter { $0 > 0 && line[$0 - 1] <= UInt8(ascii: " ") }.map {
      Self.endOfText(line[..<$0])
    }
    return Array(tabs[max(0, tabs.count - 8)...]) + [line.count] + beforeBlanks
  }
}

extension Template {
  /// Whether the template begins with a placeholder that matches spaces, and so would also match a frame.
  fileprivate var beginsWithAnyText: Bool { beginsWithPlaceholder && placeholders[0].type.element == .text }
}
