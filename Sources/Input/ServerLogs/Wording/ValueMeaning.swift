/// The meaning of a value, inferred from the words before it.
enum ValueMeaning: Hashable {
  /// Explicitly the logging server's current term.
  case ownTerm
  /// A term whose owner is not stated.
  case term
  /// The term of a message, such as a vote request.
  case messageTerm
  /// The term of the entry that the line refers to.
  case entryTerm
  /// The term of some other entry or another server.
  case otherTerm
  case commitIndex, appliedIndex, lastIndex, index
  /// Another server's index.
  case otherIndex
  case leader, candidate, source, destination, server, group
  /// The old value of a change: the 4 in `4 -> 5`.
  case former
  /// A negative number, such as -1 for no server or no entry.
  case nobody
  case unknown

  private static let fillers: Set<String> = [
    "is", "to", "at", "in", "of", "the", "a", "an", "number", "no", "with", "now", "be", "equals", "was",
    "up", "upto", "through", "updated", "changed", "advanced", "moved", "increased", "set",
    "id", "identity", "uuid", "raft", "endpoint", "name", "address", "addr", "node", "server", "peer",
  ]
  private static let own: Set<String> = [
    "current", "curr", "cur", "my", "own", "our", "self", "local", "raft", "node",
  ]
  private static let others: Set<String> = [
    "log", "last", "prev", "previous", "old", "remote", "peer", "their", "commit", "snapshot",
    "higher",
    "newer", "stale", "lower", "greater", "older", "sender", "other", "voted", "first", "next", "incoming",
    "received",
  ]
  private static let messages = Vocabulary.messages.union(["req", "vote", "args", "arg"])
  private static let roles: Set<String> = ["candidate", "leader", "follower"]

  /// Whether the value is a term or an index of any kind.
  var isNumbered: Bool {
    switch self {
    case .ownTerm, .term, .messageTerm, .entryTerm, .otherTerm, .former, .commitIndex, .appliedIndex,
      .lastIndex, .index, .otherIndex:
      true
    case .leader, .candidate, .source, .destination, .server, .group, .nobody, .unknown: false
    }
  }

  /// The meaning of the value that follows a whole phrase.
  init(after phrase: Phrase) { self.init(after: phrase.tokens[...]) }

  /// The meaning of the value that follows `tokens`.
  init(after tokens: ArraySlice<Phrase.Token>) {
    var rest = tokens
    // Skip at most one separator, such as the colon in `term: 3`.
    while let token = rest.last, token == .stop || token == .arrow, rest.count == tokens.count {
      rest.removeLast()
    }
    while case .word(let word, let joined)? = rest.last {
      rest.removeLast()
      if let meaning = Self.meaning(of: word, isJoined: joined, after: rest) {
        if Self.isSaved(joined ? rest : []) {
          self = .former
          return
        }
        let isNear = tokens.suffix(2).contains { $0.word == word }
        guard meaning != .group || isNear else { break }
        self = meaning
        return
      }
      guard Self.fillers.contains(word) else { break }
    }
    self = tokens.last?.isOne(of: ["node", "server", "peer", "id"]) == true ? .server : .unknown
  }

  /// Whether a label marks its value as an earlier copy: `savedLastApplied`, `oldCommitIndex`.
  private static func isSaved(_ tokens: ArraySlice<Phrase.Token>) -> Bool {
    for token in tokens.reversed() {
      guard case .word(let word, let isJoined) = token else { return false }
      if ["saved", "old", "former", "orig", "original"].contains(word) { return true }
      guard isJoined else { return false }
    }
    return false
  }

  private static func meaning(
    of word: String, isJoined: Bool, after rest: ArraySlice<Phrase.Token>
  ) -> ValueMeaning? {
    switch word {
    case "term", "terms", "t", "epoch": return term(isJoined, rest)
    case "index", "idx": return index(rest)
    case "ct": return .ownTerm
    case "entry": return .index
    case "commit", "committed", "commits":
      return rest.last?.isOne(of: roles) == true ? .otherIndex : .commitIndex
    case "applied": return .appliedIndex
    case "leader": return .leader
    case "candidate": return .candidate
    case "from", "by": return .source
    case "for": return .destination
    case "group", "region", "shard", "range", "partition", "queue", "stream", "topic": return .group
    default: return nil
    }
  }

  private static func term(_ isJoined: Bool, _ rest: ArraySlice<Phrase.Token>) -> ValueMeaning {
    guard let word = rest.last(where: { !$0.isOne(of: ["of", "with", "has", "s"]) })?.word else {
      return .term
    }
    if ["entry", "entries"].contains(word) { return .entryTerm }
    if own.contains(word) { return .ownTerm }
    if messages.contains(word) { return .messageTerm }
    if isJoined, word == "candidate" { return .messageTerm }
    if others.contains(word) || (isJoined && roles.contains(word)) { return .otherTerm }
    return .term
  }

  private static func index(_ rest: ArraySlice<Phrase.Token>) -> ValueMeaning {
    switch rest.last?.word {
    case "commit", "committed": .commitIndex
    case "applied", "apply": .appliedIndex
    case "log" where !rest.suffix(2).has(["last", "prev"]): .index
    case "log", "last": .lastIndex
    case "next", "match", "prev": .otherIndex
    default: .index
    }
  }
}
