package import RaftTraceChecker
import TraceFormat

extension ChapterWords {
  /// The chapters as the steps of a report.
  package var steps: [RunStory.Step] {
    chapters.all.flatMap { chapter in
      let facts = chapter.facts.map { fact in
        let text = fact.servers.isEmpty ? sentence(fact).withCapital : sentence(fact).asSentenceStart
        return RunStory.Step.plain(text + ".", at: fact.line)
      }
      return facts + joinedCounts(of: chapter).map { RunStory.Step(sentence: $0 + ".") }.asList
    }
  }

  /// The paragraph below the steps.
  package var conclusion: String { ([ending] + remarks).joined(separator: " ") }
}

extension CheckReport {
  /// The chapters of a simulator's or a test's run; nil for a cluster and a model.
  ///
  /// A trace that does not declare its kind is a test's if it has all servers in one order, or records a crash.
  package func chaptersOfTest(in group: GroupID) -> Chapters? {
    guard let chapters = chapters[group], recording.kind != .model else { return nil }
    let seesAllServers = chapters.recording.showsOrder && chapters.finalState.count > 1
    let seemsTest = chapters.recording.isOwnRun && (seesAllServers || chapters.total.crashes > 0)
    return recording.kind == .test || seemsTest && !recording.declaresKind ? chapters : nil
  }
}
