/// The keys of the directive `log`.
enum LogKey: UInt8, NativeKey {
  case directive, file, mapping, program, host, mainLog, first, last, errorLines, droppedLines, traits, retry

  static var title: String { "a key of a log" }
}

/// The keys of the directive `error`.
enum ErrorKey: UInt8, NativeKey {
  case directive, server, level, cause, variant, values, side, endsProcess, text, wholeText, names, address,
    bursts

  static var title: String { "a key of an error" }
}

enum BurstKey: UInt8, NativeKey {
  case first, last, count, longest, longestPause

  static var title: String { "a key of a burst" }
}

/// The keys of the directive `exit`.
enum ExitKey: UInt8, NativeKey {
  case directive, server, manner, text, line, latestTime, first, restart, count, isGivenUp

  static var title: String { "a key of an exit" }
}

/// The keys of the directive `version`.
enum VersionKey: UInt8, NativeKey {
  case directive, text, line

  static var title: String { "a key of a version" }
}

enum LineKey: UInt8, NativeKey {
  case at, joinedAt, time, after

  static var title: String { "a key of a line" }
}

/// The words under `traits`.
enum LogTrait: String, CaseIterable {
  case routineLines, unreadLines, wrappedLines, showsLeaders, showsLostPeers
  case logsShutdowns, unreadShutdowns, logsLostFollowers, logsReconnections
  case localTimes, severalSources

  /// Nil for a trait that the symbols hold.
  private var flag: WritableKeyPath<KeptLog, Bool>? {
    switch self {
    case .routineLines: \.errors.hasRoutineLines
    case .unreadLines: \.errors.hasUnreadLines
    case .wrappedLines: \.errors.isWrapped
    case .showsLeaders: \.mayShowLeader
    case .showsLostPeers: \.mayShowLostPeer
    case .logsShutdowns: \.errors.habits.logsShutdowns
    case .unreadShutdowns: \.errors.habits.hasUnreadShutdowns
    case .logsLostFollowers: \.errors.habits.logsLostFollowers
    case .logsReconnections: \.errors.habits.logsReconnections
    case .localTimes, .severalSources: nil
    }
  }

  func holds(for log: KeptLog, _ symbols: TraceSymbols) -> Bool {
    if let flag { return log[keyPath: flag] }
    return self == .localTimes ? symbols.hasLocalTimes : symbols.filesOfSeveralSources.contains(log.file)
  }

  func set(in log: inout KeptLog, _ symbols: TraceSymbols) {
    if let flag { log[keyPath: flag] = true }
    if self == .localTimes { symbols.hasLocalTimes = true }
    if self == .severalSources { symbols.filesOfSeveralSources.insert(log.file) }
  }
}
