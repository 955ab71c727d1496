package import RaftTraceChecker
package import TraceFormat

/// The rows of a sequence diagram of chapters: their facts, and as many of the requests behind them as fit.
package struct ChapterScript {
  package struct Row {
    package enum Content {
      /// Lanes are indices into `servers`.
      case arrow(from: Int, to: Int)
      case note(lane: Int, ChapterFact)
      /// A sentence about several servers.
      case across
    }

    package let content: Content
    package let text: String
    package var line: SourcePosition?
    /// The servers after this row.
    package let stage: Stage

    package var isArrow: Bool { if case .arrow = content { true } else { false } }
  }

  /// What the rows so far say about the servers.
  package struct Stage: Sendable {
    package static let beginning = Stage()

    package var leader: ServerID?
    package var down: Set<ServerID> = []
    package var cutOff: Set<ServerID> = []
  }

  /// With the notes of its title, its ending and its remarks, a diagram has 25.
  private static let rowMaximum = 22
  private static let noteMaximum = 18

  package let words: ChapterWords
  package let servers: [ServerID]
  package private(set) var rows: [Row] = []
  private var stage = Stage()

  package init(_ chapters: Chapters, _ sentences: Sentences) {
    words = ChapterWords(chapters.fitted(toLines: Self.noteMaximum), sentences)
    servers = words.drawnServers
    let all = words.chapters.all
    let facts = all.flatMap(\.facts)
    let backed = backedFacts(among: facts, room: Self.rowMaximum - all.reduce(0) { $0 + $1.lineCount })
    var number = 0
    for chapter in all {
      forgetFaults(thatMayEndIn: chapter)
      for fact in chapter.facts {
        if backed.contains(number) { rows += arrows(of: fact) }
        add(fact)
        number += 1
      }
      end(chapter)
    }
  }

  /// The sentences on the arrows.
  package var remarks: [String] {
    let requests = words.chapters.all.flatMap(\.facts).flatMap(\.requests)
    guard rows.contains(where: \.isArrow) else { return [] }
    return requests.contains(where: words.chapters.recording.infers)
      ? ["An inferred arrow follows from its receiver's vote or log. Other messages are not drawn."]
      : ["An arrow may stand for several requests. Other messages are not drawn."]
  }

  /// The numbers of the facts whose requests are drawn: repairs, then elections, then commits, each the latest first.
  private func backedFacts(among facts: [ChapterFact], room: Int) -> Set<Int> {
    func rank(_ number: Int) -> Int {
      facts[number].repair != nil ? 0 : facts[number].electedTerm != nil ? 1 : 2
    }
    var room = room
    var backed: Set<Int> = []
    for number in facts.indices.reversed().sorted(by: { rank($0) < rank($1) }) {
      let count = arrows(of: facts[number]).count
      guard count <= room else { continue }
      room -= count
      backed.insert(number)
    }
    return backed
  }

  private func arrows(of fact: ChapterFact) -> [Row] {
    fact.requests.compactMap { request in
      guard let sender = servers.firstIndex(of: request.sender),
        let receiver = servers.firstIndex(of: request.receiver),
        stage.down.isDisjoint(with: [request.sender, request.receiver])
      else { return nil }
      let label = ChapterWords.label(of: request, isInferred: words.chapters.recording.infers(request))
      return Row(content: .arrow(from: sender, to: receiver), text: label, stage: stage)
    }
  }

  private mutating func add(_ fact: ChapterFact) {
    switch fact.kind {
    case .isElected: stage.leader = fact.servers[0]
    case .stepsDown: stage.leader = nil
    case .suffers(.partition): stage.cutOff.formUnion(fact.servers)
    case .suffers where fact.isUndone:
      endOffice(of: fact.servers)
    case .suffers:
      stage.down.formUnion(fact.servers)
    case .restarts: stage.down.subtract(fact.servers)
    case .isReconnected: stage.cutOff.subtract(fact.servers)
    default: break
    }
    if case .restarts = fact.kind { endOffice(of: fact.servers) }
    endOffice(of: stage.down)
    let lane = fact.servers.sole.flatMap(servers.firstIndex)
    let text = lane == nil ? words.sentence(fact) : words.deed(fact)
    rows.append(
      Row(content: lane.map { .note(lane: $0, fact) } ?? .across, text: text, line: fact.line, stage: stage))
  }

  private mutating func endOffice(of servers: some Sequence<ServerID>) {
    if servers.contains(where: { $0 == stage.leader }) { stage.leader = nil }
  }

  /// A fault whose end is only counted must not be drawn beyond it.
  private mutating func forgetFaults(thatMayEndIn chapter: Chapter) {
    let told = Set(chapter.facts.filter(\.isReturn).flatMap(\.servers))
    if chapter.rest.restarts > 0 { stage.down.formIntersection(told) }
    if chapter.rest.reconnections > 0 { stage.cutOff.formIntersection(told) }
  }

  private mutating func end(_ chapter: Chapter) {
    guard let counts = words.joinedCounts(of: chapter) else { return }
    stage = Stage(
      leader: nil, down: Set(chapter.servers.filter(\.isDown).map(\.server)),
      cutOff: Set(chapter.servers.filter(\.isCutOff).map(\.server)))
    rows.append(Row(content: .across, text: counts, stage: stage))
  }
}
