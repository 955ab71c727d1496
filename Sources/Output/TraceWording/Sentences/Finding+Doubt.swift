import RaftTraceChecker
import TraceFormat

/// The words for a finding whose needs are not granted.
extension Finding {
  /// What the lines seem to show, as a clause.
  func claim(by sentences: Sentences) -> String {
    if isRecorded, violation == nil { return sentences.words(for: self).fault }
    return sentences.explanation(of: self).headline
  }

  /// The first and the last lines of its proof.
  func doubtedLines(_ symbols: TraceSymbols) -> [SourcePosition] {
    if isRecorded { return [symbols.located(step.position)] }
    let all = witnesses.map { symbols.located($0.position) }.uniqued
    return (all.prefix(1) + all.suffix(2)).uniqued.sorted()
  }

  /// The sentence about the further steps that it stands for; nil if there are none.
  var otherDoubts: String? {
    guard unlistedCount > 0 else { return nil }
    return "\(Numerals.count(unlistedCount, "more step")) \(unlistedCount == 1 ? "lacks" : "lack") support."
  }

  func remedy(in recording: Recording) -> String {
    if let condition = EveryStep(recording).condition(deciding: self) {
      return EveryStep.advice(condition)
    }
    let evidence = needs.contains(.order) ? "all servers' steps in one file, in true order" : needs.evidence
    return "To decide, the input must show \(evidence)."
  }
}
