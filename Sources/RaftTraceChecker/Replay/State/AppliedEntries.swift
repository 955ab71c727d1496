/// How far the state machine of a running process has come, and the requests that brought it its latest entries.
struct AppliedEntries {
  typealias Line = (index: LogIndex, witness: Witness)

  private static let requestMaximum = 32

  /// Its `lastApplied`, if every step since has shown it.
  var current: LogIndex?
  /// Whether a state has shown `lastApplied`; the first value may be a recovered one.
  var isShown = false
  /// The highest entry that the process itself has applied.
  var highest: Line?
  /// The highest index of an `applied` event with a command.
  var highestCommand = LogIndex.zero
  /// The latest line at which it applied an entry or a snapshot.
  var last: Line?
  /// The latest such line that cannot be the killed process's.
  var own: Line?
  /// A snapshot that ends before `own`, until the next entry shows whether the state machine went back.
  var outdatedSnapshot: Witness?
  /// The latest request that brought a snapshot which the state machine had passed.
  var outdatedRequest: Line?
  /// The entry that was next before a snapshot, as long as nothing after that snapshot is applied.
  var overtaken: LogIndex?
  /// The committed entries that the killed process had not applied yet, and may still apply after the next start.
  var strays: ClosedRange<LogIndex>?
  /// Whether the latest entry was applied after the line of its commit; some traces write the two the other way round.
  var followsCommit = false
  /// Whether a step back was already reported.
  var hasGoneBack = false
  var accepted: [(request: Cited<Message>, response: Witness)] = []

  func afterRestart(commit: LogIndex) -> AppliedEntries {
    let next = (last?.index ?? .zero).next
    return AppliedEntries(strays: next <= commit ? next...commit : nil)
  }

  mutating func advance(to line: Line, isOwn: Bool) {
    last = line
    outdatedSnapshot = nil
    if isOwn { own = line }
  }

  /// Whether an index may have been applied by the killed process, which goes on in order.
  mutating func takeStray(_ index: LogIndex) -> Bool {
    guard let range = strays, index == range.lowerBound else { return false }
    strays = index < range.upperBound ? index.next...range.upperBound : nil
    return true
  }

  mutating func accept(_ request: Cited<Message>, with response: Witness) {
    if accepted.count == Self.requestMaximum { accepted.removeFirst() }
    accepted.append((request, response))
  }
}

/// What the servers of a group have applied or skipped at recent indices.
struct AppliedCommands {
  /// The first command at an index, and the wrong step that may have led to it.
  struct Command {
    var entry: LogEntry
    var witness: Witness
    /// At most one, kept out of line because it is rare and large.
    var suspect: [PendingRefutation]
    /// The payload that the server's leader sent it for that index.
    var sent: Observed<PayloadHash>?
  }

  /// The lines of a server before and after the entries that it did not apply.
  struct Skip {
    var index: LogIndex
    var before: Witness
    var after: AppliedEntries.Line
    /// Nil if no line and no snapshot can be missing between them.
    var doubt: Needs?
  }

  private static let window: UInt64 = 4096

  /// By `place(of:)`.
  var commands: [UInt64: Command] = [:]
  var skips: [UInt64: Skip] = [:]
  /// Whether two servers have applied different entries at one index.
  var hasDiverged = false

  static func place(of index: LogIndex) -> UInt64 { index.rawValue % window }
}
