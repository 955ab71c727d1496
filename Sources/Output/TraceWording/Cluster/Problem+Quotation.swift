import RaftTraceChecker
import TraceFormat

extension Problem {
  /// The first parts of the names of loggers, which say nothing about an error.
  private static let loggers: Set<Substring> = [
    "agent", "consul", "core", "embed", "etcdmain", "nomad", "raft", "rafthttp", "storage",
  ]

  /// The quoted message and its number of occurrences.
  func worded(_ words: StatisticsSentences) -> String {
    let repetitions =
      isUniform ? "\(words.grouped(count)) such lines" : "and \(words.count(count - 1, "related line"))"
    let notes = [
      repetitions, isContinuous ? nil : "with pauses", longest.map { "up to \(words.duration($0))" },
      count > 2 && interval.length > .zero && status == .ongoing && cause?.isLatched != true
        ? "until the end" : nil,
    ].compactMap { $0 }
    let label = isLabelled ? cause.map { "\(words.escaped($0.summary)): " } : nil
    return (label ?? "") + quotation(words)
      + (count > 1 ? " (\(notes.joined(separator: ", ")))" : "")
  }

  /// The message in quotation marks, without the name of its logger, and with the servers' names in place of their IDs.
  func quotation(_ words: StatisticsSentences) -> String {
    var message = words.quotation(text)
    let first = message.prefix { $0 != " " }
    if first.hasSuffix(":"), first != message, Self.loggers.contains(first.prefix { $0 != "." && $0 != ":" })
    {
      message.removeFirst(first.count + 1)
    }
    if cause?.isAboutIDs != true {
      // An ID inside a path or a URL stays.
      let tokens = message.split { !$0.isLetter && !$0.isNumber && !"-/._".contains($0) }
      let servers = words.sentences.symbols.servers
      for token in tokens.reversed() where token.isLongID {
        guard let server = servers.first(where: { words.identity(of: $0) == token }) else { continue }
        message.replaceSubrange(token.startIndex..<token.endIndex, with: words.name(server))
      }
    }
    return hasEarlierText ? "a line like “\(message)”" : "“\(message)”"
  }
}

extension Cause {
  /// Whether an ID is the fault, so that a name in its place would hide it.
  package var isAboutIDs: Bool { ["MemberIDMismatch", "DuplicateIdentity"].contains(name) }
}

extension StringProtocol {
  /// Whether it is a hexadecimal ID or a UUID.
  package var isLongID: Bool { count >= 8 && allSatisfy { $0.isHexDigit || $0 == "-" } }
}
