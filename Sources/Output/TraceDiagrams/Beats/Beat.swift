import RaftTraceChecker
import TraceFormat

/// One of the few steps that make the argument of a diagram.
///
/// The storyboard, the space-time diagram, Mermaid and the viewer's story all show the same beats.
struct Beat: Sendable {
  enum Part: Sendable {
    /// Where one of the clashing facts came from.
    case origin
    case wrongStep
    case damage
  }

  struct Arrow: Sendable {
    let from: ServerID
    let to: ServerID
    /// The kind of message, in a word.
    let label: String
  }

  static let maximum = 5

  /// The step's place among the events, or among a behavior's states.
  var place: Int
  var position: SourcePosition
  var server: ServerID
  var part = Part.origin
  /// About eight words.
  var caption: String
  /// A model's action, or what the step is in the argument.
  var detail: String?
  var arrow: Arrow?
  /// The places of the events that a diagram of messages draws for it.
  var places: [Int] = []
  /// The earlier steps of other servers that are part of it, as when several restart.
  var companions: [(place: Int, position: SourcePosition, server: ServerID)] = []
  /// Counted from 1, or the number of a model checker's state.
  var number = 0
  var values: [ServerID: ServerValues] = [:]
}

/// The beats of a run in their order, with the comparison that they lead to.
struct Beats: Sendable {
  var all: [Beat] = []
  /// In natural order.
  var servers: [ServerID] = []
  var argument = Argument()
  /// What the wrong step led to, as a sentence.
  var damage: String?
  /// A model's variables that are drawn beside the servers, with a value for each beat.
  var variables: [(path: String, cells: [(text: String, isNew: Bool)?])] = []
  /// Sentences on where the beats and their values come from.
  var sources: [String] = []

  /// Gives the values that the check has established to the beat at a place.
  mutating func establish(at place: Int) {
    guard let i = all.firstIndex(where: { $0.place == place }) else { return }
    for side in argument.sides where side.isNow {
      guard let server = side.server, let value = side.value else { continue }
      all[i].values[server, default: ServerValues()].take(value)
    }
  }
}

/// A change of one server's values, in which the origin of a fact is sought.
struct ValueChange {
  let place: Int
  let server: ServerID
  let before: ServerValues
  let after: ServerValues

  func brings(_ value: ServerValues.Value) -> Bool { after.shows(value) && !before.shows(value) }

  /// The values that are new, of those that a storyboard can frame.
  var news: [(server: ServerID, value: ServerValues.Value)] {
    let last = after.log.lastKnownIndex
    let values: [ServerValues.Value?] = [
      after.term.map { .term($0) }, after.term.map { .leads($0) },
      after.vote.value.map { .vote($0, in: nil) },
      after.commit.map { .commit($0) }, .entry(after.log[last]),
      after.log.end.isKnown ? .noEntry(last.next) : nil,
    ]
    return values.compactMap { $0 }.filter(brings).map { (server, $0) }
  }

  func commits(_ entry: LogEntry) -> Bool {
    after.shows(.entry(entry)) && after.commit ?? .zero >= entry.index && before.commit ?? .zero < entry.index
  }
}

extension [ValueChange] {
  /// The changes from which the compared values came, the most telling first; each has the value that it brought.
  func origins(of argument: Argument, before end: Int) -> [(change: ValueChange, value: ServerValues.Value)] {
    let earlier = prefix { $0.place < end }
    var (first, second): ([(ValueChange, ServerValues.Value)], [(ValueChange, ServerValues.Value)]) = ([], [])
    for side in argument.sides + argument.details {
      guard let value = side.value else { continue }
      let own = earlier.last { $0.server == side.server ?? $0.server && $0.brings(value) }
      guard case .entry(var entry) = value else {
        if !side.isNow, let own { first.append((own, value)) }
        continue
      }
      entry.term = entry.term.or(own?.after.log[entry.index].term ?? .unknown)
      guard entry.term.isKnown else { continue }
      if let creation = earlier.first(where: { $0.brings(.entry(entry)) }) {
        first.append((creation, .entry(entry)))
      }
      if let commit = earlier.first(where: { $0.commits(entry) }) {
        second.append((commit, .commit(entry.index)))
      }
    }
    let election = earlier.last { change in
      change.server == argument.leader && change.after.term.map { change.brings(.leads($0)) } == true
    }
    return first + second
      + election.asList.compactMap { change in change.after.term.map { (change, .leads($0)) } }
  }

  /// The first change after a place that replaces an entry which a server had committed.
  func overwrite(after start: Int, at indices: [LogIndex]) -> (change: ValueChange, index: LogIndex)? {
    var committed: [LogIndex: Observed<Term>] = [:]
    // A server may remove the entry in one step, and append the other in the next.
    var held: [ServerID: [LogIndex: Observed<Term>]] = [:]
    for change in self {
      for index in indices {
        let had = change.before.log[index].term.or(held[change.server]?[index] ?? .unknown)
        let has = change.after.log[index].term
        held[change.server, default: [:]][index] = has.or(had)
        if change.place > start, had.isKnown, committed[index] == had, !has.agrees(with: had) {
          return (change, index)
        }
        if has.isKnown, committed[index] == nil, change.after.commit ?? .zero >= index {
          committed[index] = has
        }
      }
    }
    return nil
  }
}

extension Beat.Arrow {
  /// Nil for a request for votes, which goes to all servers, and for a message without a known destination.
  init?(_ message: Message) {
    guard let destination = message.destination.value else { return nil }
    let label: String
    switch message.body {
    case .requestVoteRequest: return nil
    case .requestVoteResponse(let response): label = response.voteGranted.word("vote", "refusal") ?? "reply"
    case .appendEntriesRequest(let request):
      label = request.entries.count == .known(0) ? "heartbeat" : "entries"
    case .installSnapshotRequest: label = "snapshot"
    default: label = message.body.isResponse ? "reply" : "request"
    }
    self.init(from: message.source, to: destination, label: label)
  }
}
