extension TimedLines {
  /// Consecutive lines of one log without a step of more than a day.
  private struct Run {
    /// More lines are a period of their own.
    static let strayMaximum = 8

    /// The first few times.
    var times: [Int64]
    var last: Int64
  }

  /// For the times of a few lines that are far from those around them, the time of the line beside them.
  var strayTimes: [Int64: Int64] {
    var strays: [Int64: Int64] = [:]
    for runs in runsOfLogs where runs.count > 1 {
      for i in runs.indices where runs[i].times.count <= Run.strayMaximum {
        guard strays[runs[max(i - 1, 0)].last] == nil, let time = Self.replacement(ofRun: i, in: runs) else {
          continue
        }
        for stray in runs[i].times { strays[stray] = time }
      }
    }
    return strays
  }

  private static func replacement(ofRun i: Int, in runs: [Run]) -> Int64? {
    guard i == 0 || i == runs.count - 1 else {
      return areApart(runs[i - 1].last, runs[i + 1].times[0], days: 1) ? nil : runs[i - 1].last
    }
    // An end has only one neighbour, and a server may have been off for years.
    let neighbour = runs[i == 0 ? 1 : i - 1]
    let time = i == 0 ? neighbour.times[0] : neighbour.last
    let isOutnumbered = runs[i].times.count < neighbour.times.count
    return isOutnumbered && areApart(runs[i].last, time, days: 3650) ? time : nil
  }

  private var runsOfLogs: [[Run]] {
    var logs = [[Run]](repeating: [], count: logCount)
    for line in lines {
      guard let time = line.time else { continue }
      let log = Int(line.log)
      let latest = logs[log].count - 1
      guard latest >= 0, !Self.areApart(logs[log][latest].last, time, days: 1) else {
        logs[log].append(Run(times: [time], last: time))
        continue
      }
      logs[log][latest].last = time
      if logs[log][latest].times.count <= Run.strayMaximum { logs[log][latest].times.append(time) }
    }
    return logs
  }

  private static func areApart(_ a: Int64, _ b: Int64, days: Int64) -> Bool {
    (a &- b).magnitude > days * Timestamp.day
  }
}
