package import RaftTraceChecker
import TraceFormat
import TraceWording

/// Something that a command prints by name and that `raft-trace explain` explains.
package enum ExplainTopic: Hashable, Sendable {
  case property(PropertyKind)
  case conformance
  case printing
  case rule(Rule)
  case other(Explanation)

  /// Every topic; several may share a name: `transfer` is a feature of the model and a reason in `stats`.
  package static let all: [ExplainTopic] =
    PropertyKind.all.map(property) + [.conformance, .printing] + Rule.allCases.map(rule)
    + [
      ModelExplanations.all, ReportExplanations.all, StatisticsExplanations.all, TraceExplanations.all,
      WarningExplanations.all, HistoryExplanations.all, OutcomeExplanations.all,
      InconclusiveExplanations.all, TermExplanations.all,
    ].joined().map(other)

  /// The name as commands print it.
  package var name: String {
    switch self {
    case .property(let kind): kind.name
    case .conformance: ConformanceDescription.name
    case .printing: StatePrint.topic
    case .rule(let rule): rule.name
    case .other(let explanation): explanation.name
    }
  }

  /// The topics for a name; a rule that has the name of a property is explained with that property.
  package static func named(_ name: String) -> [ExplainTopic] {
    spelled(name).map { topic in
      guard case .rule(let rule) = topic, let kind = rule.namingProperty else { return topic }
      return .property(kind)
    }.uniqued
  }

  /// The topics with exactly this name, or else those whose name differs only in case and punctuation.
  private static func spelled(_ name: String) -> [ExplainTopic] {
    let exact = all.filter { $0.name == name }
    if !exact.isEmpty { return exact }
    let wanted = folded(name)
    if wanted == folded(ConformanceDescription.otherName) { return [.conformance] }
    let matches = all.filter { folded($0.name) == wanted }
    // `conformance` means the replay, however it is spelled.
    return matches.contains(.conformance) ? [.conformance] : matches
  }

  /// The known names that share the longest beginning with an unknown one, or that contain it.
  package static func names(similarTo name: String) -> [String] {
    let wanted = folded(name)
    let scored = Set(all.map(\.name)).map { known in
      let letters = folded(known)
      let contains = letters.indices.contains { letters[$0...].starts(with: wanted) }
      return (name: known, score: contains ? wanted.count : zip(letters, wanted).prefix { $0 == $1 }.count)
    }
    guard let best = scored.map(\.score).max(), best >= 4 else { return [] }
    return Array(scored.filter { $0.score == best }.map(\.name).sorted().prefix(8))
  }

  private static func folded(_ name: String) -> [Character] {
    name.lowercased().filter { $0.isLetter || $0.isNumber }.map { $0 }
  }
}
