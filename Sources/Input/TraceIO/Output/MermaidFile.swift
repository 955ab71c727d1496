/// A file that is one Mermaid sequence diagram and nothing else, with or without a Markdown fence.
package struct MermaidFile {
  /// The stamp, which is the last line of a diagram that `render` writes; Mermaid ignores it.
  package static let signature = "  %% written by raft-trace"

  private let statements: [String]

  /// Nil for any other text, such as a document that contains diagrams.
  init?(_ fileLines: [String]) {
    var lines = fileLines[...]
    if let fence = lines.last, fence.hasPrefix("```"), lines.first == "\(fence)mermaid" {
      lines = lines.dropFirst().dropLast()
    }
    guard lines.first == "sequenceDiagram" else { return nil }
    statements = Array(lines.dropFirst())
    guard statements.allSatisfy({ $0.hasPrefix("  ") }) else { return nil }
  }

  var isSigned: Bool { statements.firstIndex(of: Self.signature) == statements.count - 1 }

  /// Whether a release up to 0.6.0, which wrote no signature, drew the diagram.
  var isOfEarlyRelease: Bool {
    guard !statements.contains(Self.signature), hasOurLayout else { return false }
    return hasOurMarks || hasOurWords && hasOurDetails
  }

  private var hasOurLayout: Bool {
    let frame = #/\s\s(?:(?:title|participant|activate|deactivate|rect|%%) |end$)/#
    let row = #/\s\s(?:\s\s)?(?:Note over [\w.,\-]+|[\w.\-]+-(?:>>|x|\))[\w.\-]+): /#
    return statements.allSatisfy { $0.prefixMatch(of: frame) != nil || $0.prefixMatch(of: row) != nil }
  }

  /// Whether there is one of our colors, or our remark on omitted events.
  private var hasOurMarks: Bool {
    hasAny([
      #/^  rect rgba\((?:213, 94, 0|192, 48, 11), 0\.[13]5\)$/#,
      #/^  Note over \S+: [Ss]howing (?:all|[\d,]+ of) [\d,]+ (?:event|state)/#,
      #/^  Note over .*Not all (?:events|states) are drawn\./#,
    ])
  }

  /// Whether there is a cited line, a note's time or the state at a start, any of which a user might write too.
  private var hasOurDetails: Bool {
    hasAny([
      #/^  %% \S+\.(?:log|ndjson|jsonl?|out|txt|gz):\d+/#,
      #/<br/>(?:[\d\-]{10} )?\d\d:\d\d:\d\d\.\d{3}/#,
      #/: (?:re)?starts in term \d+.*<br/>follower in term \d+/#,
    ])
  }

  private func hasAny(_ marks: [Regex<Substring>]) -> Bool {
    statements.contains { statement in marks.contains { statement.firstMatch(of: $0) != nil } }
  }

  /// Whether a note states a role as we do, and every arrow has one of our labels.
  private var hasOurWords: Bool {
    let role = #/(?:: |<br/>)(?:leader|follower|candidate) in term \d+(?:<br/>|$)/#
    let arrow = #/\s+\S+: /#
    let label =
      #/: (?:\w+(?:\(|, )term \d|(?:pre-)?vote (?:granted|refused)|success, up to|accepted|rejected)/#
    let arrows = statements.filter { $0.prefixMatch(of: arrow) != nil }
    let statesRole = statements.contains { $0.firstMatch(of: role) != nil }
    return statesRole && arrows.allSatisfy { $0.firstMatch(of: label) != nil }
  }
}
