package import RaftModel
package import RaftTraceChecker
package import TraceFormat

/// A run in which each line says only what changed; only a start shows a state.
package struct ChangeRecording {
  package var events: [TraceEvent] = []
  package let symbols = TraceSymbols()

  /// - Parameters:
  ///   - messages: the types of messages that have lines too.
  ///   - showsState: whether each line has the whole state.
  package init(
    _ steps: [ModelStep], of model: RaftModel, messages: Set<MessageType> = [], showsState: Bool = false
  ) {
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(model.initialState)
    for step in steps { trace.record(step) }
    var terms: [ServerID: Term] = [:]
    for whole in trace.events {
      let term = whole.termAfter
      let hasNewTerm = term.map { terms.updateValue($0, forKey: whole.server) != $0 } ?? false
      let message = whole.message.flatMap { messages.contains($0.body.type) ? whole.kind : nil }
      guard let kind = Self.change(in: whole.kind) ?? message ?? (hasNewTerm ? .observed : nil) else {
        continue
      }
      let line = SourcePosition(file: whole.position.file, line: UInt32(events.count + 1))
      var event = TraceEvent(server: whole.server, position: line, kind: kind)
      if hasNewTerm || kind.name == .roleChanged { event.observation.currentTerm = Observed(term) }
      // A role belongs to a term, so the line of a new term repeats it.
      if hasNewTerm { event.observation.role = whole.observation.role }
      if kind == .start || showsState { event.observation = whole.observation }
      events.append(event)
    }
  }

  private static func change(in kind: EventKind) -> EventKind? {
    switch kind {
    case .start, .crash, .roleChanged, .voteDecided, .entriesAppended, .logTruncated, .snapshotTaken,
      .snapshotInstalled:
      kind
    case .committed(let commit): .committed(CommitAdvance(index: commit.index))
    default: nil
    }
  }

  package var text: String {
    var writer = NativeTraceWriter(symbols: symbols, dialect: .undeclared, fileName: BehaviorTrace.fileName)
    for var event in events {
      event.position.line = 0
      writer.write(event)
    }
    return String(decoding: writer.takeBytes(), as: UTF8.self)
  }

  /// Checks the lines as written, unless they are declared to be complete.
  package func check(isDeclared: Bool = false) -> CheckReport {
    var dialect = SourceDialect.undeclared
    if isDeclared { dialect.isComplete = true }
    return TraceBuilder.check(events, dialect, symbols)
  }
}
