package import TraceEvents

/// A violation that the checker finds when a drafted mapping reads the logs it was drafted from.
package struct DraftObjection: Sendable {
  /// The violated property, as the report names it.
  package let rule: String
  /// The contradiction in one sentence, without a full stop.
  package let sentence: String
  /// The lines that show the violation, in reading order.
  package let lines: [SourcePosition]
  /// Whether two lines of the same kind prove it, such as two leaders in one term.
  package let isOfTwoLines: Bool

  package init(rule: String, sentence: String, lines: [SourcePosition], isOfTwoLines: Bool) {
    self.rule = rule
    self.sentence = sentence
    self.lines = lines
    self.isOfTwoLines = isOfTwoLines
  }
}

/// Checks the events that a drafted mapping produces.
package protocol DraftJudge {
  /// Processes the next event of the log numbered `file`.
  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, file: Int)
  /// Ends the check and returns the violations found.
  mutating func finish() -> [DraftObjection]
}
