package import RaftTraceChecker
import TraceFormat
import TraceWording

/// What every view shows of a server at one moment, and whether that is a fact, a guess or unknown.
package struct ServerCondition: Hashable, Sendable {
  package typealias State = ServerTimeline.Condition

  package let state: State
  package let isGuess: Bool

  package init(_ state: State, isGuess: Bool = false) {
    self.state = state
    self.isGuess = isGuess
  }

  package var word: String { (isGuess ? "probably " : "") + state.word }

  /// The word with its explanation, for a legend.
  package var meaning: String {
    switch state {
    case .leaderless: word + ", no known leader"
    case .silent: word + ": paused, cut off or down"
    case .cutOff: word + " from a majority"
    case .paused: word + " or stalled"
    default: word
    }
  }
}

extension ServerTimeline.Condition {
  package var word: String {
    switch self {
    case .unknown, .up: "role unknown"
    case .leaderless: "follower"
    case .possiblyDown: "possibly down"
    case .cutOff: "cut off"
    default: rawValue
    }
  }

  /// The condition that looks alike, so that a legend needs only one of the two.
  package var family: Self { self == .leaderless ? .follower : self == .up ? .unknown : self }
}

extension ServerCondition {
  /// A time in which a server's condition stays the same, in the positions of a `TimelineClock`.
  package struct Period: Sendable {
    package internal(set) var condition: ServerCondition
    package var from: Int64
    package var to: Int64
    package var term: Term?
    /// The line that shows its beginning.
    package var line: SourcePosition?
    /// Whether the condition may have lasted longer.
    var isLowerBound = false
    var lastsUntilLogsEnd = false
    /// Whether it only prolongs or repeats the fault before it, and so needs no words of its own.
    var isSequel = false
    /// Whether it is only a piece of a fault, so that its length would contradict the report's.
    var isPiece = false
    /// How the process ended before a downtime: "shut down".
    var manner: String?
    /// The report's words for the length, if it has an incident for this period.
    var statedLength: String?

    package var state: State { condition.state }

    /// Rounded as the report does; a server measures its own pause exactly.
    package var length: String {
      if let statedLength { return statedLength }
      let length = Duration.nanoseconds(to &- from)
      if isLowerBound { return "at least " + DurationWords.whole(length) }
      if state == .paused || length < .seconds(2) { return DurationWords.rough(length) }
      return lastsUntilLogsEnd ? DurationWords.whole(length) : DurationWords.about(length)
    }

    /// The words that follow the server's name where the period begins.
    var note: String { "is " + descriptions[0] + (manner.map { " (\($0))" } ?? "") }

    /// The condition in words, the longest first: "down for 5 s, until the logs end".
    package var descriptions: [String] {
      let word =
        state == .removed ? "not a member" : state == .paused ? condition.meaning : condition.word
      guard state.isFault, from < to else {
        return [state == .removed ? word : condition.meaning + (term.map { ", term \($0)" } ?? "")]
      }
      if isPiece { return (lastsUntilLogsEnd ? [word + ", until the logs end"] : []) + [word] }
      let timed = "\(word) for \(length)"
      return [timed + (lastsUntilLogsEnd ? ", until the logs end" : ""), timed, word].uniqued
    }
  }
}
