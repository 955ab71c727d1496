public import TraceCore
import TraceEvidence

extension ClusterHistory {
  /// A period without a working leader (dissertation §9.2).
  ///
  /// It begins when the old leader stops serving, and ends with the new leader's first commit, or with its election if the logs
  /// show no commit.
  public struct Outage: Hashable, Sendable {
    /// Nil before the first leader that the logs show.
    public let previous: Leadership.Reference?
    /// Nil if it lasts until the logs end.
    public let next: Leadership.Reference?
    public internal(set) var start = Moment()
    public internal(set) var end: SourcePosition?
    public package(set) var lines: [SourcePosition] = []

    /// The bounds that hold however much the servers' clocks differ.
    package var proven: DurationBounds?
    /// The bounds that are tighter if the clocks agree, in nanoseconds.
    var assumedMinimum: Int64?
    package var assumedMaximum: Int64?
    /// Whether the bounds are only probable.
    public package(set) var isGuess = false
    package var endsWithCommit = false
    /// How long the new leader itself knew no leader, while the old one may still have served.
    package var unaware: DurationBounds?
    /// For the last outage: why the last leadership ended, and the other leaders of its term.
    package var reason: EndReason?
    package var rivals: [ServerID] = []

    /// The shortest duration that the logs allow, in nanoseconds.
    public var atLeast: Int64? { assumedMinimum ?? proven?.lower.value }
    /// The longest duration that the logs allow, in nanoseconds.
    public var atMost: Int64? { assumedMaximum ?? proven?.upper.value }
    /// Whether a bound depends on two clocks that no messages relate.
    public var assumesClocksAgree: Bool { assumedMinimum != nil || assumedMaximum != nil }

    /// Whether the new leader's term is not higher than the previous one's, as after disks were wiped or restored.
    public var followsTermReset: Bool {
      guard let earlier = previous?.term, let later = next?.term else { return false }
      return later <= earlier
    }
  }
}

extension ClusterHistory.Outage: Fact {
  package var subject: ServerID? { (next ?? previous)?.leader }

  package var datingLines: [SourcePosition] { next == nil ? lines : Array(lines.suffix(1)) }

  /// The duration by its more useful bound, or by both if they are close; nil if it is unknown.
  ///
  /// - Parameter marksGuess: false if the caller's sentence says "probably" itself.
  package func briefLength(_ words: any Wording, marksGuess: Bool = true) -> String? {
    guard let clock = proven?.clock ?? subject else { return nil }
    let isLowerLoose = atMost.map { atLeast ?? 0 < $0 / 2 } ?? false
    let bounds = DurationBounds(
      lower: Observed(isLowerLoose ? nil : atLeast), upper: Observed(atMost), clock: clock)
    let isAssumed = isLowerLoose ? assumedMaximum != nil : assumesClocksAgree
    return words.duration(bounds).map {
      isGuess ? (marksGuess ? "probably " : "") + $0 : $0 + (isAssumed ? " if the servers' clocks agree" : "")
    }
  }

  private func length(_ words: any Wording) -> String? {
    let certain = proven.flatMap { bounds in
      words.duration(bounds).map { "\($0) (\(words.name(bounds.clock))'s clock)" }
    }
    guard assumesClocksAgree, let clock = subject,
      let assumed = words.duration(
        DurationBounds(lower: Observed(assumedMinimum), upper: Observed(assumedMaximum), clock: clock))
    else { return certain }
    return (certain.map { "\($0), and " } ?? "") + "\(assumed) if the servers' clocks agree"
  }

  package func sentence(_ words: any Wording) -> String {
    guard let next else {
      let leaders = words.names(subject.asList + rivals) + (previous?.term.map { " (term \($0))" } ?? "")
      let rest = briefLength(words).map { " The logs continue without one for \($0)." } ?? ""
      return
        "\(leaders) \(isGuess ? "probably " : "")\((reason ?? .unknown).phrase), and no later leader is shown.\(rest)"
    }
    let new = "the \(endsWithCommit ? "first commit" : "election") of \(next.phrase(words))"
    let place = previous.map { "between \($0.phrase(words)) and \(new)" } ?? "before \(new)"
    let own = unaware.flatMap { own in
      words.duration(own).map { " \(words.name(own.clock)) knew no leader for \($0)." }
    }
    return
      "Time without a leader \(place): \(length(words).map { (isGuess ? "probably " : "") + $0 } ?? "unknown")."
      + (followsTermReset ? " The terms were reset." : "") + (own ?? "")
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    (lines, end) = (lines.map(move), end.map(move))
    start.relocate(move)
  }
}
