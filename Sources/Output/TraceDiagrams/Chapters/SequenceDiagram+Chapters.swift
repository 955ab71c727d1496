import RaftTraceChecker
import TraceFormat

extension ChapterScript {
  /// The rows and the final state, as the elements of a sequence diagram.
  ///
  /// - Parameter isBare: whether the final state is left out, as all prose is.
  func elements(isBare: Bool) -> [(element: SequenceDiagram.Element, staging: SequenceDiagram.Staging)] {
    let lines = LinePlaces(words.sentences.symbols)
    let told = rows.map { row in
      let endsPartition =
        if case .note(_, let fact) = row.content { fact.kind == .isReconnected } else { false }
      let isInPartition = row.line != nil || row.isArrow ? !row.stage.cutOff.isEmpty || endsPartition : false
      let sources = row.line.map { lines.location($0, isNamed: true) }.asList
      return (element(of: row), SequenceDiagram.Staging(isInPartition: isInPartition, sources: sources))
    }
    return told + (isBare ? [] : [(Self.across(words.ending), SequenceDiagram.Staging())])
  }

  private func element(of row: Row) -> SequenceDiagram.Element {
    switch row.content {
    case .arrow(let source, let destination):
      .arrow(SequenceDiagram.Arrow(from: source, to: destination, requesting: row.text))
    case .note(let lane, _): .note(SequenceDiagram.Note(participant: lane, lines: [row.text], witness: nil))
    case .across: Self.across(row.text)
    }
  }

  private static func across(_ text: String) -> SequenceDiagram.Element {
    .note(SequenceDiagram.Note(participant: 0, lines: [text], witness: nil, isAcross: true))
  }
}

extension SequenceDiagram.Arrow {
  /// A request that has arrived.
  init(from source: Int, to destination: Int, requesting label: String) {
    self.init(
      source: source, destination: destination, label: label, fate: .arrived, isResponse: false,
      isDelayed: false, witness: nil)
  }
}
