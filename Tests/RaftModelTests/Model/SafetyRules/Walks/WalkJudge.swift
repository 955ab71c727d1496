import RaftModel
import SafetyRules
import TraceEvents

/// Asks the six rules about each step of a model.
///
/// No step is excused. The model writes to its disk within the step, so a restart loses only the role and the
/// commit index, and no rule asks a server to keep those.
struct WalkJudge {
  typealias Answer = (clause: Clause, support: Support)

  private var history: WalkHistory

  init(snapshots: WalkHistory.Snapshots) { history = WalkHistory(snapshots: snapshots) }

  /// The answer of each rule that concerns the next step of the run.
  mutating func judge(_ step: WalkStep) -> [Answer] {
    // A step may hold its own support, as when a sole voter appends an entry and commits it.
    history.record(step)
    return judgeElection(step) + judgeLog(step) + judgeCommit(step)
  }

  private func judgeElection(_ step: WalkStep) -> [Answer] {
    var answers: [Answer] = [
      (.risingTerm, OneVote.judge(term: step.term, after: step.before.currentTerm)),
      (.singleVote, OneVote.judge(vote: step.after.votedFor, after: step.earlierVote)),
    ]
    if let candidate = step.newVote {
      let last = history.campaignLog(of: candidate, in: step.term)
      answers.append((.upToDateVote, UpToDateVote.judge(candidate: last, voter: step.before.lastLog)))
    }
    if step.takesOffice {
      let support = ElectionQuorum.judge(among: voters(of: step.before)) {
        history.vote(of: $0, in: step.term) == step.server
      }
      answers.append((.electionQuorum, support))
    }
    return answers
  }

  private func judgeLog(_ step: WalkStep) -> [Answer] {
    guard step.changesLog else { return [] }
    let earlier = history.known(step.before.log)
    let log = history.known(step.after.log)
    let removed = earlier.firstEntry(missingFrom: log)
    if step.isLeaders {
      let clause: Clause = removed == nil ? .leaderAddition : .leaderRemoval
      return [(clause, LeadersEntries.judge(leadersLog: log, after: earlier, in: step.term))]
    }

    // The history is complete, so a term without a known leader has none.
    let leaders = [history.leaders[step.term]].filter { $0 != nil }
    let firstAdded = removed?.index ?? earlier.reach.next
    var answers: [Answer] = []
    if let removed {
      answers.append((.followerRemoval, LeadersEntries.judge(removingFrom: removed, leaders: leaders)))
    }
    if firstAdded <= log.reach {
      answers.append(
        (.followerAddition, LeadersEntries.judge(addingFrom: firstAdded, to: log, leaders: leaders)))
    }
    return answers
  }

  private func judgeCommit(_ step: WalkStep) -> [Answer] {
    let index = step.after.commitIndex
    guard index > step.before.commitIndex else { return [] }
    let entryTerm = step.after.log.term(at: index)
    let entry = LogEntry(index: index, term: entryTerm.map { .known($0) } ?? .unknown)
    guard step.isLeaders else {
      let leaders = history.leaders.values.sorted { $0.term < $1.term }
      return [(.learnedCommit, LearnedCommit.judge(entry, in: step.term, leaders: leaders))]
    }

    let quorum = LeaderCommit.judge(among: voters(of: step.after), in: step.term) { voter in
      entry.position.value.map { history.copy(of: $0, at: voter) } ?? .unknown
    }
    return [
      (.ownTermCommit, LeaderCommit.judge(entryTerm: entryTerm, in: step.term)), (.commitQuorum, quorum),
    ]
  }

  private func voters(of server: ServerState) -> Voters {
    let members = server.membership
    let configuration = Configuration(
      voters: Array(members.voters), outgoingVoters: Array(members.outgoingVoters),
      learners: Array(members.learners))
    return .configurations([configuration])
  }
}
