import RaftTraceChecker
import TraceFormat

/// One leadership as the first screen tells it: who, after whom and why, and how long nobody led before.
struct LeaderRow {
  /// nil behind the last leadership.
  var term: Term?
  var gap: Finding
  var deposition: Finding?
  /// What a server told of a trouble before.
  var trouble: Finding?
  /// Who else led the term.
  var rivals: [ServerID] = []
  /// Whether others led before it, in terms that no line shows.
  var hasEarlier = false

  /// The rows with the longest stretches without a leader, in the order of terms, and how many are left out.
  static func rows(of group: StatisticsReport.Group, maximum: Int) -> (rows: [LeaderRow], more: Int) {
    let depositions = Dictionary(grouping: group.answer(.depositions)?.findings ?? [], by: \.term)
    let gaps = group.answer(.noLeader)?.findings ?? []
    let leaders = Dictionary(grouping: gaps.filter { $0.kind == .noLeaderUntil }, by: \.term)
    let all = gaps.map { gap in
      if gap.isOfNoSuccession { return LeaderRow(gap: gap) }
      return LeaderRow(
        term: gap.kind == .noLeaderUntil ? gap.term : nil, gap: gap,
        deposition: depositions[gap.term]?.first {
          $0.kind == .deposed && $0.turn == gap.turn
            && $0.server == gap.others.first
        },
        trouble: depositions[gap.kind == .noLeaderUntil ? gap.term : nil]?.first {
          $0.kind == .troubleBefore
            && $0.earlierTerm == (gap.kind == .noLeaderUntil ? gap.earlierTerm : gap.term)
        },
        rivals: (leaders[gap.term] ?? []).filter { $0.turn == gap.turn && $0.server != gap.server }
          .compactMap(\.server),
        hasEarlier: gaps.first?.kind == .ledBefore)
    }
    guard all.count > maximum else { return (all, 0) }
    let longest = all.enumerated().sorted { a, b in
      a.element.length != b.element.length ? a.element.length > b.element.length : a.offset < b.offset
    }
    let chosen = Set(longest.prefix(maximum).map(\.offset))
    return (all.enumerated().filter { chosen.contains($0.offset) }.map(\.element), all.count - chosen.count)
  }

  var label: String {
    if let term { return "Term \(term)" }
    return gap.isOfNoSuccession ? "Leader" : "Then"
  }

  var evidence: SourcePosition? { deposition?.evidence.first ?? gap.evidence.last }

  func text(_ words: StatisticsSentences) -> String {
    guard term != nil else { return words.sentence(gap) + before(words) }
    let name = gap.server.map { words.name($0) } ?? "?"
    let leader = rivals.isEmpty ? name : "\(name); \(words.names(rivals)) led the same term"
    guard let deposition else {
      guard gap.earlierTerm == nil else { return "\(leader); \(words.gap(gap))" }
      return rivals.isEmpty ? "\(leader)\(first(words))" : leader
    }
    let back = gap.isBehindFall ? "; the terms went back" : ""
    return "\(leader); \(words.cause(of: deposition))\(before(words))\(back); \(words.gap(gap))"
  }

  private func before(_ words: StatisticsSentences) -> String {
    trouble.map { "; \(words.before($0))" } ?? ""
  }

  private func first(_ words: StatisticsSentences) -> String {
    let leader = hasEarlier ? "the first leader whose term is shown" : "the first leader shown"
    return words.duration(gap).map { ", \(leader), after \($0)" } ?? ", \(leader)"
  }

  private var length: Int64 { gap.duration?.upper.value ?? gap.duration?.lower.value ?? gap.estimate ?? -1 }
}

extension Finding {
  /// Whether it stands by itself, and not in the order of terms and their leaders.
  fileprivate var isOfNoSuccession: Bool { [.ledBefore, .unnamedLeader, .knewNoLeader].contains(kind) }

  /// Whether the terms went back between two leaderships, as after a disk was wiped or restored.
  var isBehindFall: Bool {
    earlierTerm.map { earlier in term.map { $0 <= earlier } ?? false } ?? false
  }
}
