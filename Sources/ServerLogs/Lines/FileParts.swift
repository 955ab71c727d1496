/// The parts of a file that stand in no order: excerpts, pasted one behind the other, of which a later one is older.
///
/// A new part begins where both clocks of a server step back, the one on the wall and Raft's own: its times, and its term or its
/// commit index. What stands before it need not have happened before. One clock alone begins none: neither a
/// clock that was set back nor a term that was lost hides anything. Where all lines so far are of one instant, the clock on the wall
/// does not say which came first, as in a few lines that somebody took from a view with the newest on top. Each group has a clock of its own, and a process that begins
/// counts its commits anew.
struct FileParts {
  /// The lines of two processes come out of order by less than this, in nanoseconds.
  private static let jitterMaximum: Int64 = 999_999_999
  /// So many parts are told apart; those behind them are one.
  private static let partMaximum = 1000

  /// How far a server has come in a group, by what a line shows.
  struct Progress {
    var term: UInt64?
    /// That of an entry which the server holds: its own is no earlier.
    var entryTerm: UInt64?
    var commitIndex: UInt64?
    var appliedIndex: UInt64?
    var lastLogIndex: UInt64?
    var isStart = false

    mutating func note(_ field: MappingField.StateField, _ value: UInt64) {
      switch field {
      case .currentTerm: term = value
      case .commitIndex: commitIndex = value
      case .lastApplied: appliedIndex = value
      case .lastLogIndex: lastLogIndex = value
      default: break
      }
    }
  }

  private struct Part {
    var file: FileID
    var time = Int64.min
    /// Whether its times or its terms have risen, so that its lines stand in the order in which they were written.
    var hasAdvanced = false
    /// That of the latest line that shows one: a server that has lost its disk goes on from what it has.
    var term: UInt64 = 0
    /// When that line was written: only a term of the same instant may be the later one.
    var termTime = Int64.min
    var commitIndex: UInt64 = 0
    var appliedIndex: UInt64 = 0

    func isYounger(than progress: Progress, at time: Int64, instantsAreUnordered: Bool) -> Bool {
      // One program may write some times with their fraction, and others without.
      let isOfWholeSecond = time % 1_000_000_000 == 0 && self.time > 0
      let latest = isOfWholeSecond ? self.time - self.time % 1_000_000_000 : self.time
      let (step, overflows) = latest.subtractingReportingOverflow(time)
      // What a process prints first may stand a little before its predecessor's last line.
      let jitter = progress.isStart ? FileParts.jitterMaximum : 0
      guard !overflows, step > jitter || step == 0 && (!hasAdvanced || instantsAreUnordered)
      else { return false }
      if let term = progress.term, term < self.term, step > 0 || termTime == time { return true }
      if step == 0 || progress.isStart { return false }
      return progress.commitIndex ?? .max < commitIndex || progress.appliedIndex ?? .max < appliedIndex
        || progress.lastLogIndex ?? .max < max(commitIndex, appliedIndex)
    }

    mutating func advance(to progress: Progress, at time: Int64) {
      // Lines that show no progress have none that an older one could seem to take back.
      if term == 0, commitIndex == 0, appliedIndex == 0 { self.time = min(self.time, time) }
      if time > self.time {
        hasAdvanced = self.time != .min
        self.time = time
      }
      if let term = progress.term, self.term > 0, term > self.term { hasAdvanced = true }
      if let term = progress.term { (self.term, termTime) = (term, time) }
      if let term = progress.entryTerm, term > self.term { (self.term, termTime) = (term, time) }
      commitIndex = max(progress.isStart ? 0 : commitIndex, progress.commitIndex ?? 0)
      appliedIndex = max(progress.isStart ? 0 : appliedIndex, progress.appliedIndex ?? 0)
    }
  }

  /// Whether lines of one instant stand in no order, as in an export that has the newest on top and leaves these as they were.
  var instantsAreUnordered = false
  /// Whether the terms of a running server never fall, so that lines of one instant in which they do stand in no order.
  private let termsOnlyRise: Bool

  private let file: FileID
  private var parts: [LineOwner: Part] = [:]
  private var partCount = 1

  init(of file: FileID, termsOnlyRise: Bool = false) {
    self.file = file
    self.termsOnlyRise = termsOnlyRise
  }

  mutating func rename(_ server: ServerID, to name: ServerID) {
    for owner in parts.keys where owner.server == server {
      parts[LineOwner(server: name, group: owner.group)] = parts.removeValue(forKey: owner)
    }
  }

  /// The part that a line is of; one without a time is of the same as the line before.
  mutating func part(
    of owner: LineOwner, at time: Int64?, _ progress: Progress, _ symbols: TraceSymbols
  ) -> FileID {
    guard let time else { return parts[owner]?.file ?? file }
    var part = parts[owner] ?? Part(file: file)
    if partCount < Self.partMaximum,
      part.isYounger(
        than: progress, at: time,
        instantsAreUnordered: instantsAreUnordered || (termsOnlyRise && !progress.isStart))
    {
      part = Part(file: symbols.part(of: file))
      partCount += 1
    }
    part.advance(to: progress, at: time)
    parts[owner] = part
    return part.file
  }
}
