/// A correct run as its pictures tell it: the opening, a few turning points, what lies between them, and the end.
package struct Outline: Sendable {
  /// The facts that one row of a picture tells.
  package struct Stretch: Sendable {
    package enum Kind: Equatable, Sendable {
      case opening
      case point
      case interlude
      /// Too many facts to name.
      case gap(ChapterCounts)
      case closing
    }

    package let kind: Kind
    package var facts: [ChapterFact] = []
    /// The place of its last step among all steps of the run.
    var order: Int
    /// Where it ends.
    package internal(set) var moment = RunMoment()
  }

  /// More facts than this between two points are counted, unless the whole run has few besides its points.
  private static let namedMaximum = 4
  private static let shortRunMaximum = 12

  package private(set) var stretches: [Stretch] = []
  /// Nil unless a part of the run is only counted.
  package private(set) var overview: RoleOverview?
  /// Whether one leader is elected at the first attempt, and nothing disturbs it.
  package let isUneventful: Bool
  private let isShort: Bool

  package init(_ chapters: Chapters, _ notes: TestNotes) {
    let turns = Turns(chapters.facts, chapters.steps)
    isUneventful = turns.isUneventful
    let chosen = TurnChoice(turns.all).points
    let others = turns.all.indices.filter { !chosen.contains($0) }.flatMap { turns.all[$0].facts }
    isShort = others.count { !$0.isCommit } <= Self.shortRunMaximum
    var skipped: [Turn] = []
    for (place, turn) in turns.all.enumerated() {
      if place == 0, turns.hasOpening { add(.opening, endingAt: turn.precedingOrder) }
      guard chosen.contains(place) else {
        skipped.append(turn)
        continue
      }
      add(skipped, before: turn.precedingOrder, chapters)
      skipped = []
      add(.point, turn.facts, endingAt: turn.endOrder)
    }
    add(skipped, before: chapters.steps.all.count - 1, chapters)
    add(.closing, endingAt: chapters.steps.all.count - 1)
    let moments = chapters.steps.moments(at: stretches.map(\.order), notes)
    for place in stretches.indices { stretches[place].moment = moments[place] }
    guard stretches.contains(where: \.isGap) else { return }
    overview = RoleOverview(chapters.steps, points: stretches.filter { $0.kind == .point }.map(\.order))
  }

  /// Names or counts the turns that are no points.
  private mutating func add(_ skipped: [Turn], before limit: Int, _ chapters: Chapters) {
    let facts = skipped.flatMap(\.facts).filter { !$0.isCommit }
    guard let last = skipped.map(\.endOrder).max() else { return }
    guard facts.count > Self.namedMaximum, !isShort else { return name(skipped) }
    if stretches.last?.kind == .opening { stretches.removeLast() }
    let first = stretches.last.map { $0.order + 1 } ?? 0
    let end = max(limit, last)
    let counted = chapters.facts.filter { $0.order >= first && $0.order <= end }
    add(.gap(counted.reduce(into: ChapterCounts()) { $0.add($1) }), endingAt: end)
  }

  /// The first commit ends an interlude, because it shows the servers furthest apart; later ones are left out.
  private mutating func name(_ skipped: [Turn]) {
    let commit = skipped.firstIndex { $0.kind == .commit }
    var open: [Turn] = []
    for (place, turn) in skipped.enumerated() {
      if turn.kind != .commit || place == commit { open.append(turn) }
      let facts = open.flatMap(\.facts)
      let isComplete = place == commit || place + 1 == skipped.count || facts.count >= Self.namedMaximum - 1
      guard isComplete, let last = open.map(\.endOrder).max() else { continue }
      add(.interlude, facts, endingAt: last)
      open = []
    }
  }

  private mutating func add(_ kind: Stretch.Kind, _ facts: [ChapterFact] = [], endingAt order: Int) {
    stretches.append(Stretch(kind: kind, facts: facts, order: max(order, stretches.last?.order ?? 0)))
  }
}

extension Outline.Stretch {
  fileprivate var isGap: Bool { if case .gap = kind { true } else { false } }
}
