import RaftTraceChecker
import TraceFormat

/// The headlines that the replay, the properties and the reports on models share.
extension Sentences {
  func secondVote(of server: ServerID, in term: Term) -> String {
    "\(name(server)) voted twice in term \(term)"
  }

  func forgottenVote(of server: ServerID, in term: Term) -> String {
    "\(name(server)) forgot its vote in term \(term)"
  }

  /// The usual way to break a rule; `BrokenRule.headline` has the others.
  func headline(_ rule: Rule, by server: ServerID) -> String {
    "\(name(server)) \(rule.deed)"
  }

  /// The headline of a fault without its subject; nil if that of its rule fits.
  func deed(of fault: Values, in term: Term?) -> String? {
    let inTerm = term.map { "in term \($0)" } ?? "in one term"
    return switch fault {
    case .votesTwice: "voted twice \(inTerm)"
    case .forgetsVote(_, inRestart: false): "forgot its vote \(inTerm)"
    case .winsWithStaleLog: "was elected with a log that no quorum may vote for"
    case .fewVotes where fault.hasAlternative: "became leader without a quorum, or with second votes"
    case .storesOtherCommand(_, _, movesSnapshot: true): "moved entries to other indices at a snapshot"
    case .leadsWithOutdatedVoters: "was elected under an outdated configuration"
    case .keepsOffice: "did not step down when it saw a higher term"
    case .storesForeignEntry(_, leader: _?): "stored an entry that its leader did not have"
    case .storesForeignEntry(_, leader: nil): "changed its log in a term without a leader"
    case .followsEarlierLeader: "replaced entries with those of an earlier term's leader"
    case .keepsConflict: "appended after an entry that its leader did not have"
    case .removesEntry(_, _?): "removed entries without a conflict with its leader"
    case .forgetsEntry: "lost entries when it restarted"
    case .lacksEntry: "lacked an entry that it had acknowledged"
    case .commitsAhead(_, leadersTerm: _?): "committed an entry that its leader did not have"
    case .fewCopies: "committed an entry that no quorum had stored"
    case .countsLaterTerm: "counted a copy that was stored in a later term"
    case .disjointQuorums: "changed its configuration so that two quorums need not overlap"
    default: nil
    }
  }
}
