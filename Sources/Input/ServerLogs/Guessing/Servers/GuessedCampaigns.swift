/// What a server's lines have shown of its latest two elections, which gives a term to a vote or a win without one.
///
/// `GuessedServer` keeps one for each process. Tested by `GuessingLogReaderTests`.
struct GuessedCampaigns {
  /// The term of the election in progress, if a line has shown it.
  private(set) var electionTerm: UInt64?
  /// The shape of the line that began the election; the next such line begins another.
  private(set) var shape: Int?
  /// The term of its latest campaign; 0 while that is unknown.
  private(set) var latestTerm: UInt64 = 0
  /// The highest term of the campaigns before that.
  private(set) var previousTerm: UInt64 = 0

  mutating func begin(withShape shape: Int) {
    self.shape = shape
    electionTerm = nil
    advance(to: 0)
  }

  mutating func end() {
    electionTerm = nil
    shape = nil
  }

  /// - Parameter isCandidate: whether the server is known to campaign; otherwise the election may be another's.
  mutating func setElectionTerm(_ term: UInt64?, isCandidate: Bool) {
    electionTerm = term
    if let term, isCandidate, term != latestTerm { advance(to: term) }
  }

  private mutating func advance(to term: UInt64) {
    previousTerm = max(latestTerm, previousTerm)
    latestTerm = term
  }
}
