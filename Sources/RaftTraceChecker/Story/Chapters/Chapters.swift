/// A run without a violation, told term by term from the record of terms.
///
/// The report shows these chapters, and the pictures show the `Outline` of the same facts. No verdict or cause depends on them.
package struct Chapters: Sendable {
  /// The most chapters, and the most lines of one.
  package static let maximum = 5
  package static let lineMaximum = 9
  /// More turns than a title can name.
  static let turnMaximum = 10

  package let group: GroupID
  /// Never empty; neighboring chapters beyond the maximum are folded into one.
  package internal(set) var all: [Chapter]
  /// The counts of the whole run.
  package let total: ChapterCounts
  /// The first faults, losses and changes of membership, in order.
  package let turns: [ChapterFact]
  /// The repair in which a server drops the most entries.
  package let largestLoss: ChapterFact?
  package let recording: Recording
  /// Every fact in order, with one for each failed election.
  package let facts: [ChapterFact]
  /// The servers when the run ends.
  package let finalState: [ServerStanding]
  @Indirect var steps: RunSteps

  /// What a reader must know about the lines from which the chapters are told.
  package struct Recording: Sendable {
    /// Whether a test, a simulator or a model recorded the run, and not a deployed system.
    package var isOwnRun = true
    /// Whether the lines of different servers are in the order of their steps.
    package var showsOrder = true
    /// Whether timestamps order them instead.
    package var followsTimestamps = false
    package var showsVoteRequests = false
    package var showsReplication = false
    /// Whether all servers stop, or are cut off, after the last chapter.
    package var endsWithCleanUp = false
    /// Whether lines are missing, or the run has more faults than are kept.
    package var isIncomplete = false

    /// Whether no message of a request's type is recorded.
    package func infers(_ request: ImpliedRequest) -> Bool {
      request.content == .vote ? !showsVoteRequests : !showsReplication
    }
  }

  /// The running server that leads the latest term with a leader when the run ends.
  package var finalLeader: ServerStanding? {
    finalState.first { $0.leads && $0.term == total.terms?.upperBound }
  }

  /// Whether the final leader can still reach a majority that has not left its term.
  package var endsWithWorkingLeader: Bool {
    guard let leader = finalLeader, !leader.isCutOff else { return false }
    let members = finalState.filter(\.isMember)
    return 2 * members.count { !$0.isDown && $0.term == leader.term } > members.count
  }

  var showsEveryLog: Bool {
    finalState.allSatisfy { $0.showsEnd && !$0.runs.isEmpty } && total.committed != nil
  }

  /// Whether the lines show the votes of a failed election, or of each that is won.
  package var showsVotes: Bool {
    let lacksVotes = facts.contains {
      if case .isElected(_, let voters) = $0.kind { voters.isEmpty } else { false }
    }
    return !lacksVotes || facts.contains { fact in fact.ballots.contains { !$0.voters.isEmpty } }
  }

  package var hasAllTurns: Bool { turns.count < Self.turnMaximum }

  /// The lines of the told facts, in order.
  package var lines: [SourcePosition] { all.flatMap(\.facts).map(\.line) }
}

/// What happens from one winning candidacy to the next.
package struct Chapter: Sendable {
  /// In order; empty if several chapters are folded into this one.
  package internal(set) var facts: [ChapterFact]
  /// What happens besides the facts.
  package internal(set) var rest = ChapterCounts()

  package var isFolded: Bool { facts.isEmpty }

  /// The counts of its facts and of the rest.
  var counts: ChapterCounts { facts.reduce(into: rest) { $0.add($1) } }
}
