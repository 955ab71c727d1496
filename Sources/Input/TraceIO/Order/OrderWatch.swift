package import TraceEvents

/// The last step of the order stage: finds the positions at which a server's events are still not in a known order.
///
/// A new part of the file begins where a term or an index decreases and the timestamps do not confirm the order. The checker does
/// not compare the order of events in different parts. Neither sign alone begins a part, so that a clock that was set back or a
/// term that was lost cannot hide a violation.
///
/// After `progressGoesBack`, `timeGoesBack` or `stepsUnordered`, a violation that needs the order of two lines with equal or
/// falling timestamps makes the verdict inconclusive. After any of these or `filesNotAdjacent`, `--complete` does not apply
/// to the log: a step without a line is the warning `MissingStep`, except after `progressGoesBack`.
package struct OrderWatch {
  /// A server's term and indexes in a group, as one line shows them.
  package struct Progress {
    package var term: UInt64?
    /// The term of an entry that the server holds, a lower bound on its current term.
    package var entryTerm: UInt64?
    package var commitIndex: UInt64?
    package var appliedIndex: UInt64?
    package var lastLogIndex: UInt64?
    package var isStart = false
    /// Whether the line shows a Raft event and not only a diagnostic.
    package var isRaftEvent = false
    /// For a change of role or a vote, a hash that is equal if the line is repeated.
    package var step: UInt64?

    package init() {}
  }

  /// The progress of one server in its current part of the file.
  private struct Part {
    var file: FileID
    /// The highest time so far, and that of the latest line about Raft.
    var time = Int64.min
    var latestTime = Int64.min
    /// Whether its times or its terms have risen, which shows that its lines are oldest first.
    var hasAdvanced = false
    /// The latest term, which is lower than an earlier one after a lost disk.
    var term: UInt64 = 0
    var termTime = Int64.min
    var commitIndex: UInt64 = 0
    var appliedIndex: UInt64 = 0
    /// The lines that showed the term and the indices.
    var termLine: UInt32 = 0
    var indexLine: UInt32 = 0
    /// The time of the latest change of role or vote, and the hashes of the changes at that time.
    var stepTime = Int64.min
    var steps: [UInt64] = []

    func hasHigherTerm(than progress: Progress) -> Bool { progress.term ?? .max < term }

    /// The commit index is volatile, so it may be lower after a restart.
    func hasHigherIndex(than progress: Progress) -> Bool {
      !progress.isStart
        && (progress.commitIndex ?? .max < commitIndex || progress.appliedIndex ?? .max < appliedIndex
          || progress.lastLogIndex ?? .max < max(commitIndex, appliedIndex))
    }

    mutating func advance(to progress: Progress, at time: Int64, line: UInt32) {
      // An older line cannot contradict lines that showed no progress.
      if term == 0, commitIndex == 0, appliedIndex == 0 { self.time = min(self.time, time) }
      if time > self.time {
        hasAdvanced = self.time != .min
        self.time = time
      }
      if progress.isRaftEvent { latestTime = time }
      if let term = progress.term, self.term > 0, term > self.term { hasAdvanced = true }
      if let term = progress.term {
        self.term = term
        termTime = time
        termLine = line
      }
      if let term = progress.entryTerm, term > self.term {
        self.term = term
        termTime = time
        termLine = line
      }
      if progress.commitIndex != nil || progress.appliedIndex != nil { indexLine = line }
      commitIndex = max(progress.isStart ? 0 : commitIndex, progress.commitIndex ?? 0)
      appliedIndex = max(progress.isStart ? 0 : appliedIndex, progress.appliedIndex ?? 0)
    }
  }

  /// The maximum number of parts; all later lines belong to the last ones.
  private static let partMaximum = 1000
  private static let stepMaximum = 16

  package private(set) var doubts = OrderDoubts()

  /// Whether lines of one instant may be in any order, as in an export that is newest first.
  private var instantsAreUnordered = false
  /// Whether a known system wrote the log, whose terms never fall while it runs.
  private let isFromKnownSystem: Bool
  /// The lines that begin a piece or a file whose position rests only on timestamps, in ascending order.
  private var seams: [UInt32] = []
  /// Whether lines may be missing before the current file, and that doubt is not recorded yet.
  private var followsGap = false
  /// Whether the log continues in another file; the pages of an export may divide the lines of an instant at random.
  private var hasSeveralFiles = false
  private let file: FileID
  private var parts: [LineOwner: Part] = [:]
  private var partCount = 1

  package init(of file: FileID, isFromKnownSystem: Bool) {
    self.file = file
    self.isFromKnownSystem = isFromKnownSystem
  }

  /// Records how the lines of the next file were ordered; their numbers begin after `offset`.
  package mutating func begin(_ unwrapping: Unwrapping, offset: Int, after seam: FileSeams.Seam? = nil) {
    instantsAreUnordered = unwrapping.isReversed || unwrapping.hasReversedLines || unwrapping.isOrderUncertain
    hasSeveralFiles = offset > 0
    if case .byTime(let mayLackLines) = seam {
      seams.append(UInt32(clamping: offset + 1))
      followsGap = followsGap || mayLackLines
    }
    seams += unwrapping.seams.map { UInt32(clamping: offset + $0) }
  }

  /// Records that the current file has not kept the order of lines with equal timestamps.
  package mutating func noteShuffledInstants() { instantsAreUnordered = true }

  package mutating func rename(_ server: ServerID, to name: ServerID) {
    for owner in parts.keys where owner.server == server {
      parts[LineOwner(server: name, group: owner.group)] = parts.removeValue(forKey: owner)
    }
  }

  /// The part of a line; `isBreak` if the line may not directly follow its server's previous one.
  ///
  /// A line without a time stays in the part of the line before it.
  package mutating func place(
    _ line: UInt32, of owner: LineOwner, at time: Int64?, _ progress: Progress, _ symbols: TraceSymbols
  ) -> (file: FileID, isBreak: Bool) {
    guard let time else { return (parts[owner]?.file ?? file, false) }
    var part = parts.removeValue(forKey: owner) ?? Part(file: file)
    defer { parts[owner] = part }
    if Self.wrapsAround(from: part.time, to: time) {
      part.time = time
      part.latestTime = time
      part.stepTime = .min
    }
    var cause: OrderDoubts.Cause?
    if partCount < Self.partMaximum, contradicts(part, progress, at: time, line: line) {
      part = Part(file: symbols.part(of: file))
      cause = .progressGoesBack
      partCount += 1
    } else if progress.isRaftEvent, time.stepBack(from: part.latestTime) > .second {
      cause = .timeGoesBack
    } else if followsGap {
      cause = .filesNotAdjacent
      followsGap = false
    }
    let position = SourcePosition(file: part.file, line: line)
    if let cause { doubts.add(cause, at: position, of: owner.server) }
    if let step = progress.step, !isInOrder(step, at: time, in: &part), cause == nil {
      doubts.add(.stepsUnordered, at: position, of: owner.server)
    }
    part.advance(to: progress, at: time, line: line)
    return (part.file, cause == .progressGoesBack || cause == .timeGoesBack)
  }

  /// Whether a line shows a lower term or index than the part, where the timestamps do not confirm the order.
  private func contradicts(_ part: Part, _ progress: Progress, at time: Int64, line: UInt32) -> Bool {
    let termFalls = part.hasHigherTerm(than: progress)
    let indexFalls = part.hasHigherIndex(than: progress)
    guard termFalls || indexFalls else { return false }
    let earlier = termFalls ? part.termLine : part.indexLine
    if seams.contains(where: { $0 > earlier && $0 <= line }) { return true }
    let step = time.stepBack(from: part.time)
    // The first lines of a process may have slightly earlier times than the last lines of the one before it.
    if step >= (progress.isStart ? .second : 1) { return true }
    // With equal timestamps, a lower term counts only if there is another reason to distrust the order.
    let isUnordered = instantsAreUnordered || !part.hasAdvanced || isFromKnownSystem && !progress.isStart
    return step == 0 && termFalls && part.termTime == time && isUnordered
  }

  /// Whether a change of role or a vote certainly followed the previous one, which one thread logs in order.
  private func isInOrder(_ step: UInt64, at time: Int64, in part: inout Part) -> Bool {
    let previous = hasSeveralFiles ? max(part.stepTime, part.latestTime) : part.stepTime
    let isEarlier = time.stepBack(from: previous) > 0
    let isTied = time == part.stepTime
    if !isTied { part.steps.removeAll(keepingCapacity: true) }
    let isRepeated = isFromKnownSystem && part.steps.contains(step)
    if part.steps.count < Self.stepMaximum { part.steps.append(step) }
    part.stepTime = time
    return !isEarlier && !isRepeated && !(isTied && instantsAreUnordered)
  }

  /// Whether stamps without a year have passed New Year, or stamps without a date have passed midnight.
  private static func wrapsAround(from earlier: Int64, to later: Int64) -> Bool {
    guard later < earlier else { return false }
    if later >= 0, earlier < Timestamp.day { return earlier - later > Timestamp.day / 2 }
    return LineClock.year2000.contains(later) && LineClock.year2000.contains(earlier)
      && earlier - later > 183 * Timestamp.day
  }
}
