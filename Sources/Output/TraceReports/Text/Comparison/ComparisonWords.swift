package import RaftTraceChecker
import TraceFormat
import TraceWording

/// Describes the content of two traces, each with its own names.
package struct ComparisonWords {
  @Indirect private(set) var context: ComparisonContext
  private let sentences: Sides<Sentences>

  package init(_ context: ComparisonContext) {
    self.context = context
    sentences = context.sides.map { Sentences(withTraceNames: $0.symbols) }
  }

  /// The server's name in A, or else in B.
  package func name(_ server: ServerComparison) -> String {
    let name =
      server.server.a.map { sentences.a.name($0) } ?? server.server.b.map { sentences.b.name($0) } ?? "?"
    guard let group = server.group.a ?? server.group.b, hasGroups(server) else { return name }
    let side: ComparedSide = server.group.a == nil ? .b : .a
    return "\(sentences[side].name(group))/\(name)"
  }

  /// The server's name in B, if it differs from its name in A.
  func otherName(_ server: ServerComparison) -> String? {
    guard let a = server.server.a, let b = server.server.b else { return nil }
    let name = sentences.b.name(b)
    return name == sentences.a.name(a) ? nil : name
  }

  private func hasGroups(_ server: ServerComparison) -> Bool {
    let side: ComparedSide = server.group.a == nil ? .b : .a
    return server.group[side] != TraceSymbols.defaultGroup
  }

  /// Describes a side's event, or says that the side has ended.
  package func sentence(_ event: TraceEvent?, _ side: ComparedSide, of server: ServerComparison) -> String {
    guard let event else {
      return server.server[side] == nil ? "has no such server" : "has no more events for this server"
    }
    let label =
      event.kind == .observed
      ? observation(event, side)
      : EventLabels(sentences[side]).label(event, term: event.observation.currentTerm)
    return "\(sentences[side].name(event.server)) \(label)"
  }

  /// Describes an observation by its values.
  private func observation(_ event: TraceEvent, _ side: ComparedSide) -> String {
    let columns = ComparedColumn.allCases.compactMap { column -> String? in
      text(column, ComparedState(event), side).map { "\(column.rawValue) \($0)" }
    }
    return columns.isEmpty ? "is observed" : "shows " + columns.joined(separator: ", ")
  }

  /// A short location: `A:17`, or `A n2.log:17` if the side has several files.
  func place(_ position: SourcePosition, _ side: ComparedSide) -> String {
    guard context.sides[side].inputs.count > 1 || context.sides[side].symbols.located(position) != position
    else {
      let state = position.state > 0 ? "#\(position.state)" : ""
      return "\(side.rawValue):\(position.line)\(state)"
    }
    let whole = sentences[side].location(position)
    return "\(side.rawValue) " + (whole.split(separator: "/").last.map(String.init) ?? whole)
  }

  func location(_ position: SourcePosition, _ side: ComparedSide) -> String {
    sentences[side].location(position)
  }

  /// A column of a server's state; nil if it is unknown.
  func text(_ column: ComparedColumn, _ state: ComparedState, _ side: ComparedSide) -> String? {
    switch column {
    case .role: DrawnRole(state.shown).word
    case .term: state.shown.term.text
    case .votedFor: state.votedFor.value.map { $0.map { sentences[side].name($0) } ?? "none" }
    case .leader: state.leader.value.map { $0.map { sentences[side].name($0) } ?? "none" }
    case .log:
      state.lastLogIndex.value.map { position($0, state.lastLogTerm) }
        ?? state.shown.lastLogIndex.text
    case .commitIndex: state.shown.commitIndex.text
    }
  }

  /// A field that differs, with both values: `leaderCommit (A 3, B 4)`.
  package func text(_ difference: FieldDifference) -> String {
    let a = text(difference.values.a, .a)
    let b = text(difference.values.b, .b)
    return "\(difference.field.name) (A \(a), B \(b))"
  }

  func text(_ value: ComparedValue, _ side: ComparedSide) -> String {
    switch value {
    case .number(let number): "\(number)"
    case .flag(let flag): flag ? "yes" : "no"
    case .role(let role): role.word
    case .server(let server): server.map { sentences[side].name($0) } ?? "none"
    case .configuration(let id): sentences[side].phrase(id)
    case .hash(let hash): sentences[side].phrase(hash)
    case .name(let name): VisibleText.name(context.sides[side].symbols[name])
    case .entries(let entries): list(entries, side)
    case .entry(let entry): phrase(entry, side)
    case .index(let index, let follower): "\(index) for \(sentences[side].name(follower))"
    case .servers(let servers): "{\(servers.map { sentences[side].name($0) }.joined(separator: ", "))}"
    case .word(let word): word
    }
  }

  /// An entry of a log, as in `entry 5 of term 2 with x=1`.
  private func phrase(_ entry: LogEntry, _ side: ComparedSide) -> String {
    let term = entry.term.value.map { " of term \($0)" } ?? ""
    let payload = entry.payload.value.map { " with \(sentences[side].phrase($0))" } ?? ""
    return "entry \(entry.index)\(term)\(payload)"
  }

  /// An index with its term, as in `5@2`.
  ///
  /// The JSON report has this form too, so programs may parse it.
  private func position(_ index: LogIndex, _ term: Observed<Term>) -> String {
    "\(index)" + (term.value.map { "@\($0)" } ?? "")
  }

  /// The first few entries, as in `5@2, 6@3`.
  private func list(_ entries: [LogEntry], _ side: ComparedSide) -> String {
    let first = entries.prefix(4).map { entry in
      position(entry.index, entry.term) + (entry.payload.value.map { " \(sentences[side].phrase($0))" } ?? "")
    }
    return (first + (entries.count > 4 ? ["…"] : [])).joined(separator: ", ")
  }
}
