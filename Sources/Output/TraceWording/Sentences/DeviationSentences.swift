package import RaftTraceChecker

/// The wording of a deviation, which is a step that differs from the paper but is not proven unsafe.
package struct DeviationSentences {
  package let deviation: ReplayDeviation
  package let sentences: Sentences
  /// Whether each sentence begins with its Raft group, because the trace has several.
  package let namesGroups: Bool

  package init(deviation: ReplayDeviation, sentences: Sentences, namesGroups: Bool) {
    self.deviation = deviation
    self.sentences = sentences
    self.namesGroups = namesGroups
  }

  package static func all(in report: CheckReport, _ sentences: Sentences) -> [DeviationSentences] {
    report.deviations.map {
      DeviationSentences(deviation: $0, sentences: sentences, namesGroups: report.groups > 1)
    }
  }

  /// The clause that counts the deviations of a report; nil if it has none.
  package static func summary(of report: CheckReport) -> String? {
    guard let count = report.conformance?.deviationCount, count > 0 else { return nil }
    return "\(Numerals.count(count, "deviation")) from the paper"
  }

  package var name: String { deviation.rule.name }

  /// The text after "warning:".
  package var title: String {
    let count = deviation.count == 1 ? "a deviation" : "\(Numerals.grouped(deviation.count)) deviations"
    return "\(count) from the rule that \(deviation.rule.sentence)"
  }

  /// Whether no reading of the steps can break safety.
  var isCertainlyHarmless: Bool { doubtfulLine == nil }

  private var doubtfulLine: BrokenRule? {
    deviation.lines.compactMap { BrokenRule($0, sentences) }.first { $0.refutation.mayBeHarmful }
  }

  /// Why the steps are not a violation.
  package var reason: String {
    guard let doubtfulLine else { return "This cannot break safety. " + (deviation.rule.harmlessness ?? "") }
    if let doubt = doubtfulLine.alternatives { return "\(doubt) Only the second can break safety." }
    return "This can break safety, but the check traced no damage to it. " + (deviation.rule.harm ?? "")
  }

  /// How to accept the steps; nil if no dialect parameter does.
  package var advice: String? {
    // That rule's parameter also excuses every loss of a server's state.
    let condition =
      deviation.rule == .matchDoesNotFall
      ? "servers may return with empty disks" : "this is intended"
    return deviation.dialect.map { "If \(condition), pass --dialect \($0)." }
  }

  /// What the server did on a line, with the values, without a full stop.
  package func sentence(_ line: Finding) -> String {
    let group = namesGroups ? "group \(sentences.name(line.group)): " : ""
    let step = BrokenRule(line, sentences)?.cause.map { String($0.dropLast()) } ?? sentences.fault(line)
    let absence = line.missingStep.map { "; \(sentences.absence(of: $0))" } ?? ""
    return group + step + sentences.caller(of: line.position) + absence
  }

  /// Counts the lines that are not shown; nil if all are.
  package func remainder(after shown: Int) -> String? {
    deviation.count > shown ? "and \(Numerals.count(deviation.count - shown, "more line"))" : nil
  }

  /// The whole warning as lines of plain text.
  package var lines: [String] {
    ["warning: \(title) [\(name)]"]
      + deviation.lines.map { "\(sentences.location($0.position)): \(sentence($0))" }
      + [remainder(after: deviation.lines.count), reason, advice].compactMap { $0 }
  }
}
