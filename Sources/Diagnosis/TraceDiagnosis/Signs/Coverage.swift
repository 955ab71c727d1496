import LoggedErrors
import TraceEvents
import TraceHistory

/// Which period each log shows, and what its program is known to log.
///
/// Silence is evidence only inside that.
struct Coverage {
  /// A line with its time on the common clock.
  struct Mark {
    var time: WallTime
    var line: SourcePosition
  }

  struct Log {
    var first: Mark
    /// The end of a log is not the end of its process.
    var last: Mark
    /// Whether it has lines below level warning, which starts and recoveries are.
    var hasRoutineLines = false
    /// Whether some of its lines about Raft were not read, so that its silence shows nothing.
    var hasUnreadLines = false
    var habits = LogHabits()
    /// Whether its program starts Raft only when an operator has unsealed it.
    var startsSealed = false
    /// Whether its source omits no event, as in a trace of a test.
    var isComplete = false
  }

  private(set) var logs: [Party: Log] = [:]
  /// The writers of the logs, in a fixed order.
  private(set) var writers: [Party] = []
  /// The time of the last line of any log; nil without timestamps.
  private(set) var lastTime: WallTime?
  /// The end of the logs, at which the rules also place a line whose time is unknown.
  var end: WallTime { lastTime ?? Interval.withoutClock.end }
  /// The last timestamp of each file, by its own clock.
  let fileEnds: [FileID: WallTime]

  /// - Parameters:
  ///   - files: the errors of the cluster; empty unless this is its main group.
  ///   - allFiles: what was kept of each log of the input.
  ///   - isReplaced: whether the files go on with a later lifetime of the cluster.
  init(
    _ evidence: GroupEvidence, _ files: [FileErrors], allFiles: [FileID: FileErrors],
    _ directory: PeerDirectory,
    isReplaced: Bool
  ) {
    fileEnds = allFiles.compactMapValues { $0.last?.time }
    var lines: [(writer: Party, time: WallTime?, line: SourcePosition)] = []
    func add(_ line: ErrorGroup.Line?, of writer: Party) {
      guard let line else { return }
      lines.append(
        (writer, evidence.clock.commonTime(of: line, loggedBy: writer), line.position))
    }
    for record in evidence.group.servers {
      for stamp in [record.first, record.segments.last?.lastAlive, evidence.lastLines[record.server]?.stamp] {
        guard let stamp else { continue }
        lines.append(
          (.server(record.server), evidence.clock.sighting(stamp, of: record.server).time, stamp.position))
      }
    }
    for file in files {
      for error in file.groups
      where directory.reporter(of: error).server != nil || evidence.group.servers.isEmpty {
        add(error.first, of: directory.reporter(of: error))
        add(error.last, of: directory.reporter(of: error))
      }
      guard let name = file.first?.position.file, !isReplaced, case let writers = directory.writers(of: name),
        writers.count <= 1
      else { continue }
      let writer = writers.first.map(Party.server) ?? .file(directory.mainLog(of: name))
      add(file.first, of: writer)
      add(file.last, of: writer)
    }
    let dated = lines.compactMap { line in line.time.map { (line.writer, Mark(time: $0, line: line.line)) } }
    var ends = dated.map(\.1.time)
    if !dated.isEmpty, !isReplaced {
      ends += files.flatMap(\.exits).compactMap { evidence.clock.time(of: $0.position) }
      for record in evidence.group.servers where files.isEmpty {
        ends += record.files.compactMap { allFiles[$0]?.last?.time }.map {
          $0 + evidence.clock.shift(of: record.server)
        }
      }
    }
    lastTime = ends.max()
    for (writer, mark) in dated { cover(mark, of: writer) }
    for line in lines where dated.isEmpty || logs[line.writer] == nil {
      cover(Mark(time: end, line: line.line), of: line.writer)
    }
    for record in evidence.group.servers {
      logs[.server(record.server)]?.isComplete = record.isComplete
      for file in record.files.compactMap({ allFiles[$0] }) { describe(.server(record.server), by: file) }
    }
    for file in files {
      if let name = file.first?.position.file { describe(.file(name), by: file) }
    }
  }

  private mutating func describe(_ writer: Party, by file: FileErrors) {
    logs[writer]?.habits = file.habits
    if file.program?.startsSealed == true { logs[writer]?.startsSealed = true }
    if file.hasUnreadLines { logs[writer]?.hasUnreadLines = true }
    if file.hasRoutineLines { logs[writer]?.hasRoutineLines = true }
  }

  private mutating func cover(_ mark: Mark, of writer: Party) {
    if logs[writer] == nil { writers.append(writer) }
    var log = logs[writer] ?? Log(first: mark, last: mark)
    if (mark.time, mark.line) < (log.first.time, log.first.line) { log.first = mark }
    if (mark.time, mark.line) > (log.last.time, log.last.line) { log.last = mark }
    logs[writer] = log
  }

  /// Whether a time is within a distance of the end of the logs.
  func isNearEnd(_ time: WallTime, within distance: Duration = Thresholds.present) -> Bool {
    Interval(min(time, end), end).length <= distance
  }

  /// The longest pause between a server's reports of a lasting failure.
  func retry(of reporter: Party) -> Duration { logs[reporter]?.habits.retry ?? Thresholds.retry }
}

extension CommonClock {
  /// The time of a line on the common clock; a log that names no server keeps its own time.
  func commonTime(of line: ErrorGroup.Line, loggedBy writer: Party) -> WallTime? {
    guard let time = line.time, let server = writer.server else { return line.time }
    return time + shift(of: server)
  }
}
