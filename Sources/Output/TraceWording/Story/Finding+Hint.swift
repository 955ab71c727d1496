import RaftTraceChecker
import TraceFormat

extension Finding {
  /// The code at which an implementer should look; without messages, a step may have two explanations.
  var hint: String? {
    switch values {
    case .lowersTerm(_, _, inRestart: true), .forgetsVote(_, inRestart: true):
      "Check that the term and the vote are saved before each reply, and loaded."
    case .lowersTerm: "Check where currentTerm is assigned, and that it is saved and loaded."
    case .forgetsVote where circumstances.seemsRestarted:
      "Check that the vote is saved before each reply, and loaded at a start."
    case .forgetsVote: "Check that votedFor is cleared only for a higher term, and is saved."
    case .votesTwice: "Check how the RequestVote handler tests votedFor, and what clears it."
    case .votesForStaleLog: "Check that the RequestVote handler compares last terms, then indices."
    case .winsWithStaleLog: "Check the handlers of RequestVote and its reply, and record every vote."
    case .fewVotes where values.hasAlternative:
      "Check that votedFor is cleared only for a higher term and is saved, and then which votes a candidate counts."
    case .followsEarlierLeader where values.hasAlternative:
      "Check that the AppendEntries handler rejects an earlier term, and that the code which sends AppendEntries tests the role again."
    case .storesOtherCommand(_, _, movesSnapshot: true):
      "Check how many entries the log loses when a snapshot is taken, installed or loaded."
    case .leadsWithOutdatedVoters:
      "Check that a server uses the latest configuration in its log, or applies all committed changes of members before it starts an election."
    case .fewVotes: "Check which votes a candidate counts, and that a new election resets them."
    case .followerLeads: "Check that the code which sends AppendEntries tests the role again."
    case .keepsOffice: "Check that each handler steps down when it adopts a higher term."
    case .removesAsLeader, .createsInOtherTerm: "Check which handlers change the log of a leader."
    case .keepsConflict: "Check that AppendEntries compares prevLogTerm, and deletes conflicts."
    case .storesForeignEntry: "Check that AppendEntries rejects an old term, and where it puts entries."
    case .acceptsAfterVote, .countsLaterTerm, .followsEarlierLeader:
      "Check that the AppendEntries handler rejects an earlier term."
    case .storesOtherCommand: "Check where AppendEntries puts the entries of a repeated request."
    case .removesEntry where circumstances.seemsRestarted:
      "Check that the log is saved before each reply, and loaded at a start."
    case .removesEntry where circumstances.losesOwnCommit && !step.statement.changesLog:
      "Check that an old snapshot or AppendEntries request cannot shorten the log. If the server restarted here, check that it saves its log."
    case .removesEntry where step.statement.changesLog:
      "Check that the AppendEntries handler truncates only at a conflict."
    case .removesEntry:
      "Check that the AppendEntries handler truncates only at a conflict. If the server restarted here, check that it saves its log."
    case .forgetsEntry, .lacksEntry: "Check that the log is saved before each reply, and loaded at a start."
    case .commitsAhead(_, leadersTerm: _?):
      "Check that AppendEntries compares prevLogTerm, deletes conflicts, and commits no further than the end of an accepted request."
    case .commitsAhead: "Check how AppendEntries bounds commitIndex, and that it deletes conflicts."
    case .commitsOldTerm: "Check that the leader tests the entry's term before it sets commitIndex."
    case .fewCopies:
      "Either the leader counts matchIndex wrongly, or a follower's AppendEntries handler acknowledges entries that it has not stored."
    case .lowersCommit: "Check that neither an old snapshot nor a lower leaderCommit replaces commitIndex."
    case .lowersApplied: "Check that neither an old snapshot nor a late applier replaces lastApplied."
    case .appliesAgain:
      "Check that one thread applies the entries, and that it raises lastApplied under the lock."
    default: nil
    }
  }
}

extension CheckReport {
  /// What a trace must record for the cause of its damage to be found.
  func wishForCause(in group: GroupID) -> String {
    let parts = needs(ofCauseIn: group).map { need in
      switch need {
      case .votes: "vote"
      case .logs: "log"
      case .commits: "commit index"
      case .everyStep: "state and configuration"
      }
    }
    return "To find it, record each server's \(Numerals.list(parts, "and")) after every step."
  }
}
