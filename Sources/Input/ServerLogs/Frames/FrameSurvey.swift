/// Counts which lines of a log a mapping recognizes in its own line formats, and which only inside another logger's frame.
struct FrameSurvey {
  enum Reading { case none, plain, framed }

  private var matcher: LineMatcher
  private(set) var plainLines = 0
  /// The number of framed messages whose wording is specific to the library.
  private(set) var framedLines = 0
  /// How many of the framed messages name their group.
  private(set) var linesWithGroup = 0
  /// Whether lines in one of the mapping's JSON or logfmt formats have a time, group or server under keys that it does not know.
  private(set) var hasForeignFields = false
  private var evidenceByRule: [Int: Int] = [:]

  init(_ mapping: LogMapping) { matcher = LineMatcher(mapping, searches: 20) }

  /// Whether the framed messages together show that the log is the library's.
  var isConvincing: Bool { evidenceByRule.values.reduce(0, +) >= LibraryMessages.evidenceMinimum }

  /// Looks at the first lines of a log that have the library's keywords, until the counts are clear.
  init(_ mapping: LogMapping, of prefix: [UInt8]) {
    self.init(mapping)
    guard let library = mapping.library else { return }
    var unread: ArraySlice<UInt8>?
    for line in prefix.nonEmptyLines
    where plainLines + framedLines < 40 && line != unread && library.keywords.occurs(in: line.span) {
      if add(line.span) == .none { unread = line }
    }
  }

  @discardableResult
  mutating func add(_ line: Span<UInt8>) -> Reading {
    let mapping = matcher.mapping
    if case (.rule(let shape, _), let contents)? = try? matcher.matchBeforeBlanks(line) {
      if mapping.shapes[shape].layout != .text, plainLines < 10 {
        noteFields(line.extracting(contents), shape)
      }
      plainLines += 1
      return .plain
    }
    guard let library = mapping.library, library.keywords.occurs(in: line),
      let found = matcher.matchInFrame(line, library), found.evidence > 0
    else { return .none }
    let pattern = mapping.patterns[found.pattern]
    evidenceByRule[pattern.rule] = found.evidence
    framedLines += 1
    let placeholders = mapping.shapes[found.shape].placeholders + pattern.template.placeholders
    if placeholders.contains(where: { $0.target == .field(.event(.group)) }) { linesWithGroup += 1 }
    return .framed
  }

  private mutating func noteFields(_ line: Span<UInt8>, _ shape: Int) {
    let frame = LineFrame(fieldsOf: line, matcher.mapping)
    let hasOwnTime = matcher.mapping.shapes[shape].keys.contains { key in
      matcher.values.hasValue(key.slot) && key.template.placeholders.contains { $0.target == .field(.time) }
    }
    if frame.group != nil || frame.server != nil || frame.time != nil && !hasOwnTime {
      hasForeignFields = true
    }
  }
}
