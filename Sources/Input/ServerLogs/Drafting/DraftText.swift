/// The parts of a draft other than its rules: the line layout and how lines are attributed to servers.
struct DraftFrame {
  let survey: LogSurvey
  let layout: LogLayout
  /// The key that names the server of each line.
  var serverKey: String?
  /// Whether one file has the lines of several servers.
  var isMerge = false
  /// Whether any line's server is known for certain, by a key or by its file.
  var namesServers = false
}

/// Writes a draft as the text of a mapping.
struct DraftText {
  private(set) var lines: [String] = []
  /// The index of each active rule, keyed by its first line in the text.
  private var rules: [Int: Int] = [:]

  private static let sampleLength = 160

  /// - Parameter open: the lines about applying, committing or voting that no rule reads.
  init(_ rules: [DraftRule], open: [DraftRule] = [], in frame: DraftFrame) {
    let survey = frame.survey
    let names = survey.fileNames.prefix(3).map(ReadingError.escape).joined(separator: ", ")
    let more = survey.fileNames.count > 3 ? " and others" : ""
    lines = [
      "# Draft mapping, generated from the wording of \(names)\(more) (\(survey.lines) lines).",
      "# Each rule records only what its lines appear to prove. Check it against the program's behavior.",
      "mapping: draft",
      "title: drafted from a log",
      "",
      "lines:",
    ]
    for form in frame.layout.forms { add(form, frame.layout.keys, frame.serverKey) }
    lines += [""]
    if frame.isMerge {
      lines += [
        "# One file contains the lines of several servers. Each line names its server, captured by {server}."
      ]
    } else {
      lines += [
        "# Each file is the log of one server. If a file mixes several servers, capture each line's server with {server}.",
        "servers:", "  file: one",
      ]
    }
    lines += ["", "rules:"]
    if let beginning = frame.layout.testBeginning { add(beginning) }
    let active = rules.indices.filter { rules[$0].question == nil }
    let doubtful = rules.indices.filter { rules[$0].question != nil }
    if active.isEmpty {
      lines += [
        "  # No line was clear enough for a rule. This dummy rule only keeps the mapping valid.",
        "  - line: \"no such line\"",
      ]
    }
    let places = Self.places(of: doubtful, among: active, rules)
    for number in active {
      for doubt in doubtful where places[doubt] == number {
        addQuestion(rules[doubt], survey, isAmongOthers: true)
      }
      if rules[number].takesAnyLine { addOpenQuestions(open, survey) }
      addComment(rules[number], survey)
      self.rules[lines.count + 1] = number
      add(rules[number], mark: " ")
    }
    let others = doubtful.filter { places[$0] == nil }
    if !others.isEmpty {
      lines += [
        "",
        "  # The following rules are disabled. Uncomment a rule if the answer to its question is yes.",
      ]
    }
    for number in Self.narrowFirst(others, rules) { addQuestion(rules[number], survey) }
    if !active.contains(where: { rules[$0].takesAnyLine }) { addOpenQuestions(open, survey) }
    lines += [
      "",
      "# Next:  raft-trace formats --test THIS.yaml LOG                    shows each line's events and the unmatched lines",
      "#        raft-trace check --mapping THIS.yaml LOG…                 shows the verdict and what could not be checked",
      "#        raft-trace stats --mapping THIS.yaml LOG…                 shows the leader of each term",
    ]
  }

  /// For each disabled rule, the first active rule that would shadow it.
  private static func places(of doubtful: [Int], among active: [Int], _ rules: [DraftRule]) -> [Int: Int] {
    let templates = active.map { rules[$0].template }
    var places: [Int: Int] = [:]
    for doubt in doubtful {
      guard let template = rules[doubt].template else { continue }
      if let i = templates.firstIndex(where: { $0?.takesAll(of: template) == true }) {
        places[doubt] = active[i]
      }
    }
    return places
  }

  /// Orders rules so that none shadows a later one.
  private static func narrowFirst(_ numbers: [Int], _ rules: [DraftRule]) -> [Int] {
    numbers.reduce(into: []) { sorted, number in
      let template = rules[number].template
      let wider = sorted.firstIndex { other in
        guard let template, let wide = rules[other].template else { return false }
        return wide.takesAll(of: template)
      }
      sorted.insert(number, at: wider ?? sorted.count)
    }
  }

  /// The number of the active rule that a line of the mapping belongs to.
  func rule(at line: Int) -> Int? {
    rules.filter { $0.key <= line }.max { $0.key < $1.key }?.value
  }

  var text: String { lines.joined(separator: "\n") + "\n" }

  /// The text, with the violations that a check will report added to its header.
  func text(reporting reports: [String]) -> String {
    guard !reports.isEmpty else { return text }
    let head =
      ["#", "# With this mapping, check reports the following, based on explicit statements in the logs:"]
      + reports.map { "#   \(Redaction.quotation($0))" }
      + [
        "# If the logs mix several clusters or groups, this may be false. Capture their IDs with {cluster} or {group}."
      ]
    return (lines[..<2] + head + lines[2...]).joined(separator: "\n") + "\n"
  }

  private mutating func add(
    _ form: LogLayout.Form, _ keys: [(key: String, template: String)], _ serverKey: String?
  ) {
    switch form {
    case .json(let message): lines.append("  - json: \(Self.quoted(message))")
    case .logfmt(let message): lines.append("  - logfmt: \(Self.quoted(message))")
    case .text(let template): return lines.append("  - text: \(Self.quoted(template))")
    }
    let all = keys + (serverKey.map { [($0, "{server}")] } ?? [])
    guard !all.isEmpty else { return }
    lines.append("    keys: " + Self.map(all))
  }

  private mutating func add(_ beginning: TestBeginning) {
    lines += [
      "",
      "  # A new test starts here. Its servers are distinct from the previous test's, even if they have the same names.",
      "  - line: \(Self.quoted(beginning.rule))", "    beginsCluster: true",
    ]
  }

  private mutating func addOpenQuestions(_ open: [DraftRule], _ survey: LogSurvey) {
    if !open.isEmpty {
      lines += [
        "",
        "  # No rule reads the following lines about applying, committing or voting, and check will say so. If the answer is yes,",
        "  # uncomment the rule and complete it. If it is no, uncomment it as it is: a rule without an event skips the line.",
      ]
    }
    for number in Self.narrowFirst(Array(open.indices), open) { addQuestion(open[number], survey) }
  }

  private mutating func addQuestion(_ rule: DraftRule, _ survey: LogSurvey, isAmongOthers: Bool = false) {
    addComment(rule, survey)
    if isAmongOthers { lines.append("  # This rule is disabled. Uncomment it if the answer is yes.") }
    add(rule, mark: "#")
  }

  private mutating func addComment(_ rule: DraftRule, _ survey: LogSurvey) {
    let times = rule.shape.count == 1 ? "once" : "\(rule.shape.count) times"
    let sample = ReadingError.escape(String(Redaction.quotation(rule.shape.text).prefix(Self.sampleLength)))
    let keys = rule.shape.keys.map { " \($0.key)=\($0.value.value ?? "")" }.joined()
    let file = Self.shortName(of: survey.fileNames[rule.shape.file])
    lines += [
      "",
      "  # \(file):\(rule.shape.line), \(times): \(sample)\(ReadingError.escape(String(Redaction.quotation(keys).prefix(Self.sampleLength))))",
    ]
    if let question = rule.question { lines.append("  # ? \(Redaction.quotation(question))") }
    lines += rule.hints.map { "  # \(Redaction.quotation($0))" }
  }

  /// Writes a rule; the mark `#` comments it out.
  private mutating func add(_ rule: DraftRule, mark: String) {
    let start = mark == "#" ? "  #" : "  "
    lines.append("\(start)- line: \(Self.quoted(rule.line))")
    if !rule.keys.isEmpty {
      lines.append("\(start)  keys: \(Self.map(rule.keys.map { ($0.key, $0.template) }))")
    }
    if let event = rule.event { lines.append("\(start)  event: \(event.rawValue)") }
    if rule.ownerFollows { lines.append("\(start)  ownerFollows: true") }
    if !rule.settings.isEmpty {
      lines.append(
        "\(start)  set: {" + rule.settings.map { "\($0.field): \($0.value)" }.joined(separator: ", ") + "}")
    }
  }

  /// A file or a location without its folders, escaped for a comment.
  static func shortName(of path: String) -> String {
    ReadingError.escape(path.split(separator: "/").last.map(String.init) ?? path)
  }

  private static func map(_ pairs: [(String, String)]) -> String {
    "{" + pairs.map { "\(quoted($0.0)): \(quoted($0.1))" }.joined(separator: ", ") + "}"
  }

  /// Quotes a text as a YAML scalar.
  static func quoted(_ text: String) -> String {
    let isPlain = text.unicodeScalars.allSatisfy { $0.value >= 0x20 && $0.value != 0x7f }
    if isPlain, text.contains("\"") || text.contains("\\") {
      return "'" + text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "''") + "'"
    }
    var quoted = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"": quoted += "\\\""
      case "\\": quoted += "\\\\"
      case "\u{1b}": quoted += "\\e"
      case "\n": quoted += "\\n"
      case "\t": quoted += "\\t"
      case "\u{0}"..."\u{1f}", "\u{7f}":
        let digits = String(scalar.value, radix: 16)
        quoted += "\\x" + (digits.count < 2 ? "0" : "") + digits
      default: quoted.unicodeScalars.append(scalar)
      }
    }
    return quoted + "\""
  }
}
