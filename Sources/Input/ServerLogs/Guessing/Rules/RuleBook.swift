import TraceEvents
import TraceIO

/// Finds the rule for a line: in a mapping with `lines: auto`, or else from the line's wording.
struct RuleBook {
  /// The maximum number of distinct shapes that are kept.
  static let shapeCountMaximum = 20_000

  private let style: LogStyle
  private let stated: StatedRules?
  private var known = DigestTable<LineRule?>()

  private let parts: [PartRule]
  private let statesFields: Bool
  /// The kinds of line that `--line` has taken from the guess.
  private let statedKinds: Set<LinePattern.Kind>
  /// The places in `parts` of the rules that have matched a line.
  private(set) var matchedParts: Set<Int> = []

  /// The slot that the lines of a part have lacked.
  private(set) var missingSlots: [Int: String] = [:]
  /// Nil for a mapping without `fields`.
  private var steps: FieldSteps?

  init(style: LogStyle, mapping: LogMapping? = nil, lexicon: Lexicon = Lexicon()) {
    if mapping?.statedRules == nil || mapping?.records != nil { steps = FieldSteps(style: style, lexicon) }
    statesFields = !lexicon.statements.isEmpty
    self.style = style
    stated = mapping?.statedRules
    parts = mapping?.partRules ?? []
    statedKinds = Set(mapping?.linePatterns.map(\.kind) ?? [])
  }

  /// Whether a line can be skipped without splitting it.
  func ignores(_ line: Span<UInt8>) -> Bool {
    stated == nil && parts.isEmpty && !statesFields && !style.tagsTerm && !RaftWords.mayShowStep(line)
      && !MermaidCalls.begins(line)
  }

  /// A rule for a part of the line takes precedence.
  mutating func match(_ line: GuessedLine) -> RuleMatch? {
    guard !parts.isEmpty else { return match(whole: line) }
    let found = parts.indices.compactMap { k in match(line, part: k).map { (number: k, match: $0) } }
    matchedParts.formUnion(found.map(\.number))
    let steps = found.map(\.match).filter { !$0.rule.events.isEmpty }
    let first = steps.first { !$0.rule.onlyObserves } ?? steps.first
    // A suggested pattern may complete an earlier one of its kind.
    let fullest = steps.filter { $0.rule.kinds == first?.rule.kinds }.max {
      $0.rule.fieldCount < $1.rule.fieldCount
    }
    guard var match = fullest ?? match(whole: line)
    else { return nil }
    for (_, supplier) in found where supplier.rule.events.isEmpty || supplier.rule.onlyObserves {
      match = match.supplying(.event(.server), supplier[.event(.server)], replaces: !match.rule.isPart)
      if !match.rule.hasTerm { match = match.supplying(.ownTerm, supplier[.ownTerm]) }
    }
    guard match.rule.isPart, match[.event(.server)] == nil || style.namesGroups else { return match }
    let meaning = LineMeaning(line, style: style)
    let group = meaning.allSlots.firstIndex(of: .field(.event(.group))).map { line.values[$0] }
    return match.supplying(.event(.server), meaning.server.flatMap { line.pieces[$0].value }).supplying(
      .event(.group), group)
  }

  /// Nil also if neither the pattern nor the line's fields have a value that the step needs.
  private mutating func match(_ line: GuessedLine, part number: Int) -> RuleMatch? {
    guard let match = parts[number].match(line) else { return nil }
    guard let pattern = parts[number].pattern, pattern.kind != .any,
      let completed = steps?.complete(match, of: line, as: pattern)
    else { return match }
    guard let slot = completed.missingSlot(for: pattern.kind) else { return completed }
    missingSlots[number] = slot
    return nil
  }

  /// A mapping's rule for the shape outranks the fields, which outrank the wording.
  mutating func match(whole line: GuessedLine) -> RuleMatch? {
    let rule = if let known = known[line.shape.digest] { known } else { learnRule(of: line) }
    if rule == nil || stated == nil, let step = steps?.step(in: line, after: rule, except: statedKinds) {
      return step
    }
    guard let rule else { return stated?.match(text: line.pieces.text) }
    let base = RuleMatch(rule: rule, values: line.values)
    guard line.record != nil else { return base }
    return steps?.complete(base, of: line) ?? base
  }

  private mutating func learnRule(of line: GuessedLine) -> LineRule? {
    if known.count == Self.shapeCountMaximum { known.removeAll() }
    let rule =
      stated == nil
      ? LineMeaning(line, style: style).rule?.yielding(to: statedKinds) : stated?.rule(ofShape: line.pieces)
    known.insert(rule, for: line.shape.digest)
    return rule
  }
}

/// The rules of a mapping with `lines: auto`.
///
/// A template with a placeholder for each value of a line, as a draft writes it, takes precedence over the others.
struct StatedRules: Sendable {
  private var rules: [(template: Template, rule: LineRule)] = []
  /// The indices of the rules, by their fixed text.
  private var outlines: [String: [Int]] = [:]

  mutating func add(_ template: Template, _ rule: LineRule) {
    let outline = template.parts.map {
      $0.isPlaceholder ? "\u{0}" : String(decoding: template.literal($0), as: UTF8.self)
    }
    outlines[outline.joined(), default: []].append(rules.count)
    rules.append((template, rule))
  }

  func rule(ofShape pieces: [MessagePiece]) -> LineRule? {
    let values = pieces.filter { $0.text == nil }
    let number = outlines[pieces.map { $0.text ?? "\u{0}" }.joined()]?.first { number in
      zip(rules[number].template.placeholders, values).allSatisfy(Self.fits)
    }
    return number.map { rules[$0].rule }
  }

  private static func fits(_ placeholder: Template.Placeholder, _ value: MessagePiece) -> Bool {
    switch placeholder.type.element {
    case .int: value.isNumber
    case .word: !value.isCommand && value != .list && !(value.isNumber && placeholder.target == .ignored)
    case .text, .rest: value.isCommand || value == .list
    case .table(let table):
      table.kind == .role && table.entries.count == Role.allCases.count && !value.isNumber
    default: false
    }
  }

  /// The first rule whose template matches.
  func match(text: String) -> RuleMatch? {
    let bytes = Array(text.utf8)
    var captures: [Capture] = []
    for (template, rule) in rules {
      captures.removeAll(keepingCapacity: true)
      guard template.matches(bytes.span, &captures) else { continue }
      let values = zip(template.placeholders, captures).map { placeholder, capture in
        let text = String(decoding: bytes[capture.range], as: UTF8.self)
        switch placeholder.type.element {
        case .table(let table): return table.kind.words?.first { $0.value == capture.number }?.word ?? text
        case .quoted: return String(text.dropFirst().dropLast())
        default: return text
        }
      }
      return RuleMatch(rule: rule, values: values)
    }
    return nil
  }
}
