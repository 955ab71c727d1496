extension CheckReport {
  /// Why a check that would have ended otherwise is inconclusive.
  package enum Reservation: Sendable {
    /// `count` lines about elections were not read in all files; `first` describes those in `file`.
    case unreadElectionLines(count: Int, file: String, first: UnreadElectionLines)
    /// A violation appeared that another order of the file's events might explain.
    case unknownOrder(file: String)
    /// The proof of a violation relies on the order of lines around this one, and that order is in doubt.
    case timeGoesBack(file: String, line: Int)
    /// The cluster was re-created only if the lines from this one on follow their server's other lines.
    case doubtedWipe(file: String, line: Int)
    /// A violation appeared that the lines of a killed process would explain.
    case killedInstance(KilledInstance)
    /// The recorder could not read some messages, for this reason.
    case unrecorded(String)
    /// Two prints of one entry differ, and the other entries do not show whether that is due to printing.
    case uncomparedCommands(PrintedCommands.Mismatch)
    /// The files seem to be traces of separate runs.
    case separateRuns(String, String)
    /// Restarts violate a property, or a step of the replay if it is nil, unless they began a new lifetime.
    case undecidedRestart(UndecidedRestart, violates: PropertyKind?)
    /// A violation appeared among events that were checked before a line showed that they may be of two lifetimes.
    case lifetimesDecidedLate
    /// The listed findings of some sort are void, and further ones were only counted.
    case tooManyFindings
    /// A line that could have shown a violation was not judged.
    case memoryLimit(UnjudgedLine)
    /// What clients saw at this line is wrong only if the lines of different servers are in order.
    case unorderedOperations(SourcePosition)
    /// A user's mapping read no leader, and skips this line, which seems to show one.
    case skippedLeader(file: String, line: Int)
    /// A trusted guess read no leader with its term.
    case noLeaderGuessed
    /// Every step was promised to have its line, but the lines that would make use of that were not read.
    case unusedPromise(UnusedPromise)
    /// The trace violates a property as written, but seems to omit lines.
    case omittedLines(Finding)
    /// This line appends an entry at index 0, which stands for an empty log.
    case countsFromZero(SourcePosition)
  }

  /// False if it is open which lines belong to one run or cluster, so that they give no state.
  package var hasOneHistory: Bool {
    switch reservation {
    case .separateRuns?, .undecidedRestart?, .doubtedWipe?: false
    default: true
    }
  }
}
