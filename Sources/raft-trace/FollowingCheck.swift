import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// `check --follow`: reports findings as lines arrive, until it is interrupted or all pipes have ended.
struct FollowingCheck {
  @Indirect private var command: Check
  private var live: LiveCheck
  private let start = ContinuousClock.now

  private static let pollMilliseconds = 100
  /// Reviews, which compute the findings from the events so far, get at most 1/`reviewShare` of the time.
  private static let reviewShare = 10

  init(_ command: Check) throws {
    self.command = command
    let options = try command.checkOptions(reading: command.input.reading())
    // A suite has more traces than can be open at once.
    let present = try RunList(command.input.files.filter { !InputPath.isPipe($0) }, options: options.reading)
    if present.runs.count(where: { $0.test != nil }) > 1 { _ = try present.only() }
    live = try LiveCheck(paths: command.input.files, options: options)
  }

  private var now: Duration { start.duration(to: .now) }

  mutating func run() throws {
    Interruption.beginForService()
    if Console.isTerminal(Platform.standardError) {
      Console.say("raft-trace: following the input; press Ctrl-C for the summary")
    }
    var nextReview = Duration.zero
    var nextScan = Duration.zero
    var behindSince = now
    while !Interruption.isWanted {
      if now >= nextScan {
        live.scanFolders()
        nextScan = now + .seconds(1)
      }
      let isCaughtUp = catchUp(for: .milliseconds(Self.pollMilliseconds))
      try writeNotices()
      if isCaughtUp, live.input.hasEnded { break }
      // A review waits until the backlog is read, but for at most 5 seconds, because a backlog may never end.
      let isDue = now >= nextReview && (isCaughtUp || now - behindSince > .seconds(5))
      if isDue, live.needsReview(now: now) {
        let begin = now
        try Console.write(live.review(now: begin) { [command] in Self.text(of: $0, in: $1, command) })
        nextReview = now + max((now - begin) * (Self.reviewShare - 1), .milliseconds(Self.pollMilliseconds))
      }
      guard isCaughtUp else { continue }
      behindSince = now
      live.input.wait(milliseconds: Self.pollMilliseconds)
    }
    try finish()
  }

  private mutating func catchUp(for time: Duration) -> Bool {
    let deadline = ContinuousClock.now + time
    return live.catchUp { .now < deadline }
  }

  private mutating func finish() throws {
    live.scanFolders()
    _ = catchUp(for: .seconds(2))
    var (news, result) = live.finish()
    try writeNotices()
    for name in live.input.skippedFiles {
      Console.say(
        "raft-trace: skipped \(ReadingError.escape(name)), which is in no format that can be followed")
    }
    if result.files.isEmpty, let refusal = result.refusals.first { throw refusal }
    for refusal in result.refusals { Console.say("raft-trace: \(refusal)") }
    try Console.write(Self.text(of: news, in: result, command))
    Redaction.apply(to: result.symbols)
    // After a gap, a line's number may denote another line.
    if live.input.gapCount == 0 { result.quoteGuessedLines() }
    let status = command.policy.status(of: result)
    let gaps = live.input.gapCount
    if command.output == .json {
      try Console.write(LiveJSON.summary(of: result, gaps: gaps, exitStatus: Int(status.rawValue)))
    } else {
      let context = command.context(result, command.input.files)
      try Console.write(
        ReportText(result.report, context: context, options: command.textOptions).text)
      if gaps > 0 {
        try Console.write(
          "The input has \(Numerals.count(gaps, "gap")) at which lines may be lost and were not checked.\n")
      }
    }
    if status == .conforms { try command.window.requireApplied(by: result.diagnosis.statistics) }
    throw status.code
  }

  private static func text(of news: [Announcement], in result: CheckResult, _ command: Check) -> String {
    guard !news.isEmpty else { return "" }
    Redaction.apply(to: result.symbols)
    defer { result.symbols.showOriginals() }
    return command.output == .json
      ? LiveJSON.text(of: news, in: result) : LiveText(result, options: command.textOptions).text(of: news)
  }

  private mutating func writeNotices() throws {
    if let mixture = live.input.mixture { throw mixture }
    for notice in live.takeNotices() {
      if command.output == .json {
        try Console.write(LiveJSON.line(of: notice))
      } else {
        Console.say("raft-trace: \(notice)")
      }
    }
  }
}
