/// The rules of a draft, given up as far as the very logs speak against them.
struct DraftRevision {
  private(set) var rules: [DraftRule]
  private(set) var text: DraftText
  /// What a check will report of the logs all the same, as their lines say it in plain words; the first of each kind.
  private(set) var reports: [String] = []
  /// How many rules or fields were given up since a check would have held something against the logs by them.
  private(set) var doubtCount = 0

  /// Whether no value falls any more: what is given up later makes none fall.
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

  /// Removes rules that no line reaches, and then gives up one rule after the other until nothing speaks against those that remain.
  mutating func run(judge: ((TraceSymbols) -> any DraftJudge)?) throws(ReadingError) {
    while !rules.isEmpty {
      let mapping: LogMapping
      do throws(MappingError) {
        mapping = try LogMapping(yaml: Array(text.text.utf8), file: "draft")
      } catch {
        guard let rule = text.rule(at: error.line ?? 0) else { return }
        rules.remove(at: rule)
        text = DraftText(rules, in: frame)
        continue
      }
      if !hasNoFall, try giveUpForFall(mapping) {
        text = DraftText(rules, in: frame)
        continue
      }
      hasNoFall = true
      guard try giveUpForObjection(mapping, judge) else { return }
      text = DraftText(rules, in: frame)
    }
  }

  /// Gives up what makes a value fall within a process; false where none does.
  private mutating func giveUpForFall(_ mapping: LogMapping) throws(ReadingError) -> Bool {
    let symbols = TraceSymbols()
    let names = ServerAliases(symbols: symbols)
    var trial = DraftTrial()
    for file in 0..<fileCount { trial.read(try open(file), mapping, symbols, names) }
    guard let fall = trial.worst, let rule = text.rule(at: fall.rule) else { return false }
    rules[rule].give(up: fall)
    return true
  }

  /// Gives up what a check would hold against the logs, but for what the lines say in plain words; false where there is no more.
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
    // To blame is the rule that takes part in most, and of two the one that says least.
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

  private func isPlain(_ objection: DraftObjection, _ hearing: DraftHearing) -> Bool {
    guard let line = hearing.rules(of: objection).first, let rule = text.rule(at: line) else { return false }
    let isNamed = frame.namesServers || rules[rule].holes.values.contains("{server}")
    return isNamed
      && hearing.isPlain(objection, rules[rule], namesMayReturn: frame.layout.testBeginning == nil)
  }
}

extension DraftRule {
  /// Takes away what the log itself speaks against.
  fileprivate mutating func give(up fall: DraftTrial.Fall) {
    let file = ReadingError.escape(fall.file.split(separator: "/").last.map(String.init) ?? fall.file)
    let place = "from \(fall.from) to \(fall.to) at \(file):\(fall.line)"
    switch event {
    case .observed, .committed, .applied:
      question =
        "{\(fall.field)} decreases \(place). Is it the logging server's own value, and is there a rule with event: start for restarts?"
    default:
      drop(fall.field, because: "{\(fall.field)} is omitted because it would decrease \(place).")
    }
  }

  /// Takes away that by which a check would report a violation, given in words.
  fileprivate mutating func give(up words: String) {
    if event == .roleChanged, holes.values.contains("{currentTerm}") {
      drop(
        "currentTerm",
        because: "Did this happen? If so, write {currentTerm} for the term. With it, check reports \(words).")
    } else {
      question =
        "Did this happen? With this rule, check reports \(words). If it did not happen, the line means something else."
    }
  }
}
