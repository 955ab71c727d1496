import RaftTraceChecker
import TraceFormat

/// The story of a step that lines contradict, under assumptions that the trace does not declare.
extension RunStory {
  mutating func describe(_ suspicion: Finding, in report: CheckReport, _ sentences: Sentences) {
    guard let faulty = suspicion.recorded else { return }
    let words = sentences.words(for: faulty)
    told = Story(of: faulty.refutation, as: .probablyWrong, report)
    describe(faulty.refutation, sentences)
    headline = words.probableFault + (report.groups > 1 ? " (group \(sentences.name(faulty.group)))" : "")
    isSuspicion = true
    cause = nil
    remarks = [words.explanation] + suspicion.otherDoubts.asList
    advice = faulty.hint
  }
}
