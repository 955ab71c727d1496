/// Revises a draft by disabling the rules and fields that its own logs contradict.
struct DraftRevision {
  private(set) var rules: [DraftRule] {
    didSet { text = DraftText(rules, in: frame) }
  }
  private var text: DraftText
  /// The violations that the logs state explicitly, so that a check will still report them; the first of each kind.
  private(set) var reports: [String] = []
  /// The number of rules or fields that were disabled because they led to a violation.
  private(set) var doubtCount = 0

  /// Whether no value decreases any more; disabling further rules cannot introduce a decrease.
  private var hasNoFall = false
  private let frame: DraftFrame
  private let fileCount: Int
  private let open: (Int) throws(ReadingError) -> LineReader

  init(
    _ rules: [DraftRule], in frame: DraftFrame, fileCount: Int,
    open: @escaping (Int) throws(ReadingError) -> LineReader
  ) {
    self.rules = rules
    self.frame = frame
    self.fileCount = fileCount
    self.open = open
    text = DraftText(rules, in: frame)
  }

  /// Removes the rules that the loader rejects, then disables one rule or field at a time until no contradiction remains.
  mutating func run(judge: ((TraceSymbols) -> any DraftJudge)?) throws(ReadingError) {
    while !rules.isEmpty {
      let mapping: LogMapping
      do throws(MappingError) {
        mapping = try LogMapping(yaml: Array(text.text.utf8), file: "draft")
      } catch {
        guard let rule = text.rule(at: error.line ?? 0) else { return }
        rules.remove(at: rule)
        continue
      }
      if !hasNoFall, try giveUpForFall(mapping) { continue }
      hasNoFall = true
      guard try giveUpForObjection(mapping, judge) else { return }
    }
  }

  /// Disables a rule or field that makes a value decrease within one process; false if no value decreases.
  private mutating func giveUpForFall(_ mapping: LogMapping) throws(ReadingError) -> Bool {
    let symbols = TraceSymbols()
    let names = ServerAliases(symbols: symbols)
    var trial = DraftTrial()
    for file in 0..<fileCount { trial.read(try open(file), mapping, symbols, names) }
    guard let fall = trial.worst, let rule = text.rule(at: fall.rule) else { return false }
    rules[rule].give(up: fall)
    return true
  }

  /// Disables a rule or field that leads to a violation which the lines do not state explicitly; false if there is none.
  private mutating func giveUpForObjection(
    _ mapping: LogMapping, _ judge: ((TraceSymbols) -> any DraftJudge)?
  ) throws(ReadingError) -> Bool {
    guard let judge else { return false }
    let hearing = try DraftHearing(mapping, fileCount: fileCount, judge: judge, open: open)
    reports = hearing.objections.enumerated().compactMap { number, objection in
      let isFirst = !hearing.objections.prefix(number).contains { $0.rule == objection.rule }
      return isFirst ? hearing.text(of: objection) : nil
    }
    let doubts = hearing.objections.filter { !isPlain($0, hearing) }
    // Blame the rule involved in the most objections; on a tie, the least informative one.
    var counts: [Int: Int] = [:]
    for doubt in doubts {
      for line in hearing.rules(of: doubt) {
        if let rule = text.rule(at: line) { counts[rule, default: 0] += 1 }
      }
    }
    let worst = counts.max { a, b in
      (a.value, rules[a.key].weight, a.key) < (b.value, rules[b.key].weight, b.key)
    }
    guard let rule = worst?.key,
      let doubt = doubts.first(where: { hearing.rules(of: $0).contains { text.rule(at: $0) == rule } })
    else { return false }
    rules[rule].give(up: hearing.text(of: doubt))
    doubtCount += 1
    return true
  }

  /// Whether the logs state the violation explicitly, in lines whose servers are known.
  private func isPlain(_ objection: DraftObjection, _ hearing: DraftHearing) -> Bool {
    guard let line = hearing.rules(of: objection).first, let rule = text.rule(at: line) else { return false }
    let isNamed = frame.namesServers || rules[rule].placeholders.values.contains("{server}")
    return isNamed
      && hearing.isPlain(objection, rules[rule], namesMayReturn: frame.layout.testBeginning == nil)
  }
}

extension DraftRule {
  /// Disables the rule, or drops the field, whose value decreases.
  ///
  /// A rule that does not capture the field itself is disabled. Every revision thus removes something, and the revising ends.
  fileprivate mutating func give(up fall: DraftTrial.Fall) {
    let place = "from \(fall.from) to \(fall.to) at \(DraftText.shortName(of: fall.file)):\(fall.line)"
    if [.observed, .committed, .applied].contains(event) || !placeholders.values.contains("{\(fall.field)}") {
      question =
        "{\(fall.field)} decreases \(place). Is it the logging server's own value, and is there a rule with event: start for restarts?"
    } else {
      drop(fall.field, because: "{\(fall.field)} is omitted because it would decrease \(place).")
    }
  }

  /// Drops the term or disables the rule, because it leads to the violation that `words` describes.
  fileprivate mutating func give(up words: String) {
    if event == .roleChanged, placeholders.values.contains("{currentTerm}") {
      drop(
        "currentTerm",
        because: "Did this happen? If so, write {currentTerm} for the term. With it, check reports \(words).")
    } else {
      question =
        "Did this happen? With this rule, check reports \(words). If it did not happen, the line means something else."
    }
  }
}
