import RaftExploration
import RaftModel
import TraceFormat

/// Maps a trace's entries to those of the model, which record a command's creator or a configuration.
///
/// Entries of a trace that raft-trace wrote are recognized by their payloads. Others are identified by index, term and payload.
struct EntryPayloads {
  private struct Key: Hashable {
    var index: LogIndex
    var term: Term
    var payload: PayloadHash?
  }

  /// The first model entry recorded for each entry of the trace; a configuration replaces an earlier record.
  private var first: [Key: ServerLog.Entry] = [:]
  /// The leader of each term; the first one seen if there were two.
  private var leaders: [Term: ServerID] = [:]
  private let serverCount: Int

  init(serverCount: Int) { self.serverCount = serverCount }

  func leader(of term: Term) -> ServerID? { leaders[term] }

  mutating func note(leader: ServerID, of term: Term) {
    if leaders[term] == nil { leaders[term] = leader }
  }

  /// Records an entry that a leader created.
  mutating func note(_ entry: ServerLog.Entry, of shown: LogEntry) {
    let key = Key(index: shown.index, term: entry.term, payload: shown.payload.value)
    if first[key] == nil || entry.isMembership { first[key] = entry }
  }

  /// The model's entry for one that a server's line shows.
  ///
  /// - Parameter term: the term to use if the line shows none.
  func entry(_ shown: LogEntry, term: Term, at server: ServerID) -> ServerLog.Entry {
    let term = shown.term.value ?? term
    if let entry = recognized(shown, term: term) { return entry }
    if let entry = first[Key(index: shown.index, term: term, payload: shown.payload.value)] { return entry }
    return .command(term: term, from: leaders[term] ?? server)
  }

  /// The no-op or command whose digest is this payload, as in a trace that raft-trace wrote; otherwise nil.
  func recognized(_ shown: LogEntry, term: Term) -> ServerLog.Entry? {
    guard let payload = shown.payload.value else { return nil }
    let noOperation = ServerLog.Entry.noOperation(term: term)
    if noOperation.digest(at: shown.index) == payload { return noOperation }
    for number in 0..<UInt32(serverCount) {
      let command = ServerLog.Entry.command(term: term, from: ServerID(number))
      if command.digest(at: shown.index) == payload { return command }
    }
    return nil
  }
}
