import RaftModel
import TraceFormat

/// The steps that have been read so far, and the recent ones of each server, to which a later line may still belong.
struct StepDrafts {
  private(set) var all: [StepDraft] = []
  /// For each server, the numbers of its latest steps.
  private var recent: [[Int]]

  /// How many of a server's steps a late line may belong to.
  private static let recentMaximum = 24

  init(serverCount: Int) { recent = Array(repeating: [], count: serverCount) }

  subscript(number: Int) -> StepDraft {
    get { all[number] }
    set { all[number] = newValue }
  }

  /// Adds a step of a server and returns its number.
  mutating func begin(_ draft: StepDraft) -> Int {
    let server = Int(draft.server.rawValue)
    all.append(draft)
    if recent[server].count >= Self.recentMaximum { recent[server].removeFirst() }
    recent[server].append(all.count - 1)
    return all.count - 1
  }

  /// Adds the loss of a message.
  ///
  /// It is a step of the network, so no other line belongs to it.
  mutating func addLoss(of packet: Packet, line: Int) {
    all.append(StepDraft(action: .lose(packet), server: packet.source, lines: line..<line + 1))
  }

  /// The number of a server's latest recent step that satisfies a condition.
  func latest(of server: ServerID, where condition: (StepDraft) -> Bool = { _ in true }) -> Int? {
    recent[Int(server.rawValue)].last { condition(all[$0]) }
  }

  /// The server's open step, which further lines join: its latest one that does more than send a message.
  func open(of server: ServerID) -> Int? { latest(of: server) { !$0.isSending } }

  /// Records the state after a line as the outcome of its step and of the server's later steps.
  mutating func show(_ shown: ShownServer, from step: Int, of server: ServerID) {
    for later in recent[Int(server.rawValue)] where later >= step { all[later].shown = shown }
  }
}
