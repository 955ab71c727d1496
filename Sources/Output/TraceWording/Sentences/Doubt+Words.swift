import RaftTraceChecker
import TraceFormat

extension Doubt {
  /// What the lines seem to show, as a clause.
  func claim(by sentences: Sentences) -> String {
    switch subject {
    case .violation(let violation): sentences.explanation(of: violation).headline
    case .step(let step): sentences.fault(step)
    }
  }

  /// The first and the last lines of its proof.
  func lines(_ symbols: TraceSymbols) -> [SourcePosition] {
    let all = witnesses.map { symbols.located($0.position) }.uniqued
    return (all.prefix(1) + all.suffix(2)).uniqued.sorted()
  }

  var remedy: String { "To decide, the input must show \(need)." }
}
