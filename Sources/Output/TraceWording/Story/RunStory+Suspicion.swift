import RaftTraceChecker
import TraceFormat

/// The story of a step that lines contradict, under assumptions that the trace does not declare.
extension RunStory {
  mutating func describe(_ suspicion: SuspectedStep, in report: CheckReport, _ sentences: Sentences) {
    let faulty = suspicion.faulty
    let words = sentences.words(for: faulty)
    told = Story(of: faulty.refutation, as: .probablyWrong, report)
    describe(faulty.refutation, sentences)
    headline = words.probableFault + (report.groups > 1 ? " (group \(sentences.name(faulty.group)))" : "")
    isSuspicion = true
    cause = nil
    remarks = [words.explanation] + suspicion.others.asList
    advice = faulty.hint
  }
}

extension SuspectedStep {
  var others: String? {
    guard otherCount > 0 else { return nil }
    return "\(Numerals.count(otherCount, "more step")) \(otherCount == 1 ? "lacks" : "lack") support."
  }
}
