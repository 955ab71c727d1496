import RaftTraceChecker
import TraceFormat

/// The story of a step that lines contradict, under assumptions that the trace does not declare.
extension RunStory {
  mutating func describe(_ suspicion: Finding, in report: CheckReport, _ sentences: Sentences) {
    let words = sentences.words(for: suspicion)
    told = Story(of: suspicion, as: .probablyWrong, report)
    describe(suspicion, sentences)
    headline = words.probableFault + (report.groups > 1 ? " (group \(sentences.name(suspicion.group)))" : "")
    isSuspicion = true
    cause = nil
    remarks = [words.explanation] + suspicion.otherDoubts.asList
    advice = suspicion.hint
  }
}
