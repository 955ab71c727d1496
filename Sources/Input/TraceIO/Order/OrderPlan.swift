import TraceEvents

/// Decides from their timestamps in which order the lines of an input were written.
///
/// Only lines of the same log are compared. Small steps back are left as they are, because threads do not log in the order of
/// their clock readings. Logs that are newest first, unsorted, or in misplaced or overlapping pieces
/// are restored.
///
/// Pieces are left where they are in these cases:
///
/// - They cover the same period with different lines, or their lines name more than one server for one source.
/// - The piece with the earlier times has the higher terms, or has none and ends long before the other begins, as after a
///   clock was set back.
/// - A collector's timestamps confirm the file's order.
/// - The timestamps have no date, or headings such as `==> n1.log <==` give the pieces different names.
///
/// For an export with one entry per line, 256 KiB decide its direction and 1 MiB whether it has pieces. An uncompressed file
/// or pipe of up to 128 MiB is also sampled throughout.
struct OrderPlan {
  /// Who chose the order of the lines.
  enum Author: Equatable {
    /// A database, which may sort in either direction or not at all.
    case search
    /// A collector that prints a program's lines in their order or in its exact reverse.
    case collector
    /// The program, or a person who split and joined its files; `joinsPieces` allows pieces of a log to be moved.
    case program(joinsPieces: Bool)
  }

  /// The indices of the lines, oldest first and without copies.
  private(set) var indices: [Int]
  /// The seams: the positions in `indices` at which a piece begins whose place rests only on timestamps.
  private(set) var seams: [Int] = []
  /// The logs whose pieces were put together.
  private(set) var joinedLogs: Set<Int32> = []
  /// Whether the timestamps leave the order of some lines of a search result open.
  private(set) var isUncertain = false

  /// Whether the lines stay as they are.
  var keepsInput: Bool { joinedLogs.isEmpty && indices.elementsEqual(0..<lineCount) }
  var reversesInput: Bool { joinedLogs.isEmpty && indices.elementsEqual((0..<lineCount).reversed()) }
  var copyCount: Int { lineCount - indices.count }

  private let lineCount: Int

  /// - Parameter entries: the texts of the lines; if empty, the plan is not checked against their terms.
  init(_ timed: TimedLines, author: Author, entries: [CollectedEntry] = []) {
    let direction = Direction(timed)
    lineCount = timed.lines.count
    indices = Array(timed.lines.indices)
    switch author {
    case .search:
      sort(timed, direction, entries)
    case .collector:
      if direction.isNewestFirst { indices.reverse() }
    case .program(let joinsPieces):
      if !direction.isNewestFirst, let sections = timed.sections.ordered(lineCount: lineCount) {
        indices = []
        for section in sections {
          if let last = indices.last, section.lowerBound != last + 1 { seams.append(indices.count) }
          indices += section
        }
        return
      }
      // If a collector received the lines in this order, it was the program's clock that was set back.
      let isConfirmed = timed.collectorSteps.rises > 0 && timed.collectorSteps.falls == 0
      // The program's times also fall in an ascending export that lists each of the collector's instants backwards.
      let fallsWithinInstants = isConfirmed && !direction.lastIsBeforeFirst
      if direction.isNewestFirst, direction.endsBeforeItsBeginning, !fallsWithinInstants { indices.reverse() }
      if joinsPieces, timed.clock.hasDates, !isConfirmed { joinPieces(timed, entries) }
    }
  }

  private mutating func sort(_ timed: TimedLines, _ direction: Direction, _ entries: [CollectedEntry]) {
    isUncertain =
      !direction.isScattered && min(direction.withinStreams.rises, direction.withinStreams.falls) > 0
    guard direction.isFalling || direction.isScattered else { return }
    if direction.isFalling { indices.reverse() }
    var times: [Int64] = []
    for line in timed.lines { times.append(line.time ?? times.last ?? .min) }
    if direction.isScattered {
      if !direction.withinStreams.isUnsorted { removeCopiesInOtherStreams(timed) }
      indices.sort { times[$0] < times[$1] }
    }
    guard !entries.isEmpty else { return }
    if TiedEntries(entries, times: times).order(&indices) == .guessed { isUncertain = true }
  }

  /// Two downloads from Loki whose periods overlap hold the same entries in different streams.
  private mutating func removeCopiesInOtherStreams(_ timed: TimedLines) {
    var streams: [UInt64: Int32] = [:]
    indices.removeAll { index in
      let line = timed.lines[index]
      guard line.time != nil else { return false }
      let key = line.fingerprint ^ UInt64(line.log).mixed
      if streams[key] == nil { streams[key] = line.stream }
      return streams[key] != line.stream
    }
  }

  private mutating func joinPieces(_ timed: TimedLines, _ entries: [CollectedEntry]) {
    var logs = [[Int]](repeating: [], count: timed.logCount)
    for index in indices { logs[Int(timed.lines[index].log)].append(index) }
    let joined = logs.indices.map { log -> LogPiece? in
      let finder = PieceFinder(logs[log], timed.lines)
      let hasFileNames = timed.rotatedLogs[Int32(log)] != nil
      guard case let cuts = finder.pieces(), cuts.count > 1 || hasFileNames,
        let whole = LogPiece(joining: cuts.map { LogPiece($0.range, isReversed: $0.isReversed, of: finder) }),
        entries.isEmpty || hasFileNames || whole.agreesWithTerms(entries)
      else { return nil }
      return whole
    }
    joinedLogs = Set(logs.indices.filter { joined[$0] != nil }.map { Int32($0) })
    guard !joinedLogs.isEmpty else { return }
    var all = logs.indices.flatMap { (joined[$0] ?? LogPiece(unchanged: logs[$0], timed.lines)).lines }
    // The times of each log never fall here, so a stable sort only interleaves the logs.
    if logs.count > 1 { all.sort { $0.time < $1.time } }
    indices = all.map(\.index)
    seams = all.indices.filter { all[$0].followsSeam }
  }
}

/// In which direction the times of each log run.
private struct Direction {
  /// The steps between consecutive lines of one log, if both are in the same Loki stream or in none.
  private(set) var withinStreams = TimeSteps()
  private var betweenStreams = TimeSteps()
  /// The steps between consecutive lines, whatever their logs.
  private var overall = TimeSteps()
  private(set) var lastIsBeforeFirst = false

  init(_ timed: TimedLines) {
    var latest = [(time: Int64, stream: Int32)?](repeating: nil, count: timed.logCount)
    var firstTime: Int64? = nil
    var latestTime: Int64? = nil
    for line in timed.lines {
      guard let time = line.time else { continue }
      overall.add(from: latestTime, to: time)
      firstTime = firstTime ?? time
      latestTime = time
      if let before = latest[Int(line.log)] {
        if before.stream == line.stream {
          withinStreams.add(from: before.time, to: time)
        } else {
          betweenStreams.add(from: before.time, to: time)
        }
      }
      latest[Int(line.log)] = (time, line.stream)
    }
    lastIsBeforeFirst = if let firstTime, let latestTime { latestTime < firstTime } else { false }
  }

  /// Eight falls count too, because pieces that are each newest first may be joined oldest first.
  var endsBeforeItsBeginning: Bool { lastIsBeforeFirst || withinStreams.falls >= 8 }

  /// Whether the times fall as a rule: at least twice, or once in an excerpt whose other lines share their times.
  var isNewestFirst: Bool {
    let steps = withinStreams.hasDirection ? withinStreams : overall
    return steps.falls > 2 * steps.rises && (steps.falls >= 2 || steps.equals > 0)
  }

  /// Whether a search result, which has no reason to be oldest first, has more falls than rises.
  var isFalling: Bool {
    let steps = withinStreams.hasDirection ? withinStreams : betweenStreams
    return steps.falls > steps.rises
  }

  /// Whether a search result is unsorted, or has the lines of one log spread over several streams.
  var isScattered: Bool {
    withinStreams.isUnsorted || (isFalling ? betweenStreams.rises : betweenStreams.falls) > 0
  }
}
