import RaftTraceChecker
import TraceFormat

extension Doubt {
  /// What the lines seem to show, as a clause.
  func claim(by sentences: Sentences) -> String {
    if let faulty = suspicion?.faulty, faulty.clash == nil { return sentences.words(for: faulty).fault }
    return sentences.explanation(of: finding).headline
  }

  /// The first and the last lines of its proof.
  func lines(_ symbols: TraceSymbols) -> [SourcePosition] {
    if let suspicion { return [symbols.located(suspicion.faulty.step.position)] }
    let all = witnesses.map { symbols.located($0.position) }.uniqued
    return (all.prefix(1) + all.suffix(2)).uniqued.sorted()
  }

  func remedy(by sentences: Sentences) -> String {
    if let suspicion, let condition = EveryStep(sentences.symbols).condition(deciding: suspicion) {
      return EveryStep.advice(condition)
    }
    let needsOrder = suspicion?.deciding?.contains(.order) == true
    return
      "To decide, the input must show \(needsOrder ? "all servers' steps in one file, in true order" : need)."
  }
}
