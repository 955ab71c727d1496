import LoggedErrors
import TraceEvents
import TraceIO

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

    mutating func count(isLikeLog: Bool, isPrint: Bool) {
      if isLikeLog { likeLog += 1 } else if isPrint { prints += 1 }
    }
  }

  /// What a line about an election shows.
  private struct ElectionTopic {
    /// The role that some server has.
    let role: Role?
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
    if Self.opensReport(text) { isReport = true }
    if line.hasTimestamp || line.fields.isRecord { timedLineCount += 1 }
    if !line.hasTimestamp, Self.isMarkdown(text) { documentLineCount += 1 }
    let isPrint = !line.hasTimestamp && Self.mayBePrint(line, text)
    guard line.mayShowStep else {
      // A program repeats its messages, and a document does not.
      if isPrint, !printedShapes.insert(line.pieces.shape).inserted { lines.prints += 1 }
      if line.hasTimestamp { lines.likeLog += 1 }
      return
    }
    let rule = rules.match(line)?.rule
    let words = Phrase(line.pieces).words
    let isLikeLog = Self.isLikeLog(line, rule, words, text)
    lines.count(isLikeLog: isLikeLog, isPrint: isPrint)
    guard let rule else { return }
    if isLikeLog, rule.hasTerm, words.contains("term") { mentionsTerms = true }
    if isLikeLog, rule.events[0].name == .voteGranted { hasVotes = true }

    guard let topic = Self.electionTopic(of: rule, words) else { return }
    electionLines.all += 1
    electionLines.count(isLikeLog: isLikeLog, isPrint: isPrint)
    guard isLikeLog else {
      if isPrint { printsElection = true }
      return
    }
    if let role = topic.role { roles.insert(role) }
    if words.contains("raft") { namesRaft = true }
    // ZooKeeper and Kafka's partitions have epochs without Raft.
    if rule.hasTerm, !words.contains("epoch") { hasTerms = true }
  }

  /// Nil for a line that says nothing about elections or leaders.
  private static func electionTopic(of rule: LineRule, _ words: [String]) -> ElectionTopic? {
    switch rule.events[0].name {
    case .leaderObserved: return ElectionTopic(role: .leader)
    case .voteGranted: return ElectionTopic(role: rule.role)
    case .messageSent, .messageReceived:
      let wording = Array(words.joined(separator: " ").utf8)
      if Platform.firstOffset(of: "vote", in: wording.span) != nil { return ElectionTopic(role: .candidate) }
      // Many programs send heartbeats.
      guard rule.hasTerm || Platform.firstOffset(of: "append", in: wording.span) != nil else { return nil }
      return ElectionTopic(role: .leader)
    default:
      guard rule.role != nil || rule.slots.contains(.mention(.election)) else { return nil }
      return ElectionTopic(role: rule.role)
    }
  }

  // MARK: - Conclusions

  /// Whether the lines look like a log and show a term with a role or vote, or several roles and votes.
  var showsRaftLog: Bool {
    if isLabOutput { return true }
    guard !isDocument else { return false }
    return printsRaft || logsRaft
  }

  /// The number of roles that log lines show; votes count as one more.
  private var kindCount: Int { roles.count + (hasVotes ? 1 : 0) }

  /// Whether the lines show Raft if the plain prints count as log lines.
  private var printsRaft: Bool {
    guard printsTerms, lines.prints > 0, printsElection || kindCount > 0 else { return false }
    return (electionLines.likeLog + electionLines.prints) * 3 >= electionLines.all * 2
  }

  private var logsRaft: Bool {
    // A leader and its term among other output, such as that of a compiler.
    let showsElection = hasTerms && roles.contains(.leader)
    guard lines.likeLog * 4 >= lines.all || showsElection else { return false }
    guard electionLines.likeLog * 3 >= electionLines.all * 2 else { return false }
    if hasTerms { return kindCount > 0 }
    return kindCount > 1 && (namesRaft || roles.contains(.candidate))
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
    var tally = ErrorTally()
    for line in sample.split(separator: UInt8(ascii: "\n")) {
      let text = Array(line.prefix(ErrorMessage.lengthMaximum))
      if opensReport(text) { return false }
      tally.add(text)
      if tally.hasSeenEnough { break }
    }
    return tally.showsErrorLog
  }

  /// The counts by which `hasErrors` decides.
  private struct ErrorTally {
    private var lines = Share()
    private var errorCount = 0
    private var documentLineCount = 0
    /// Whether a line has a known cause that harms a cluster.
    private var hasCause = false

    var hasSeenEnough: Bool { errorCount > 0 && lines.all >= 1000 }

    var showsErrorLog: Bool {
      // A collector's prefix, once removed, may have held the only timestamps of a paste.
      if hasCause, documentLineCount == 0, lines.all <= 60 { return true }
      let isShortLog = lines.likeLog >= 3 && lines.all <= 100
      let isLog = lines.likeLog * 5 >= lines.all || isShortLog
      let isDocument = documentLineCount >= 3 && documentLineCount * 4 >= lines.likeLog
      return errorCount > 0 && isLog && !isDocument
    }

    mutating func add(_ text: [UInt8]) {
      let level = LineHeader(text.span)?.level
      let hasTime = LineHeader.timestamp(of: text.span) != nil
      if !hasTime, Self.isOfDocument(text, hasLevel: level != nil) { documentLineCount += 1 }
      let isLikeLog = hasTime || level != nil
      // The frames of a stack trace are indented.
      guard isLikeLog || text[0] > UInt8(ascii: " ") else { return }
      let cause = hasCause ? nil : CauseFilter.builtIn.match(text, level: level ?? .warning)?.cause
      if let effect = cause?.effect {
        if [.stops, .excludes, .cuts, .blocksWrites].contains(effect) { hasCause = true }
        if effect.isNetworkFailure, RaftWords.mayShowState(text.span) { hasCause = true }
      }
      let isError = cause?.isProblem ?? level.isKnownAbove(.routine)
      lines.all += 1
      if isLikeLog { lines.likeLog += 1 }
      if isError { errorCount += 1 }
    }

    private static func isOfDocument(_ text: [UInt8], hasLevel: Bool) -> Bool {
      if LogEvidence.isMarkdown(text) { return true }
      return !hasLevel && LogEvidence.isCodeOrRequest(text)
    }
  }

  // MARK: - What one line looks like

  private static func opensReport(_ text: [UInt8]) -> Bool {
    reportOpenings.contains { text.starts(with: $0.utf8) }
  }

  private static func isLikeLog(_ line: GuessedLine, _ rule: LineRule?, _ words: [String], _ text: [UInt8])
    -> Bool
  {
    if rule?.isFromFields == true { return true }
    if isCodeOrRequest(text) { return false }
    return line.hasTimestamp || line.fields.isRecord || isTerse(line, rule, words, text)
  }

  /// Whether a line begins with a server, or is a few words with a term, and is not prose.
  private static func isTerse(_ line: GuessedLine, _ rule: LineRule?, _ words: [String], _ text: [UInt8])
    -> Bool
  {
    guard !isProse(words, text) else { return false }
    if rule?.slots.prefix(3).contains(.field(.event(.server))) == true { return true }
    if let place = LogStyle().server(in: line, Phrase(line.wording)), place <= 3 { return true }
    return rule?.hasTerm == true && words.count <= shortWordCount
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
