import RaftTraceChecker
import TraceFormat

extension SpaceTimeScene {
  /// The chapters of a correct run; a lane shows only whether its server is the latest leader, or down.
  init(_ script: ChapterScript) {
    let sentences = script.words.sentences
    let showsLines = script.words.chapters.lines.map { sentences.symbols.located($0).file }.uniqued.count == 1
    self.init(lanes: script.servers.map { Lane(name: sentences.name($0), band: .idle) })
    axis = showsLines ? "line" : ""
    var stage = ChapterScript.Stage.beginning
    for row in script.rows {
      let isCount = row.line == nil && !row.isArrow
      switch row.content {
      case .arrow(let source, let destination): addRequest(from: source, to: destination, row.text)
      case .across: items.append(.count(row.text))
      case .note(let lane, let fact):
        let moment = showsLines ? "\(sentences.symbols.located(fact.line).line)" : nil
        var note = Note(lane: lane, text: row.text, symbol: Self.symbol(of: fact), moment: moment)
        note.lineMaximum = 10
        items.append(.note(note))
      }
      change(from: &stage, to: row.stage, script, isAtNote: !isCount)
    }
  }

  /// Adds an arrow that arrives before anything else happens.
  mutating func addRequest(from source: Int, to destination: Int, _ label: String) {
    items += [.departure(arrows.count), .arrival(arrows.count)]
    arrows.append(
      Arrow(source: source, destination: destination, label: label, course: .delivered, isResponse: false))
  }

  private mutating func change(
    from stage: inout ChapterScript.Stage, to next: ChapterScript.Stage, _ script: ChapterScript,
    isAtNote: Bool
  ) {
    for (lane, server) in script.servers.enumerated() where stage.band(of: server) != next.band(of: server) {
      items.append(.band(lane: lane, next.band(of: server), isAtNote: isAtNote))
    }
    stage = next
  }

  private static func symbol(of fact: ChapterFact) -> DiagramSymbol {
    switch fact.kind {
    case .suffers(.crash): .crash
    case .suffers(.stop): .stop
    case .restarts, .starts: .restart
    case .changesMembers: .membership
    default: .event
    }
  }
}

extension ChapterScript.Stage {
  fileprivate func band(of server: ServerID) -> SpaceTimeScene.Band {
    if down.contains(server) { return .down }
    if cutOff.contains(server) { return .condition(ServerCondition(.cutOff)) }
    return server == leader ? .role(.leader) : .idle
  }
}
