import RaftTraceChecker
import TraceFormat
import TraceWording

/// Lists every line of an excerpt, its wrong step and its damage in the words of the story.
struct ExcerptSteps {
  /// A longer excerpt is told by its story alone.
  private static let lineMaximum = 100

  private var steps: [RunStory.Step] = []
  private let hasSeveralFiles: Bool

  /// Nil unless the result is a short excerpt of a trace.
  init?(_ summary: MinimizationSummary, story: RunStory) {
    guard let excerpt = summary.writtenExcerpt, excerpt.lines.count <= Self.lineMaximum,
      !excerpt.lines.allSatisfy({ $0.event.kind.operation != nil })
    else { return nil }
    let symbols = summary.context.symbols
    let words = StepWords(Sentences(symbols: symbols))
    let decisive = Array(zip(story.told?.steps ?? [], story.steps)).filter { $0.0.part != .origin }
    let damage = summary.minimization.damage?.findings(in: summary.report).first { !$0.isRefutation }
    let isDamageTold = decisive.compactMap(\.0.harm).contains { damage?.hasValues(of: $0) == true }
    var lines = Array(zip(excerpt.lines.map(\.event), excerpt.states(summary.report, symbols)))
    hasSeveralFiles = Set(lines.map(\.0.position.file)).count > 1
    if hasSeveralFiles { lines = Self.byTerm(lines) }
    var earlier: [HistoryKey: KnownState] = [:]
    for (event, state) in lines {
      let before = earlier.updateValue(state, forKey: HistoryKey(event))
      let told = decisive.first { step, _ in
        step.position == event.position && step.facts.contains { $0.server == event.server }
      }
      var step = told?.1 ?? .plain(words.sentence(for: event, from: before, to: state), at: event.position)
      step.isSummary = event.summarizes != nil
      let isRepeated = steps.last?.line == step.line && steps.last?.sentence == step.sentence
      if !isRepeated { steps.append(step) }
    }
    guard let damage, !isDamageTold,
      let last = steps.lastIndex(where: { step in damage.witnesses.contains { $0.position == step.line } })
    else { return }
    steps[last].sentence += " \(damage.name) is now violated."
  }

  /// Each file's lines keep their order.
  private static func byTerm(_ lines: [(TraceEvent, KnownState)]) -> [(TraceEvent, KnownState)] {
    var highest: [FileID: Term] = [:]
    let terms = lines.map { event, known in
      let term = max(highest[event.position.file] ?? .zero, known.state.term.lowerBound ?? .zero)
      highest[event.position.file] = term
      return term
    }
    return lines.indices.sorted { (terms[$0], $0) < (terms[$1], $1) }.map { lines[$0] }
  }

  func write(with list: StoryList, to page: inout TextPage) {
    list.write(steps, to: &page)
    if hasSeveralFiles {
      page.paragraph("Within a term, the order of different files' lines is unknown.", .faint, indent: 2)
    }
    guard steps.contains(where: \.isSummary) else { return }
    page.paragraph("A line with ~ gives a server's state after steps that were removed.", .faint, indent: 2)
  }
}
