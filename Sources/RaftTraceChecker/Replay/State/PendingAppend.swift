/// The effect of a leader's request on a follower's log, as far as it is known, until the follower's lines show it.
///
/// Raft Figure 2 (AppendEntries RPC, receiver implementation 2 to 4).
struct PendingAppend {
  /// Where an entry of the log conflicts with one of the request.
  enum Conflict: Hashable {
    case none
    case at(LogIndex)
    /// Any of the request's entries may conflict.
    case unknown
  }

  /// The request's prevLogIndex and prevLogTerm.
  let previous: LogIndex
  let previousTerm: Term?
  /// The last index of the request.
  let reach: LogIndex
  /// Whether the log matches at prevLogIndex; nil if that is unknown.
  private(set) var isAcceptable: Bool?
  /// The log through `reach` once the request is accepted.
  let accepted: ShownLog
  let conflict: Conflict
  /// Whether a line has shown the request changing the log.
  private(set) var isUnderWay = false
  /// The lowest index at which the log may end from now on.
  private(set) var floor: LogIndex

  /// The term of a request's entry, where it is known, and the last index for which the same is true.
  ///
  /// A request may give only the number of its entries, so it is processed run by run, not entry by entry.
  typealias Run = (term: Term?, last: LogIndex)

  /// - Parameter terms: the run of the request's entries that begins at an index.
  init(
    previous: LogIndex, previousTerm: Term?, count: UInt64, log: ShownLog, terms: (LogIndex) -> Run
  ) {
    self.previous = previous
    self.previousTerm = previousTerm
    reach = previous.adding(count)
    isAcceptable = log.contains(previousTerm, at: previous)
    conflict = Self.conflict(previous, reach, log, terms)
    accepted = Self.accepted(previous, previousTerm, reach, log, terms)
    floor =
      switch conflict {
      case .none: log.last ?? previous
      case .at(let index): index.previous
      case .unknown: previous
      }
  }

  private static func conflict(
    _ previous: LogIndex, _ reach: LogIndex, _ log: ShownLog, _ terms: (LogIndex) -> Run
  ) -> Conflict {
    var compared = previous
    let end = min(reach, log.last ?? reach)
    while compared < end {
      let index = compared.next
      let run = terms(index)
      guard let own = log.knownTerm(at: index), let term = run.term else { return .unknown }
      if own != term { return .at(index) }
      compared = min(run.last, log.endOfRun(at: index))
    }
    return .none
  }

  private static func accepted(
    _ previous: LogIndex, _ previousTerm: Term?, _ reach: LogIndex, _ log: ShownLog,
    _ terms: (LogIndex) -> Run
  ) -> ShownLog {
    var accepted = log
    accepted.setEnd(previous, term: previousTerm)
    var index = previous
    while index < reach {
      let run = terms(index.next)
      let last = min(run.last, reach)
      accepted.append(last.rawValue - index.rawValue, of: run.term, after: index)
      index = last
    }
    return accepted
  }

  /// The entry that precedes those of the request, with term 0 if its term is unknown.
  var previousEntry: LogPosition { LogPosition(term: previousTerm ?? .zero, index: previous) }

  /// Whether the log may end at an index during or after the handling of the request.
  func mayEnd(at index: LogIndex) -> Bool { isAcceptable != false && floor <= index && index <= reach }

  /// Whether the log may lose its entries from an index on.
  func mayTruncate(from index: LogIndex) -> Bool {
    guard isAcceptable != false, !isUnderWay else { return false }
    switch conflict {
    case .none: return false
    case .at(let conflict): return index == conflict
    case .unknown: return previous < index && index <= reach
    }
  }

  /// Like `mayTruncate`, but also allows a partial truncation that leaves the first conflicting entry for later.
  func mayTruncateTail(from index: LogIndex) -> Bool {
    guard isAcceptable != false, case .at(let conflict) = conflict else { return mayTruncate(from: index) }
    return index >= conflict
  }

  /// Whether the request must be rejected because the log conflicts with the leader's at or before an index.
  ///
  /// Raft §5.4.3: the leader has every committed entry, so the entries from there on are not committed.
  func refutesEntries(from index: LogIndex, in log: ShownLog) -> Bool {
    isAcceptable == false && index >= previous && log.last.map { $0 >= previous } ?? false
  }

  /// The log when it ends at an index within the request.
  func log(endingAt index: LogIndex) -> ShownLog {
    var log = accepted
    log.setEnd(index)
    return log
  }

  /// Notes that the server truncated its log on its own before it handled the request.
  mutating func rollBack(to index: LogIndex) {
    floor = min(floor, max(index, previous))
    if index < previous { isAcceptable = false }
  }

  /// Notes that the log now ends at an index within the request.
  mutating func advance(to index: LogIndex) {
    isUnderWay = true
    floor = index
  }
}
