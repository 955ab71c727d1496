import SafetyRules

/// Which servers and which kinds of step have lines in a whole record.
struct TermCoverage: Sendable {
  /// Whether a vote for another server is ever shown; if not, the votes are unknown.
  private(set) var showsVotes = false
  private(set) var showsLeadersCommits = false
  private var showsLoneCommit = false
  private(set) var followersAppend = false
  private(set) var hidesTermOfElection = false
  private(set) var clearsVotesInTerm = false
  /// Whether a follower clears a vote that it gave to another server, which it may also do in the step that gives it.
  private(set) var clearsGivenVotes = false
  /// Whether a server takes office in a term whose campaign has no line, as in states that are printed from time to time.
  private(set) var skipsCampaigns = false
  /// The first term that begins after each server's first line.
  private(set) var firstWholeTerm = Term.zero
  private(set) var historiesWithFalls: Set<Int> = []
  private(set) var learners: Set<ServerID> = []
  /// The servers that lines name as voters or candidates, whether or not they have lines.
  private(set) var named: Set<ServerID> = []
  private(set) var committers: Set<ServerID> = []
  private var showsStepDown = false
  private var hidesStepDown = false
  private var showsNewTerm = false
  private var hidesNewTerm = false

  /// Whether a leader is still one if no line says otherwise.
  var recordsStepDowns: Bool { showsStepDown && !hidesStepDown }

  /// Whether a leader's commit shows only with its next entry, as in states that are printed when they are saved.
  var showsCommitsLate: Bool { showsLeadersCommits && !showsLoneCommit }

  /// Whether a follower seems to have a line for each new term.
  var recordsTerms: Bool { showsNewTerm && !hidesNewTerm }

  init() {}

  init(_ record: TermRecord) {
    followersAppend = record.kinds.summarizesAppends
    for (number, history) in record.histories.enumerated() {
      named.formUnion(history.replies.lazy.map(\.supporter))
      noteBeginning(of: history)
      if history.states.contains(where: { $0.commitIndex > .zero }) { committers.insert(history.server) }
      if history.states.contains(where: { $0.role == .learner }) { learners.insert(history.server) }
      var before: RecordedState?
      for state in history.states {
        defer { before = state }
        if let vote = state.votedFor, vote != history.server, vote != before?.votedFor {
          showsVotes = true
          named.insert(vote)
        }
        if state.deed == .appends, !state.leads { followersAppend = true }
        if state.deed == .wins, !state.isTermExact { hidesTermOfElection = true }
        guard let before else { continue }
        if state.term < before.term { historiesWithFalls.insert(number) }
        guard !state.isSummary else { continue }
        note(state, after: before, of: history.server)
      }
    }
  }

  private mutating func noteBeginning(of history: RecordedHistory) {
    guard let first = history.states.first else { return }
    let isNew = first.deed == .starts && first.term == .zero || first.isSummary
    let shown = history.states.first(where: \.isTermExact)
    let showsRole = shown?.role != nil && shown?.deed == .shows
    let term = shown.map { showsRole ? $0.term : $0.term.next } ?? Term(.max)
    firstWholeTerm = max(firstWholeTerm, isNew ? .zero : term)
  }

  private mutating func note(_ state: RecordedState, after before: RecordedState, of server: ServerID) {
    if state.leads, state.commitIndex > before.commitIndex {
      showsLeadersCommits = true
      let commitsNewEntry = state.commitIndex > before.log.reach
      // A record without a log may have been printed for a new entry.
      if state.statesLog, state.log.reach == before.log.reach || commitsNewEntry { showsLoneCommit = true }
    }
    if before.leads, state.role == .follower { showsStepDown = true }
    let losesVote = before.votedFor != nil && (state.hidesVote || state.vote == .known(nil))
    if state.term == before.term, losesVote, !state.isRestart {
      clearsVotesInTerm = true
      let wasGiven = before.votedFor != server && !before.mayBeLeftover && !before.isRestart
      if wasGiven, state.vote == .known(nil), state.role == .follower { clearsGivenVotes = true }
    }
    guard state.term > before.term, !state.isRestart else { return }
    if state.leads, !before.leads { skipsCampaigns = true }
    if before.leads, state.role != .follower { hidesStepDown = true }
    if state.deed != .shows, state.deed != .wins { hidesNewTerm = true }
    if before.role == .follower, state.role == .follower { showsNewTerm = true }
  }
}
