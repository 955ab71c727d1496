/// Recognizes traces of separate runs that were passed together: several servers start from nothing in two files each.
///
/// A single server that does so may have lost its disk. Server logs are left to `LifetimeStage`.
struct SeparateRuns {
  private struct GroupMember: Hashable {
    var group: GroupID
    var server: ServerID
  }

  private struct Beginning {
    let member: GroupMember
    let file: FileID
    /// Whether the server starts without state in this file; nil until a line decides it.
    var isBlank: Bool?
  }

  private var beginnings: [Int: Beginning] = [:]
  private var isDecided = SlotArray<Bool>(false)

  /// Takes in an event; only the first ones of each server in a file matter.
  mutating func consider(_ event: TraceEvent, slot: Int, dialect: SourceDialect) {
    guard !isDecided[slot] else { return }
    if beginnings[slot] == nil {
      guard event.isStart, dialect.isComplete || dialect.showsMessages || dialect.durability == .atOnce else {
        return isDecided[slot] = true
      }
      beginnings[slot] = Beginning(
        member: GroupMember(group: event.group, server: event.server), file: event.position.file)
    }
    // If the start does not show the term, the first message must be of one of the first elections.
    guard
      let isBlank = event.observation.currentTerm.value.map({ $0 <= Term(event.isStart ? 0 : 1) })
        ?? event.message.flatMap(Self.isFromFirstElection)
    else { return }
    beginnings[slot]?.isBlank = isBlank
    isDecided[slot] = true
  }

  private static func isFromFirstElection(_ message: Message) -> Bool? {
    if case .requestVoteRequest(let request) = message.body, request.lastLogIndex == .known(.zero) {
      return true
    }
    return message.term.value.map { $0 <= Term(2) }
  }

  /// Two files that are separate runs; nil if there are none.
  func files(_ symbols: TraceSymbols) -> (String, String)? {
    var paths: [GroupMember: [String]] = [:]
    for (_, beginning) in beginnings.sorted(by: { $0.key < $1.key }) where beginning.isBlank == true {
      paths[beginning.member, default: []].append(symbols.path(of: beginning.file))
    }
    let repeated = paths.values.map { $0.uniqued.sorted() }.filter { $0.count > 1 }
    guard repeated.count > 1, let first = repeated.min(by: { ($0[0], $0[1]) < ($1[0], $1[1]) }) else {
      return nil
    }
    return (first[0], first[1])
  }
}
