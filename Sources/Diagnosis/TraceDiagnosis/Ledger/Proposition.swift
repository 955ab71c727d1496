package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// What a claim says: a kind of statement, and the servers and values that it is about.
package struct Proposition: Hashable, Sendable {
  package enum Kind: String, CaseIterable, Sendable {
    /// The subject's log has lines from the claim's first line to its last.
    case logShows
    case clocksAgree
    /// The subject's clock is `duration` ahead of the other's.
    case clockOffset
    /// The other logged an error about the subject.
    case reported
    case voters
    /// When the subject last counted, fewer voters answered than the `count` that it needs; the others did not.
    case tally
    case elected
    case leadershipEnded
    /// The time without a leader before the subject's leadership is within the bounds of the claim's fact.
    case outage
    /// The term rose by `count` to `term`.
    case termRose
    case started
    case runs
    case leads
    /// No process of the subject runs at its peer address.
    case down
    /// The subject's own log shows that it takes no part in Raft, whether or not a peer complains.
    case absent
    /// The subjects all stopped at an unknown time within the claim's period.
    case allStopped
    case removed
    /// The subject restarted with less state than it had.
    case lostState
    /// The subject logs errors about a fault of its own.
    case failing
    case cannotJoin
    /// The others cannot reach the subject, and the fault is at the subject.
    case unreachable
    /// The subject cannot reach the others, whichever end is at fault. With `count`, it lacks a majority of so many voters.
    case cutOff
    /// The subject knows a leader, which is the other if its lines name it.
    case hasLeader
    case lacksLeader
    /// The subject asked for votes in `term`, with a last entry that was `count` terms older.
    case lacksEntries
    case noLeader
    /// Without the subjects, fewer than a majority of the `count` voters are left.
    case noQuorum
    /// Without the subjects, at most a bare majority of the `count` voters is left.
    case bareMajority
    /// It has happened `count` times, and is expected again.
    case keepsLosingLeader, keepsFailing
    case refusesWrites
    case acceptsWrites
    /// The subject did not take a step that Raft requires, which the claim's fact describes.
    case noProgress
    /// `cause` holds for the subjects, as the others report.
    case suffers
    /// The claim's first premise is the cause of its second.
    case explains
  }

  package var kind: Kind
  package var subjects: [Party]
  package var others: [Party]
  package var cause: Cause?
  package var term: Term?
  package var count: Int?
  /// An offset, or the least time for which a condition lasted.
  package var duration: Duration?

  init(
    _ kind: Kind, _ subjects: [Party] = [], others: [Party] = [], cause: Cause? = nil, term: Term? = nil,
    count: Int? = nil, duration: Duration? = nil
  ) {
    self.kind = kind
    self.subjects = subjects
    self.others = others
    self.cause = cause
    self.term = term
    self.count = count
    self.duration = duration
  }

  /// That a cause holds for a party, by its own log.
  init(_ party: Party, suffers cause: Cause?) { self.init(.suffers, [party], others: [party], cause: cause) }
}
