package import RaftTraceChecker
package import TraceFormat

/// A step of the `Story` as a diagram draws it; neighbouring lines that are one action share a beat.
package struct Beat: Sendable {
  package struct Arrow: Sendable {
    package let from: ServerID
    package let to: ServerID
    /// The kind of message, in a word.
    package let label: String
  }

  /// The columns of a storyboard.
  package static let maximum = 5
  /// The same limit for diagrams that grow downward.
  static let rowMaximum = 9

  /// The step's place among the events, or among a behavior's states.
  var place: Int
  package var position: SourcePosition
  package var server: ServerID
  package var part = Story.Part.origin
  var rank = 0
  /// What the caption says; nil for a step of a model or of a cluster.
  package var statement: Statement?
  /// In a graph of all states, the count of the steps that its edge does not name.
  package var skipped: String?
  /// About eight words.
  package var caption: String
  /// A model's action, or what the step is in the argument.
  package var detail: String?
  package var arrow: Arrow?
  /// The places of the earlier lines of the proof that it stands for.
  var places: [Int] = []
  /// The earlier steps of other servers that are part of it, as when several restart.
  package var companions: [(place: Int, position: SourcePosition, server: ServerID)] = []
  /// Counted from 1, or the number of a model checker's state.
  package var number = 0
  package var values: [ServerID: ServerValues] = [:]
  package var valuesBefore: [ServerID: ServerValues] = [:]
  /// What a user of the cluster would suffer from, if `detail` only names the property.
  package var harm: String?
  /// In a graph of all states, the heading of the state and the captions of the earlier events that lead to it.
  package var title: String?
  package var earlierCaptions: [String] = []

  package var positions: [SourcePosition] { companions.map(\.position) + [position] }

  /// The caption of the damage.
  package var result: String? { (harm ?? detail).map { "Result: \($0)" } }
}

extension Beat {
  /// A state that belongs to no single line or server.
  package init(ofState number: Int, caption: String) {
    self.init(
      place: number, position: SourcePosition(file: FileID(0), line: 0), server: ServerID(.max),
      caption: caption, number: number)
  }
}

/// The beats of a run in their order, with the comparison that they lead to.
package struct Beats: Sendable {
  package var all: [Beat] = []
  /// In natural order.
  package var servers: [ServerID] = []
  package var argument = StoryArgument()
  /// What the wrong step led to, as a sentence.
  package var damage: String?
  /// A model's variables that are drawn beside the servers, with a value for each beat.
  package var variables: [(path: String, cells: [(text: String, isNew: Bool)?])] = []
  /// Sentences on where the values come from.
  package var sources: [String] = []
  var blame = Story.Blame.nobody
  /// Whether the numbers are those of a model checker's states.
  package var areStates = false
  /// Whether the beats are all states of a stretch, whose captions include their lines.
  package var isWhole = false

  package init(all: [Beat] = [], servers: [ServerID] = [], isWhole: Bool = false) {
    self.all = all
    self.servers = servers
    self.isWhole = isWhole
  }

  /// The beats of the first ranks.
  package func limited(to count: Int) -> Beats {
    let kept = all.indices.reversed().sorted { all[$0].rank < all[$1].rank }.prefix(count).sorted()
    var fewer = self
    fewer.all = kept.map { all[$0] }
    fewer.variables = variables.map { path, cells in (path, kept.map { cells[$0] }) }
    for offset in fewer.all.indices where !areStates { fewer.all[offset].number = offset + 1 }
    return fewer
  }

  /// The red caption of the wrong step.
  package var verdict: String? {
    argument.reason.map {
      "\(blame.label) \($0.withoutFullStop)" + (argument.trigger.map { ". \($0)" } ?? "")
    }
  }

  /// Gives the values that the check has established to the beat at a place.
  mutating func establish(at place: Int) {
    guard let i = all.firstIndex(where: { $0.place == place }) else { return }
    for side in argument.sides where side.isNow {
      guard let server = side.server, let value = side.value else { continue }
      all[i].values[server, default: ServerValues()].take(value)
    }
  }
}

/// A change of one server's values.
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
}

extension [ValueChange] {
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
