package import RaftTraceChecker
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
  /// The options with which `check` decides; empty if none can.
  package var decidingOptions: [String] { declarations.flatMap(\.options) }

  /// What those options declare, as a clause that begins with "If".
  package func condition(by sentences: Sentences) -> String? {
    let clauses = declarations.map { $0.clause(sentences) }
    return clauses.isEmpty ? nil : "If \(Numerals.list(clauses, "and"))"
  }

  var others: String? {
    guard otherCount > 0 else { return nil }
    return "\(Numerals.count(otherCount, "more step")) \(otherCount == 1 ? "lacks" : "lack") support."
  }

  private var declarations: [(options: [String], clause: (Sentences) -> String)] {
    let all: [(Assumptions, [String], (Sentences) -> String)] = [
      (.voters, ["--voters", "\(voters.count)"], { "\($0.names(voters)) are the voters" }),
      isPrinted
        ? (.completeness, ["--dialect", "isComplete=true"], { _ in "every step has its line" })
        : (.completeness, ["--complete"], { _ in "no line is missing" }),
      (.order, ["--dialect", "isOrdered=true"], { _ in "the lines are in order" }),
    ]
    return all.filter { deciding?.isDisjoint(with: $0.0) == false }.map { ($0.1, $0.2) }
  }
}
