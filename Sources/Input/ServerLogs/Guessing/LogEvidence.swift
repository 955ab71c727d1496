/// Weighs whether some lines are a log of Raft, or at least a log with errors.
///
/// Prose and source code use the same words, but their lines have no timestamps and do not begin with a server. Other
/// programs elect leaders too, but have no terms and no candidates.
struct LogEvidence {
  /// A number of lines, and how many of them look like log lines rather than prose or code.
  private struct Share {
    var all = 0
    var likeLog = 0
    /// The other lines that a print statement may have written, without a time or a server.
    var prints = 0
  }

  /// A line without a timestamp or a server is a log line only if it has at most this many words.
  private static let shortWordCount = 10
  /// A report of raft-trace quotes events in the words of a log.
  private static let reportOpenings = ["VIOLATES ", "CONFORMS ", "INCONCLUSIVE ", "$ raft-trace "]

  private var rules: RuleBook
  private let isLabOutput: Bool
  private var lines = Share()
  private var electionLines = Share()
  private var roles: Set<Role> = []
  private var hasVotes = false
  private var hasTerms = false
  private var namesRaft = false
  private var isReport = false
  private var documentLineCount = 0
  private var timedLineCount = 0
  /// Whether a plain print shows a role or a vote.
  private var printsElection = false
  /// Whether any log line has a term, even if it is not about an election.
  private var mentionsTerms = false
  /// The shapes of the plain prints that show no state.
  private var printedShapes: Set<String> = []

  init(_ texts: [ArraySlice<UInt8>], _ lexicon: Lexicon) {
    let sample = LogSample(texts, names: PlainNames.all(in: texts), lexicon: lexicon)
    rules = RuleBook(style: StyleSurvey([sample]).style, lexicon: lexicon)
    isLabOutput = sample.isLabOutput
    for (line, text) in zip(sample.lines, sample.texts) { add(line, text: Array(text.prefix(4096))) }
  }

  private mutating func add(_ line: GuessedLine, text: [UInt8]) {
    lines.all += 1
    if Self.reportOpenings.contains(where: { text.starts(with: $0.utf8) }) { isReport = true }
    if line.hasTimestamp || line.fields.isRecord { timedLineCount += 1 }
    if !line.hasTimestamp, Self.isMarkdown(text) { documentLineCount += 1 }
    let isPrint = !line.hasTimestamp && Self.mayBePrint(line, text)
    guard line.mayShowStep else {
      // A program repeats its messages, and a document does not.
      if isPrint, !printedShapes.insert(line.pieces.shape).inserted { lines.prints += 1 }
      return lines.likeLog += line.hasTimestamp ? 1 : 0
    }
    let rule = rules.match(line)?.rule
    let hasTerm = rule?.hasTerm == true
    let words = Phrase(line.pieces).words
    let isLikeLog =
      rule?.isFromFields == true
      || !Self.isCodeOrRequest(text)
        && (line.hasTimestamp || line.fields.isRecord || Self.isTerse(line, rule, words, text))
    if isLikeLog { lines.likeLog += 1 } else if isPrint { lines.prints += 1 }
    if isLikeLog, hasTerm, words.contains("term") { mentionsTerms = true }
    guard let rule else { return }
    var role = rule.role
    switch rule.events[0].name {
    case .leaderObserved: role = .leader
    case .voteGranted: hasVotes = hasVotes || isLikeLog
    case .messageSent, .messageReceived:
      let wording = Array(words.joined(separator: " ").utf8)
      let isAboutVote = Platform.firstOffset(of: "vote", in: wording.span) != nil
      // Many programs send heartbeats.
      guard hasTerm || isAboutVote || Platform.firstOffset(of: "append", in: wording.span) != nil else {
        return
      }
      role = isAboutVote ? .candidate : .leader
    default: if role == nil, !rule.slots.contains(.mention(.election)) { return }
    }
    electionLines.all += 1
    guard isLikeLog else {
      if isPrint {
        electionLines.prints = electionLines.prints + 1
        printsElection = true
      }
      return
    }
    electionLines.likeLog += 1
    if let role { roles.insert(role) }
    namesRaft = namesRaft || words.contains("raft")
    // ZooKeeper and Kafka's partitions have epochs without Raft.
    hasTerms = hasTerms || hasTerm && !words.contains("epoch")
  }

  /// Whether the lines look like a log and show a term with a role or vote, or several roles and votes.
  var showsRaftLog: Bool {
    if isLabOutput { return true }
    guard !isDocument else { return false }
    let kinds = roles.count + (hasVotes ? 1 : 0)
    if printsTerms, printsElection || kinds > 0, lines.prints > 0,
      (electionLines.likeLog + electionLines.prints) * 3 >= electionLines.all * 2
    {
      return true
    }
    // A leader and its term among other output, such as that of a compiler.
    let showsElection = hasTerms && roles.contains(.leader)
    guard lines.likeLog * 4 >= lines.all || showsElection, electionLines.likeLog * 3 >= electionLines.all * 2
    else {
      return false
    }
    return hasTerms && kinds > 0 || kinds > 1 && (namesRaft || roles.contains(.candidate))
  }

  /// Whether the lines look like a log or like plain prints, and some have a term.
  var printsTerms: Bool { !isDocument && mentionsTerms && (lines.likeLog + lines.prints) * 4 >= lines.all }

  private var isDocument: Bool {
    let hasMarkup = documentLineCount >= 2 && documentLineCount * 25 >= lines.all
    return isReport || hasMarkup && timedLineCount * 2 < lines.all
  }

  /// Whether the first bytes of a text are a log with a warning, an error or a known cause.
  ///
  /// Documents and source code quote errors too, but few of their lines have a timestamp or a level.
  static func hasErrors(_ sample: [UInt8]) -> Bool {
    guard !BinaryContent.begins(sample[...]) else { return false }
    var lines = Share()
    var errors = 0
    var documentLines = 0
    var hasCause = false
    for line in sample.split(separator: UInt8(ascii: "\n")) {
      let text = Array(line.prefix(ErrorMessage.lengthMaximum))
      if reportOpenings.contains(where: { text.starts(with: $0.utf8) }) { return false }
      let level = LineHeader(text.span)?.level
      let hasTime = LineHeader.timestamp(of: text.span) != nil
      if !hasTime, isMarkdown(text) || isCodeOrRequest(text) && level == nil { documentLines += 1 }
      // The frames of a stack trace are indented.
      guard hasTime || level != nil || text[0] > UInt8(ascii: " ") else { continue }
      let cause = hasCause ? nil : CauseFilter.builtIn.match(text, level: level ?? .warning)?.cause
      if let effect = cause?.effect, [.stops, .excludes, .cuts, .blocksWrites].contains(effect) {
        hasCause = true
      }
      if cause?.effect.isNetworkFailure == true, RaftWords.mayShowState(text.span) { hasCause = true }
      let isError = cause?.isProblem ?? (level.isKnownAbove(.routine))
      lines.all += 1
      if hasTime || level != nil { lines.likeLog += 1 }
      if isError { errors += 1 }
      if errors > 0, lines.all >= 1000 { break }
    }
    let isLog = lines.likeLog * 5 >= lines.all || lines.likeLog >= 3 && lines.all <= 100
    // A collector's prefix, once removed, may have held the only timestamps of a paste.
    if hasCause, documentLines == 0, lines.all <= 60 { return true }
    return errors > 0 && isLog && (documentLines < 3 || documentLines * 4 < lines.likeLog)
  }

  /// Whether a line begins with a server, or is a few words with a term, and is not prose.
  private static func isTerse(_ line: GuessedLine, _ rule: LineRule?, _ words: [String], _ text: [UInt8])
    -> Bool
  {
    guard !isProse(words, text) else { return false }
    let beginsWithServer =
      rule?.slots.prefix(3).contains(.field(.event(.server))) == true
      || LogStyle().server(in: line, Phrase(line.wording)) ?? .max <= 3
    return beginsWithServer || rule?.hasTerm == true && words.count <= shortWordCount
  }

  /// Whether a line is a few words that are neither prose nor code: `Voted for 1`.
  private static func mayBePrint(_ line: GuessedLine, _ text: [UInt8]) -> Bool {
    guard text.first?.isLetter == true, !text.contains(where: { $0.isOne(of: "(){};\"`") }),
      !isCodeOrRequest(text)
    else { return false }
    let words = Phrase(line.pieces).words
    return 2...shortWordCount ~= words.count && !isProse(words, text)
  }

  private static func isProse(_ words: [String], _ text: [UInt8]) -> Bool {
    words.count > 2 * shortWordCount
      || words.contains { ["then", "which", "would", "might", "suppose", "this", "that"].contains($0) }
      || ["- ", "* ", "> ", "#", "|", "1. ", "("].contains { text.starts(with: $0.utf8) }
  }

  /// Whether a line is a heading or a table's row in Markdown, or opens a block of source code.
  private static func isMarkdown(_ text: [UInt8]) -> Bool {
    ["# ", "## ", "### ", "| "].contains { text.starts(with: $0.utf8) }
      // The line ends in `) {`.
      || text.reversed().starts(with: "{ )".utf8)
  }

  private static func isCodeOrRequest(_ text: [UInt8]) -> Bool {
    let code = text.drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
    return ["//", "/*", "\"", "#\""].contains { code.starts(with: $0.utf8) }
      || ["%d", "%v", "%s", "(\"", " HTTP/"].contains { text.span.contains(phrase: Array($0.utf8)) }
  }
}
