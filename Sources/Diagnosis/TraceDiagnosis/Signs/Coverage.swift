import TraceCore

/// Which period each log shows, and what its program is known to log.
///
/// Silence is evidence only inside that.
struct Coverage {
  /// A line with its time on the common clock.
  struct Mark {
    var time: Int64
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
  /// The time of the last line of any log; 0 without timestamps.
  private(set) var end: Int64 = 0
  /// The last timestamp of each file, by its own clock.
  let fileEnds: [FileID: Int64]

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
    var lines: [(writer: Party, time: Int64?, line: SourcePosition)] = []
    func add(_ line: ErrorGroup.Line?, of writer: Party) {
      guard let line else { return }
      lines.append(
        (writer, line.time.map { $0 &+ (writer.server.map(evidence.clock.shift) ?? 0) }, line.position))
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
      add(file.first, of: writers.first.map(Party.server) ?? .file(name))
      add(file.last, of: writers.first.map(Party.server) ?? .file(name))
    }
    let hasTimes = lines.contains { $0.time != nil }
    end = lines.compactMap(\.time).max() ?? 0
    for exit in files.flatMap(\.exits) where hasTimes && !isReplaced {
      end = max(end, evidence.clock.time(of: exit.position) ?? end)
    }
    for record in evidence.group.servers where files.isEmpty && !isReplaced && hasTimes {
      let ends = record.files.compactMap { allFiles[$0]?.last?.time }
      end = ends.reduce(end) { max($0, $1 &+ evidence.clock.shift(of: record.server)) }
    }
    for line in lines where line.time != nil {
      cover(Mark(time: line.time ?? 0, line: line.line), of: line.writer)
    }
    for line in lines where !hasTimes || logs[line.writer] == nil {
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
    guard var log = logs[writer] else {
      writers.append(writer)
      logs[writer] = Log(first: mark, last: mark)
      return
    }
    if (mark.time, mark.line) < (log.first.time, log.first.line) { log.first = mark }
    if (mark.time, mark.line) > (log.last.time, log.last.line) { log.last = mark }
    logs[writer] = log
  }

  /// Whether a time is within a distance of the end of the logs.
  func isNearEnd(_ time: Int64, within distance: Int64 = Thresholds.present) -> Bool {
    Interval(min(time, end), end).length <= distance
  }

  /// The longest pause between a server's reports of a lasting failure.
  func retry(of reporter: Party) -> Int64 { logs[reporter]?.habits.retry ?? Thresholds.retry }
}
