package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// The errors of one cause that one server logged about itself or one peer, from the first to the last.
package struct Problem: Hashable, Sendable {
  package enum Status: String, Sendable {
    /// It is repeated until the logs end, or nothing has undone it.
    case ongoing
    /// A later line shows recovery.
    case ended
    /// It is no longer logged, and no line shows recovery.
    case lapsed
  }

  /// Nil for errors that no row of the `CauseTable` explains.
  package internal(set) var cause: Cause?
  package let reporter: Party
  /// The failing server, or the other end of a link; nil if the lines do not name it.
  package internal(set) var culprit: Party?
  /// The address that the reporter tried to reach.
  package internal(set) var address: String?
  package internal(set) var level: LogLevel
  /// The message of the first line or of an earlier one with its wording, without secrets.
  package internal(set) var text: String
  package internal(set) var count: Int
  /// The longest duration that the lines state.
  package internal(set) var longest: Duration?
  /// The first line, and the last if there are several.
  package var lines: [SourcePosition]
  package var status = Status.lapsed
  /// The line that shows recovery.
  package internal(set) var recovery: SourcePosition?
  /// Whether a link's other end is a server of the cluster, and not a client or another service.
  package internal(set) var isWithinCluster = true
  /// Whether healthy servers log this too, so that it is counted and is no evidence.
  var isNoise = false
  /// Whether a mapping has made signs of its lines.
  var isMapped = false
  /// Whether all lines have the wording of the first.
  package internal(set) var isUniform = true
  /// Whether `text` comes from an earlier line, whose numbers may differ.
  package internal(set) var hasEarlierText = false
  /// Whether the sentence names this problem's cause, because the incident has a different one.
  package internal(set) var isLabelled = false
  /// The longest time between two of its lines.
  var longestPause = Duration.zero
  /// False if the limit on memory has joined lines between which the problem may have ended.
  package internal(set) var isContinuous = true
  package internal(set) var interval: Interval
  /// The periods in which the delays that its lines state occurred.
  package internal(set) var delays: [Interval] = []

  var effect: Cause.Effect { cause?.effect ?? .symptom }

  /// The text without the words that contain a digit, so that messages with different numbers compare equal.
  static func form(of text: String) -> String {
    let words = Array(text.utf8).split(separator: UInt8(ascii: " "))
    let kept = words.filter { !$0.contains(where: \.isDigit) }
    return String(decoding: Array(kept.joined(separator: " ".utf8)), as: UTF8.self)
  }

  /// Adds the lines of a problem that began later.
  mutating func absorb(_ other: Problem) {
    if other.interval.end >= interval.end { lines = [lines[0], other.lines[other.lines.count - 1]].uniqued }
    longestPause = max(longestPause, other.longestPause, other.interval.begin - interval.end)
    isContinuous = isContinuous && other.isContinuous
    let takesText = other.isFatal && level < .fatal
    isUniform = isUniform && other.isUniform && Self.form(of: text) == Self.form(of: other.text)
    count = count + other.count
    level = max(level, other.level)
    interval = interval.union(other.interval)
    if takesText {
      text = other.text
      hasEarlierText = other.hasEarlierText
      lines[0] = other.lines[0]
    }
    longest = [longest, other.longest].compactMap { $0 }.max()
    isMapped = isMapped || other.isMapped
    delays += other.delays
    address = address ?? other.address
    if other.status == .ongoing { status = .ongoing }
  }
}

extension Problem: Fact {
  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    recovery = recovery.map(move)
  }
}

/// The concepts in which the rules speak of a problem.
extension Problem {
  package var isFatal: Bool { level == .fatal }
  package var hasEnded: Bool { status == .ended }
  package var isOngoing: Bool { status == .ongoing }

  /// Whether its cause is known, is about a member, and is more than a symptom.
  package var showsFaultOfServer: Bool { isWithinCluster && ![.symptom, .slows, .closed].contains(effect) }

  /// Whether a link fails; a closed connection is no failure, because every restart of a peer closes one.
  package var isFailedLink: Bool { effect.isAboutLink && effect != .closed }

  /// Whether a server could not reach a party, and no line shows a recovery.
  func stillMisses(_ party: Party) -> Bool { misses(party) && !hasEnded }

  /// Whether a server could not reach a party.
  func misses(_ party: Party) -> Bool { culprit == party && effect.isNetworkFailure }

  /// Whether one of some lines is among its own, or between them.
  func includes(oneOf others: [SourcePosition]) -> Bool {
    others.contains { line in
      lines.contains { $0.file == line.file && $0 <= line }
        && lines.contains { $0.file == line.file && $0 >= line }
    }
  }

  /// Whether a party logged it as its process ended.
  func isFatal(for party: Party) -> Bool { isFatal && reporter == party }

  /// Whether a process ended with it, and for a cause.
  func isFatal(becauseOf cause: Cause?) -> Bool { isFatal && self.cause == cause }

  /// Whether its culprit is known, and is one of some parties.
  func hasCulprit(among parties: [Party]) -> Bool { culprit.map(parties.contains) == true }

  /// Whether it holds until a line ends it, as an alarm does.
  var hasLatchedCause: Bool { cause?.isLatched == true }

  /// Whether it shows only what a missing leader brings about, and no line shows a recovery.
  var isOpenSymptom: Bool { [.noLeader, .symptom].contains(effect) && !hasEnded }
}
