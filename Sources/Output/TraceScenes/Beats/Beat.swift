package import RaftTraceChecker
import TraceFormat
import TraceWording

/// One row of a `Scene`, with every server's state after it; neighbouring lines that are one action share a beat.
package struct Beat: Sendable {
  package enum Kind: Sendable {
    /// A turning point, which has a number.
    case point
    case opening
    /// Steps between two points, which are named but get no arrows.
    case interlude
    /// Steps that are only counted, so that no role is known to last through them.
    case gap
    case closing
  }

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
  package var kind = Kind.point
  package var part = Story.Part.origin
  /// Whether it is a crash, a stop or a partition.
  package var isFault = false
  var rank = 0
  /// What the caption says; nil for a step of a model or of a cluster.
  package var statement: Statement?
  /// In a graph of all states, the count of the steps that its edge does not name.
  package var skipped: String?
  /// About eight words.
  package var caption: String
  /// The caption without its subject, if it is one deed of `server` in a correct run.
  package var deed: String?
  /// The parts of a caption that tells several deeds, and their servers.
  package var clauses: [String] = []
  package var subjects: [ServerID] = []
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
  /// The links that the test has cut.
  package var network = TestNetwork()
  /// The messages that cause it.
  package var fans: [Fan] = []
  package var tallies: [Tally] = []
  /// The entries that servers drop in it.
  package var losses: [ServerID: ChapterFact.Entries] = [:]
  /// The servers that stop and start again within it.
  package var restarted: [ServerID] = []
  /// The first of its lines, if it spans several.
  package var beginning: SourcePosition?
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
