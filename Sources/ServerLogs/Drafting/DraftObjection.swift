/// What a check holds against the very logs that a mapping was drafted from, as the mapping reads them.
public struct DraftObjection: Sendable {
  /// What is violated, in the word of the report.
  public let rule: String
  /// The clash in one sentence, without a full stop.
  public let sentence: String
  /// The lines on which it rests, in the order in which a person should read them.
  public let lines: [SourcePosition]
  /// Whether two lines of one kind are enough for it, as two leaders of a term.
  public let isOfTwoLines: Bool

  public init(rule: String, sentence: String, lines: [SourcePosition], isOfTwoLines: Bool) {
    self.rule = rule
    self.sentence = sentence
    self.lines = lines
    self.isOfTwoLines = isOfTwoLines
  }
}

/// Checks events that a drafted mapping makes of logs.
public protocol DraftJudge {
  /// Takes in the next event of a log, by the log's number.
  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, file: Int)
  /// Ends the check.
  mutating func finish() -> [DraftObjection]
}
