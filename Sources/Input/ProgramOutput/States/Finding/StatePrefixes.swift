import ServerLogs
import TraceEvents
import TraceIO

/// Finds the server and the role that stand before the fields of a state, as in `[Node 1] [LEADER] term=2 …`.
struct StatePrefixes {
  private static let lengthMaximum = 200

  private var servers = PrefixServers()

  mutating func complete(_ record: inout StateRecord, from printed: PrintedRecord) {
    if !record.hasRole {
      record.role = Self.role(in: printed) ?? (record.isOwnState ? Self.roleInLabel(of: printed) : nil)
      record.labelCount = printed.prose.count
    }
    completeServer(of: &record, from: printed)
  }

  mutating func completeServer(of record: inout StateRecord, from printed: PrintedRecord) {
    guard record.server == nil || record.field(.server)?.key.meaning == .peer,
      case let prefix = printed.prefix.prefix(Self.lengthMaximum),
      !prefix.isEmpty, let found = servers.server(in: prefix.span)
    else { return }
    record.remove(.server)
    record.server = found.name
    record.hasVagueServer = !found.isLabelled
  }

  /// The number in `2 Leader term=3`.
  static func numberBeforeRole(in printed: PrintedRecord) -> String? {
    let pair = zip(printed.prose, printed.prose.dropFirst()).first { $1.spelledRole != nil }
    guard let number = pair?.0, number.bytes.count <= 2, number.bytes.allSatisfy(\.isDigit) else {
      return nil
    }
    return number.text
  }

  /// The role at the end of a label in brackets, as in `[Runtime - Leader]`.
  private static func roleInLabel(of printed: PrintedRecord) -> Role? {
    let labels = printed.prefix.prefix(lengthMaximum).split(omittingEmptySubsequences: false) { $0.is("]") }
    let words = labels.dropLast().compactMap { $0.split { !$0.isLetter }.last }.filter { $0.count > 1 }
    return words.compactMap { Lexicon.role(word: String(decoding: $0, as: UTF8.self).lowercased()) }.sole
  }

  /// A role in a sentence may be another server's, so it counts only among labels.
  private static func role(in printed: PrintedRecord) -> Role? {
    let words = printed.prose.flatMap { $0.text.split { !$0.isLetter && !$0.isNumber } }
      .filter { !$0.contains(where: \.isNumber) }.map { $0.lowercased() }
      .filter {
        !Vocabulary.serverLabels.contains($0) && $0 != "state" && LogLevel(named: Array($0.utf8).span) == nil
      }
    return words.sole.flatMap { $0.count > 1 ? Lexicon.role(word: $0) : nil }
  }
}
