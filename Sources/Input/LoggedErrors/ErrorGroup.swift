package import TraceEvents

/// The lines of one log that have the same wording and name the same peers.
package struct ErrorGroup: Sendable {
  package struct Line: Sendable, BitwiseCopyable {
    /// The position has a time only if the line has a timestamp of its own.
    package var position: SourcePosition
    /// The line's time or else that of an earlier line; nil if there is none.
    package var time: WallTime?

    package init(position: SourcePosition, time: WallTime?) {
      self.position = position
      self.time = time
    }
  }

  /// Lines without a long pause between them.
  package struct Burst: Sendable, BitwiseCopyable {
    package var first: Line
    package var last: Line
    package var count = 1
    /// The longest duration that the lines state.
    package var longest: Duration?

    /// The longest time between two of its lines.
    package var longestPause = Duration.zero

    package init(first: Line, last: Line, longest: Duration?) {
      self.first = first
      self.last = last
      self.longest = longest
    }

    fileprivate mutating func extend(by later: Burst) {
      longestPause = max(longestPause, later.longestPause, pause(before: later))
      last = later.last
      count = count + later.count
      if let duration = later.longest { longest = max(longest ?? .zero, duration) }
    }

    /// Lines without timestamps follow each other at once, and the first timestamp of a log is far from them.
    fileprivate func pause(before later: Burst) -> Duration {
      guard let end = last.time, let begin = later.first.time else {
        return last.time == later.first.time ? .zero : .unbounded
      }
      return begin - end
    }
  }

  private static let burstMaximum = 128
  /// This many of the latest bursts are never joined, because they show the state at the end.
  private static let exactBurstCount = 48
  /// Lines that are further apart begin a new burst.
  package static let pause = Duration.milliseconds(1500)

  package var level: LogLevel
  /// The matching row of the table of causes; nil if there is none.
  package let match: CauseTable.Match?
  /// The server that logged the lines; nil if the log had not named it yet.
  package var server: ServerID?
  /// The pod or host that logged them, if its server was not known yet and the file has several.
  package var place: LineSource?
  /// The message of the first line without its prefix and secrets, shortened around the words that matched.
  package let text: String
  /// The same with all its peers, IDs, paths and durations; nil unless the line is among the first of its log.
  package var wholeText: String?
  /// The words of that line that may name a server.
  package let names: [String]
  /// The other end of the connection that the line is about.
  package let address: String?
  /// In order; never empty.
  package var bursts: [Burst]
  /// The longest pause within an older burst; it grows so that the bursts stay few.
  private var olderPause = ErrorGroup.pause

  package init(
    level: LogLevel, match: CauseTable.Match?, server: ServerID?, text: String, names: [String],
    address: String?, line: Line, duration: Duration?
  ) {
    self.level = level
    self.match = match
    self.server = server
    self.text = text
    self.names = names
    self.address = address
    bursts = [Burst(first: line, last: line, longest: duration)]
  }

  package var count: Int { bursts.reduce(0) { $0 + $1.count } }
  package var first: Line { bursts[0].first }
  package var last: Line { bursts[bursts.count - 1].last }

  /// The names that a report shows without the words around them, by which a host is otherwise recognized.
  package var hosts: [String] {
    guard let match else { return [] }
    let values = match.cause.detail.filter {
      $0.isValue && $0.text.first?.isLetter == true && !$0.text.contains("/")
    }
    let namesPeer = match.cause.effect.isAboutLink || match.side == .mirrored
    return values.map(\.text) + [namesPeer ? address : nil].compactMap { $0 }
  }

  /// Whether each line may be the start or the end of another process, and so is a burst of its own.
  private var marksProcess: Bool { level == .fatal || match?.cause.effect == .started }

  package mutating func add(_ line: Line, duration: Duration?) {
    let burst = Burst(first: line, last: line, longest: duration)
    if marksProcess { bursts.append(burst) } else { append(burst, pause: Self.pause) }
    while bursts.count > Self.burstMaximum {
      joinOlderBursts()
      guard bursts.count > Self.burstMaximum - Self.exactBurstCount / 2 else { return }
      olderPause = min(olderPause * 2, .unbounded)
    }
  }

  private mutating func joinOlderBursts() {
    let all = bursts
    bursts = [all[0]]
    for burst in all.dropFirst().dropLast(Self.exactBurstCount) { append(burst, pause: olderPause) }
    bursts += all.suffix(Self.exactBurstCount)
  }

  private mutating func append(_ burst: Burst, pause: Duration) {
    if bursts[bursts.count - 1].pause(before: burst).magnitude <= pause || pause == .unbounded {
      bursts[bursts.count - 1].extend(by: burst)
    } else {
      bursts.append(burst)
    }
  }

  /// The group in parts, each with the bursts whose first lines have one key.
  package func divided(by key: (Line) -> Int) -> [Int: ErrorGroup] {
    Dictionary(grouping: bursts) { key($0.first) }.mapValues { own in
      var part = self
      part.bursts = own
      return part
    }
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    for i in bursts.indices {
      bursts[i].first.position = move(bursts[i].first.position)
      bursts[i].last.position = move(bursts[i].last.position)
    }
  }
}

/// What was kept of the warnings and errors of one file.
package struct FileErrors: Sendable {
  package var groups: [ErrorGroup] = []
  /// The ends of the server's processes that systemd or the kernel logged, in order.
  package var exits: [ProcessExit] = []
  /// The versions of the program, each at the first of a series of processes that have it.
  package var versions: [LoggedVersion] = []
  /// By the server that logged them, or nil for the lines before the log named it.
  package var rates: [ServerID?: ErrorRates] = [:]
  /// The number of lines that were added to a group.
  package var lineCount = 0
  /// The number of lines whose groups were dropped, because there were too many different ones.
  package var droppedCount = 0
  /// The first and the last line that state a level or a time.
  package var first: ErrorGroup.Line?
  package var last: ErrorGroup.Line?
  /// Whether a line is below level warning, so that the file was not reduced to its errors.
  package var hasRoutineLines = false
  /// Whether lines about Raft could not be read or assigned to a server.
  package var hasUnreadLines = false
  /// Whether a terminal has wrapped or cut many lines, so that a recovery may be unread.
  package var isWrapped = false
  package var habits = LogHabits()
  /// The program that wrote the file; nil if its lines do not show that.
  package var program: Program?
  /// The versions of that program, if they write a format that no mapping reads.
  package var olderVersions: String?
  /// The host or pod from which a collector received all its lines.
  package var host: String?
  /// The main log of the same server, if this one is a side log.
  package var mainLog: FileID?
  /// The advice in the mapping that read the file.
  package var advice: SystemAdvice?

  package init() {}
}
