import TraceEvents

/// When the first entries of each term were sent, received and acknowledged; these times bound the clock offsets.
struct ReplicationTimes {
  /// The entries of a term's leader up to an index, on their way from or to another server.
  struct Passage: Hashable {
    enum Step: Hashable {
      /// To any follower.
      case sent
      case received(from: ServerID)
      case acknowledged(by: ServerID)
    }

    var step: Step
    var term: Term
    var index: LogIndex
  }

  private static let maximumOfTerm = 256
  private static let maximum = 4096

  private(set) var firsts: [Passage: Stamp] = [:]
  private var latest = (term: Term.zero, count: 0)

  mutating func note(_ step: Passage.Step, _ term: Term?, _ index: LogIndex?, _ stamp: Stamp) {
    guard let term, let index, stamp.time.isKnown, firsts.count < Self.maximum else { return }
    if term > latest.term { latest = (term, 0) }
    guard term == latest.term, latest.count < Self.maximumOfTerm else { return }
    let passage = Passage(step: step, term: term, index: index)
    guard firsts[passage] == nil else { return }
    firsts[passage] = stamp
    latest.count += 1
  }

  /// Adds the times from a later file of the server.
  mutating func append(_ later: ReplicationTimes, _ canonical: (ServerID) -> ServerID) {
    for (var passage, stamp) in later.firsts {
      switch passage.step {
      case .sent: break
      case .received(let leader): passage.step = .received(from: canonical(leader))
      case .acknowledged(let follower): passage.step = .acknowledged(by: canonical(follower))
      }
      firsts[passage] = firsts[passage] ?? stamp
    }
  }
}

extension AppendEntriesRequest {
  /// The index of its last entry; nil for a heartbeat, because heartbeats cannot be told apart.
  var lastCarriedIndex: LogIndex? { entries.count == .known(0) ? nil : reach }
}
