package import LoggedErrors
package import TraceEvents

/// A run of lines in which a server reports one trouble or notice about itself or one peer.
package struct Sign: AboutDiagnostic {
  package var topic: Diagnostic.Topic
  package var peer: ServerID?
  package var first: Stamp
  package var last: Stamp
  /// How many lines report it.
  package var reports = 1
  /// The sum of the counts in these lines; of tallies, the last count.
  package var count = 0
  /// The longest duration that they report, and its line.
  package var longest: Duration?
  package var longestAt: Stamp
  /// For how long the first line says that the peer had not responded.
  let silence: Duration?
  package var index: LogIndex?
  /// The program's own words in the latest report.
  package var detail: NameID?
  /// How a connection failed, by the table of causes; harmless if the server closed it itself, nil if the lines do not say.
  package var symptom: Cause.Effect?
  /// Whether the connection was in use, so that its failure is reported when it happens.
  var isPrompt = true

  package init(_ report: Diagnostic, _ stamp: Stamp) {
    topic = report.topic
    peer = report.peer.value
    first = stamp
    last = stamp
    longestAt = stamp
    count = report.count.value ?? 0
    index = report.index.value
    detail = report.detail.value
    longest = report.duration.value.map { .nanoseconds(Int64(clamping: $0)) }
    silence = report.trouble == .peerUnreachable ? longest : nil
  }

  /// From the first line to the last, by the server's own clock; nil without timestamps.
  package var period: Interval? {
    guard let begin = first.time.value, let end = last.time.value else { return nil }
    return Interval(begin, end)
  }

  var isLinkFailure: Bool { trouble == .peerUnreachable && peer != nil }

  /// The size of a quorum, if the lines are tallies that fell short of it.
  package var votesNeeded: Int? { trouble == .quorumMissing && count > 0 ? count : nil }

  /// Whether this is a problem that a leader reports as it steps down.
  var endsLeadership: Bool { endReason != nil }

  /// Why a leader that reports it steps down; nil for other problems.
  var endReason: EndReason? {
    switch trouble {
    case .quorumLost: .quorumLost
    case .laterTerm: .higherTerm
    default: nil
    }
  }

  /// Adds the lines of a sign that began later.
  mutating func extend(by later: Sign) {
    if later.last.position.file != last.position.file || later.last.position >= last.position {
      last = later.last
      detail = later.detail ?? detail
    }
    reports += later.reports
    count = later.votesNeeded ?? Int(clamping: Int128(count) + Int128(later.count))
    if let duration = later.longest, !longest.isAtLeast(duration) {
      longest = duration
      longestAt = later.longestAt
    }
  }
}
