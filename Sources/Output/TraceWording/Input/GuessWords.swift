package import RaftTraceChecker
import TraceFormat

/// The words with which every output says that a result rests on a guess.
package enum GuessWords {
  package static let condition = "if these lines mean what they say"
  package static let remark = "The meaning of the lines was guessed."
  package static let option = "--trust-guess"
}

extension CheckReport {
  /// A finding, with the condition under which it holds if it rests on a guess.
  package func qualified(_ clause: String) -> String {
    isConditional ? "\(GuessWords.condition), \(clause)" : clause
  }

  /// The word before the name of a violated property.
  package var violationWord: TextSpan {
    isConditional ? TextSpan("SUSPECTED", .undecided) : TextSpan("VIOLATES", .violated)
  }

  /// The label of the further violated properties.
  package var alsoViolatedLabel: String { isConditional ? "Also suspected:" : "Also violated:" }
}

extension ReportContext {
  private static let quotationMaximum = 300

  /// The log's own text of a guessed line that a finding cites.
  package func text(ofLine position: SourcePosition) -> String? {
    guard !quotations.isEmpty, let line = quotations[symbols.describe(position)] else { return nil }
    let words = line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return ClippedText.end(VisibleText.escaped(words), limit: Self.quotationMaximum)
  }

  /// The same text in quotation marks.
  package func quotation(ofLine position: SourcePosition) -> String? {
    text(ofLine: position).map { "“\($0)”" }
  }
}
