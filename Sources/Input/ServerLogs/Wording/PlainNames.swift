import TraceEvents
import TraceIO

/// Finds the names of servers that have no digits, such as `alice` and the `B` of `Node B`.
enum PlainNames {
  /// The words that act in lines about elections, if they are labelled, voted for or do the same as another.
  static func all(in lines: some Sequence<ArraySlice<UInt8>>) -> Set<String> {
    var subjectsOfDeeds: [String: Set<String>] = [:]
    var labelled: Set<String> = []
    var objects: Set<String> = []
    for line in lines where line.first != UInt8(ascii: "{") && RaftWords.occur(in: line.span) {
      let words = words(of: Array(line.prefix(GuessedLine.lengthMaximum)))
      for (i, word) in words.enumerated() {
        let before = i > 0 ? words[i - 1].lowercased() : ""
        let after = words[(i + 1)...].prefix(3).map { $0.lowercased() }
        let hasLabel = ["node", "server", "peer", "replica"].contains(before)
        let isObject = ["for", "to", "from", "->"].contains(before)
        let acts =
          after.first.map { Vocabulary.deeds.contains($0) || ["is", "->", "votes"].contains($0) } == true
        if isLettered(word) || hasLabel && isLetter(word) { labelled.insert(word) }
        guard isObject || acts, mayBeName(word) else { continue }
        if isObject { objects.insert(word) }
        let isFirstName = words.indices.prefix(i).allSatisfy { isPrefix(words, $0) }
        if acts, isFirstName {
          subjectsOfDeeds[after.prefix(2).joined(separator: " "), default: []].insert(word)
        }
      }
    }
    let subjects = subjectsOfDeeds.values.reduce(into: Set<String>()) { $0.formUnion($1) }
    let haveRivals = subjectsOfDeeds.contains {
      $0.value.count > 1 && RaftWords.occur(in: Array($0.key.utf8).span)
    }
    let areServers = subjects.count > 1 && (haveRivals || !subjects.isDisjoint(with: objects))
    var names = areServers && labelled.isEmpty ? subjects : labelled
    if names.contains(where: isLetter) { names.formUnion(objects.filter(isLetter)) }
    return names.count <= LogStyle.serverCountMaximum ? names : []
  }

  /// Whether a word may stand before the server: a time, a level or a label, but no other server.
  private static func isPrefix(_ words: [String], _ i: Int) -> Bool {
    let clocks = ["t", "time", "tick", "step", "ms", "s"]
    let word = words[i]
    let labelsServer = i > 0 && Vocabulary.serverNouns.contains(words[i - 1].lowercased())
    if word.contains(where: \.isNumber) { return ServerName(word)?.isUsual != true && !labelsServer }
    let isKnown = clocks.contains(word.lowercased()) || Vocabulary.serverNouns.contains(word.lowercased())
    return isKnown || LogLevel(named: Array(word.utf8).span) != nil
  }

  private static func isLetter(_ word: String) -> Bool { word.utf8.count == 1 && "A"..."H" ~= word }

  /// Whether a word is like `nodeA` or `server-b`.
  private static func isLettered(_ word: String) -> Bool {
    guard 5...9 ~= word.utf8.count, isLetter(word.suffix(1).uppercased()) else { return false }
    return ["node", "server", "peer", "replica"].contains(
      word.dropLast().lowercased().filter { !"-_".contains($0) })
  }

  private static func mayBeName(_ word: String) -> Bool {
    let bytes = Array(word.utf8)
    guard bytes.allSatisfy(\.isLetter) else { return false }
    let lowercase = word.lowercased()
    let isKnown = [RaftStatement.printers, Vocabulary.messages, Vocabulary.deeds, commonWords].contains {
      $0.contains(lowercase)
    }
    return isLetter(word)
      || !isKnown && !RaftWords.mayShowStep(bytes.span) && LogLevel(named: bytes.span) == nil
  }

  private static let commonWords: Set = [
    "it", "to", "from", "not", "be", "a", "the", "all", "out", "log", "index", "expired", "elapsed", "will",
    "so",
    "but",
    "there", "that", "who", "which", "peers", "nodes", "cluster", "client", "entry", "entries", "enough",
    "of",
    "timer", "id", "main", "success", "after", "before", "again", "already", "down", "no", "new",
  ]

  private static func words(of line: [UInt8]) -> [String] {
    var words: [String] = []
    var start = 0
    while start < line.count {
      let end = line[start].isWordByte ? line.endOfJoinedWords(from: start) : start
      if end > start { words.append(String(decoding: line[start..<end], as: UTF8.self)) }
      if line.span.matches("->", at: start) { words.append("->") }
      start = max(end, start + 1)
    }
    return words
  }
}
