/// What a server has promised or stored, by index and term; nothing else is assumed to survive its crash.
///
/// Raft Figure 2: persistent state is updated on stable storage before responding. A response may be logged while it waits
/// for its write, so a promise is known to be stored only once another server has received it.
struct Promises {
  struct Vote {
    var term: Term
    var candidate: ServerID
    var witness: Witness
    var incarnation: UInt32
    var isStored: Bool
    /// Whether it only follows from the server becoming a candidate.
    var isImplied: Bool
    /// Whether a state or a start shows it, so that a `Habit` may explain it.
    var isShown: Bool
    /// The line that proves it stored, if that is not its own.
    var storage: Witness?
    /// The response that promises it.
    var response: Witness?
    /// Whether a step against it was already reported.
    var isBroken = false
  }

  /// A vote without its lines, which is cheap to copy; most events only repeat a known vote.
  struct Standing {
    let candidate: ServerID
    let incarnation: UInt32
    let isStored: Bool
    let isImplied: Bool
  }

  /// The value of the vote's field in a state.
  struct ShownVote {
    let term: Term
    let candidate: ServerID?
    /// Whether the field has kept it from an earlier term.
    let mayBeLeftover: Bool
  }

  /// A claim that the server's log matches the log of a term's leader up to an index.
  struct Entry {
    enum Kind {
      /// A leader has sent it, and need not have stored it yet.
      case sent
      case acknowledged
      /// A leader has counted its own copy toward a commit, or a start has shown it.
      case stored
    }

    var term: Term
    var index: LogIndex
    /// The term of the entry at `index`, if that is known.
    var entryTerm: Term?
    var witness: Witness
    var kind = Kind.acknowledged
    /// The restart since then, unless that has shown the entry.
    var restart: Witness?

    var position: LogPosition? { entryTerm.map { LogPosition(term: $0, index: index) } }
  }

  /// The latest term that is known to be on disk.
  var term: (value: Term, witness: Witness)?
  /// The latest term in which the running process has voted or acknowledged, or else an earlier process.
  var consent: (term: Term, witness: Witness)?
  /// The first term that the running process has shown after a restart.
  @Indirect var recovered: (term: Term, witness: Witness)?
  /// By ascending term.
  var votes: [Vote] = []
  /// That of the latest state since the last marked start.
  var shownVote: ShownVote?
  /// The latest term whose vote was reported as forgotten.
  var forgottenVote: Term?
  /// The last entry that the log holds for certain; a request of a later term may remove it.
  @Indirect var held: Entry?
  /// The highest acknowledgement in the latest term that has one.
  @Indirect var acknowledged: Entry?
  /// The latest entry that it has committed as leader by counting its own copy.
  @Indirect var counted: Entry?
  /// The highest index that was committed and on its disk.
  @Indirect var committed: Cited<LogIndex>?
  @Indirect var disk = DiskState()

  subscript(term: Term) -> Vote? {
    get {
      let place = Self.place(of: term, in: votes)
      return place < votes.count && votes[place].term == term ? votes[place] : nil
    }
    set {
      let place = Self.place(of: term, in: votes)
      votes.replaceSubrange(place..<place + (self[term] == nil ? 0 : 1), with: newValue.map { [$0] } ?? [])
    }
  }

  @inline(__always) func standing(in term: Term) -> Standing? {
    let votes = votes
    let place = Self.place(of: term, in: votes)
    guard place < votes.count, votes[place].term == term else { return nil }
    return Standing(
      candidate: votes[place].candidate, incarnation: votes[place].incarnation,
      isStored: votes[place].isStored, isImplied: votes[place].isImplied)
  }

  private static func place(of term: Term, in votes: [Vote]) -> Int {
    guard !votes.isEmpty, votes[votes.count - 1].term >= term else { return votes.count }
    return votes[votes.count - 1].term == term ? votes.count - 1 : votes.partitioningIndex { $0.term >= term }
  }

  // These two are read for every event. A rule that unwraps `term` or `committed` itself copies all promises.
  @inline(__always) var storedTerm: Term? { term?.value }
  @inline(__always) var committedIndex: LogIndex { _committed.wrappedValue?.value ?? .zero }

  mutating func raiseCommitted(to commit: Cited<LogIndex>) {
    if commit.value > committedIndex { committed = commit }
  }

  mutating func forgetEntries() {
    held = nil
    acknowledged = nil
  }

  /// Keeps only what may have been on disk.
  mutating func outlast(_ restart: Witness) {
    if held?.kind == .sent { held = nil }
    if let own = counted.take(), own.term >= held?.term ?? .zero { held = own }
    recovered = nil
    held?.restart = restart
    acknowledged?.restart = restart
  }
}
