import TraceEvents
import TraceIO
import TraceReading

/// Writes the rules of a guess as the text of a mapping.
struct DraftText {
  private static let sampleLength = 160
  private static let questionMaximum = 40
  /// The number of rules that follow a sample line.
  private static let sampledRuleMaximum = 200
  /// Leaves room for the questions, and for the user's own rules.
  private static let lengthMaximum = LogMapping.lengthMaximum * 3 / 4

  private(set) var text = ""
  private(set) var ruleCount = 0
  private(set) var questionCount = 0
  /// The lines that the guess reads, but whose rule does not fit into a mapping.
  private(set) var omittedLineCount = 0
  private var written = StatedRules()
  private var templates: Set<String> = []

  /// - Parameter reports: the violations that a check with the mapping finds.
  init(
    _ shapes: DraftShapes, stating patterns: [LinePattern], _ options: RecordOptions, style: LogStyle,
    paths: [String],
    reports: [String]
  ) {
    let names =
      paths.prefix(3).map(ReadingError.escape).joined(separator: ", ")
      + (paths.count > 3 ? " and others" : "")
    add("# Draft mapping: how raft-trace reads \(names) without a mapping.")
    add("# With a mapping, that guess becomes a verdict. Compare each rule with its sample line.")
    if !reports.isEmpty {
      add("#", "# If the logs are of one run, check with this mapping reports:")
      for report in reports { add("#   \(ReadingError.escape(Redaction.quotation(report)))") }
      add(
        "# If they mix several runs or groups, split them, or capture their IDs with {group}."
      )
    }
    add("mapping: draft", "title: drafted from a log", "")
    add(
      "# Times, fields, tests and the server of each file are found as in a guess.", "lines: auto", "",
      "# With this key, messages and entries are read from their fields. Add names as for --field: {index: pos}."
    )
    text += Self.text(of: options, patterns)
    ruleCount += patterns.count
    add("", "rules:")
    let sorted = shapes.all.sorted { ($0.weight, $1.count) < ($1.weight, $0.count) }
    for shape in sorted where shape.rule?.onlyObserves == false { addRule(shape) }
    // An answered question must precede the rule that reads only the term of its line.
    addQuestions(sorted, style)
    for shape in sorted where shape.rule?.onlyObserves == true { addRule(shape) }
    addLookalikes(sorted.filter { $0.rule == nil })
    if ruleCount == patterns.count {
      add(
        "  # No line was clear enough for a rule. This one only keeps the mapping valid.",
        "  - line: \"no such line\"")
    }
    add(
      "",
      "# Next:  raft-trace formats --test THIS.yaml LOG      shows each line's events and the unmatched lines"
    )
    add(
      "#        raft-trace check --mapping THIS.yaml LOG…   shows the verdict and what could not be checked")
  }

  /// The keys of a mapping for `--field`, `--first-index` and `--line`.
  static func text(of options: RecordOptions, _ patterns: [LinePattern]) -> String {
    let statements = options.lexicon.statements
    var lines = [statements.isEmpty ? "fields: {}" : "fields:"]
    for meaning in statements.map(\.meaning).uniqued {
      let names = statements.filter { $0.meaning == meaning }.map { quoted(Redaction.quotation($0.name)) }
        .uniqued
      lines.append("  \(meaning.optionName): \(names.sole ?? "[\(names.joined(separator: ", "))]")")
    }
    if let firstIndex = options.firstIndex { lines.append("firstIndex: \(firstIndex)") }
    if !patterns.isEmpty { lines += ["stated:"] + patterns.map { "  - \(quoted($0.text))" } }
    return lines.joined(separator: "\n") + "\n"
  }

  private mutating func add(_ lines: String...) {
    for line in lines { text += line + "\n" }
  }

  /// Nil if the mapping is full, or the template is not valid.
  private func parsed(_ template: String) -> Template? {
    var parser = TemplateParser()
    return text.utf8.count < Self.lengthMaximum ? try? parser.template(template) : nil
  }

  private mutating func addRule(_ shape: DraftShapes.Shape) {
    guard let rule = shape.rule, case let line = shape.line.template(rule.slots),
      templates.insert(line).inserted
    else { return }
    guard let template = parsed(line) else { return omittedLineCount += shape.count }
    written.add(template, rule)
    ruleCount += 1
    if ruleCount <= Self.sampledRuleMaximum { addSample(shape) }
    var lines = Self.quoted(line)
    // A healthy run shows only candidates becoming leader, but a faulty server may become leader from another role.
    let wider = line.replacing(/([ .:=])(?i:candidate)( ?[-=]+> ?(?i:leader))/) { "\($0.1){_:word}\($0.2)" }
    if wider != line, let template = parsed(wider) {
      written.add(template, rule)
      lines = "[\(lines), \(Self.quoted(wider))]"
    }
    add("  - line: \(lines)")
    addEvent(of: rule)
  }

  private mutating func addEvent(of rule: LineRule) {
    add("    event: \(rule.events[0].name.rawValue)")
    let settings = rule.events[0].settings.map { setting in
      let word = setting.field.kind.words?.first { $0.value == rule.constant(setting.field) }?.word
      return "\(setting.field.shortName): \(word ?? "$server")"
    }
    if !settings.isEmpty { add("    set: {\(settings.joined(separator: ", "))}") }
  }

  /// Skips the lines that mean nothing to the guess, but would match the template of another line.
  private mutating func addLookalikes(_ shapes: [DraftShapes.Shape]) {
    for shape in shapes where written.match(text: shape.line.pieces.text) != nil {
      let line = shape.line.template([])
      guard parsed(line) != nil else { continue }
      addSample(shape)
      add(
        "  # This line only resembles that of another rule, and is skipped.", "  - line: \(Self.quoted(line))"
      )
    }
  }

  private mutating func addQuestions(_ shapes: [DraftShapes.Shape], _ style: LogStyle) {
    // A program with words of its own may announce its leaders in any line.
    let lacksLeaders = !shapes.contains {
      $0.rule?.role == .leader || $0.rule?.events[0].name == .leaderObserved
    }
    let steps = shapes.filter { $0.line.isUnreadStep(by: $0.rule) }
    let others = shapes.filter {
      lacksLeaders && $0.rule?.onlyObserves != false && !$0.line.isUnreadStep(by: $0.rule)
    }
    for shape in (steps + others.filter { !$0.line.pieces.isEmpty }).prefix(Self.questionMaximum) {
      if questionCount == 0 {
        add(
          "",
          "  # The following lines were not understood. If the answer is yes, uncomment the rule and complete it."
        )
        add("  # If it is no, uncomment it as it is: a rule without an event skips the line.")
      }
      questionCount += 1
      addSample(shape)
      add("  # ? \(Self.question(on: Phrase(shape.line.wording)))")
      add("  #- line: \(Self.quoted(shape.line.template(LineMeaning(shape.line, style: style).allSlots)))")
    }
  }

  private static func question(on phrase: Phrase) -> String {
    let questions = [
      ("appl", "Does the server apply an entry? Add event: applied, with {index} and {payload:rest}."),
      ("vot", "Does the server grant its vote? Add event: voteGranted, with {candidate} and {term}."),
      ("commit", "Does the server's commit index advance? Add event: committed, with {index}."),
    ]
    return questions.first { stem, _ in phrase.words.contains { $0.hasPrefix(stem) } }?.1
      ?? "Does the server become leader? Add event: roleChanged and set: {role: leader}, with {currentTerm}."
  }

  private mutating func addSample(_ shape: DraftShapes.Shape) {
    let times = shape.count == 1 ? "once" : "\(shape.count) times"
    let sample = ReadingError.escape(
      String(Redaction.quotation(shape.line.pieces.text).prefix(Self.sampleLength)))
    add("", "  # \(shape.place), \(times): \(String(sample.unicodeScalars.filter(Self.isPrintable)))")
  }

  /// A file or a location without its folders, escaped for a comment.
  static func shortName(of path: String) -> String {
    ReadingError.escape(path.split(separator: "/").last.map(String.init) ?? path)
  }

  /// Whether YAML allows a character as it is, and does not take it for the end of a line.
  private static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
    ![0...0x1f, 0x7f...0x9f, 0x2028...0x2029, 0xfeff...0xfeff, 0xfffe...0xffff].contains {
      $0 ~= scalar.value
    }
  }

  /// Quotes a text as a YAML scalar.
  private static func quoted(_ text: String) -> String {
    let escaped = text.unicodeScalars.map { scalar in
      if scalar == "\"" || scalar == "\\" { return "\\\(scalar)" }
      let digits = String(scalar.value, radix: 16)
      return isPrintable(scalar)
        ? String(scalar) : "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
    }
    return "\"" + escaped.joined() + "\""
  }
}
