/// Tells a Mermaid diagram that raft-trace wrote from a user's diagram, and from a document that contains one of ours.
package enum MermaidFile {
  /// The last line of a diagram that `render` writes; Mermaid ignores it.
  package static let signature = "  %% written by raft-trace"

  /// Whether the bytes are one of our diagrams and nothing else, with or without a Markdown fence.
  static func isOurs(_ bytes: [UInt8]) -> Bool {
    var lines: [Substring] = String(decoding: bytes, as: UTF8.self).split { $0 == "\n" || $0 == "\r\n" }
    if let fence = lines.last, fence.hasPrefix("```"), String(lines[0]) == "\(fence)mermaid" {
      lines.removeFirst()
      lines.removeLast()
    }
    guard lines.first == "sequenceDiagram" else { return false }
    let statements = lines.dropFirst().map { String($0) }
    if let index = statements.firstIndex(of: signature) { return index == statements.count - 1 }
    // Releases up to 0.6.0 wrote no signature.
    return hasOurLayout(statements) && (hasOurMarks(statements) || hasOurWords(statements))
  }

  private static func hasOurLayout(_ statements: [String]) -> Bool {
    let frame = #/\s\s(?:(?:title|participant|activate|deactivate|rect|%%) |end$)/#
    let row = #/\s\s(?:\s\s)?(?:Note over [\w.,\-]+|[\w.\-]+-(?:>>|x|\))[\w.\-]+): /#
    return statements.allSatisfy { $0.prefixMatch(of: frame) != nil || $0.prefixMatch(of: row) != nil }
  }

  /// Whether there is one of our colors, a cited line, a note's time, or a remark on omitted events.
  private static func hasOurMarks(_ statements: [String]) -> Bool {
    let marks: [Regex<Substring>] = [
      #/^  rect rgba\((?:213, 94, 0|192, 48, 11), 0\.[13]5\)$/#,
      #/^  %% \S+\.(?:log|ndjson|jsonl?|out|txt|gz):\d+/#,
      #/<br/>(?:[\d\-]{10} )?\d\d:\d\d:\d\d\.\d{3}/#,
      #/: [Ss]howing (?:all|[\d,]+ of) [\d,]+ (?:event|state)/#,
      #/Not all (?:events|states) are drawn\./#,
    ]
    return statements.contains { statement in marks.contains { statement.firstMatch(of: $0) != nil } }
  }

  /// Whether a note states a role as we do, and every arrow has one of our labels.
  private static func hasOurWords(_ statements: [String]) -> Bool {
    let role = #/(?:: |<br/>)(?:leader|follower|candidate) in term \d+(?:<br/>|$)/#
    let arrow = #/\s+\S+: /#
    let label =
      #/: (?:\w+(?:\(|, )term \d|(?:pre-)?vote (?:granted|refused)|success, up to|accepted|rejected)/#
    let arrows = statements.filter { $0.prefixMatch(of: arrow) != nil }
    let statesRole = statements.contains { $0.firstMatch(of: role) != nil }
    return statesRole && arrows.allSatisfy { $0.firstMatch(of: label) != nil }
  }
}
