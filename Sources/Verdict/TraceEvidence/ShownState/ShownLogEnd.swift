import TraceCore

/// The part of a `ShownState` that replication changes: the end of the log and the commit index.
///
/// Raft §5.3. `ShownLog` has the entries.
struct ShownLogEnd: Hashable, Sendable, BitwiseCopyable {
  private(set) var index: ShownNumber<LogIndex> = .unknown
  /// The term of the last entry.
  private(set) var term: Observed<Term> = .unknown
  private(set) var commitIndex: ShownNumber<LogIndex> = .unknown

  /// Begins another line of a source that does not show every step.
  ///
  /// - Parameter onlyGrows: whether no leader can have removed entries. Otherwise only the committed ones are certain to remain.
  @inline(__always)
  mutating func age(onlyGrows: Bool) {
    commitIndex = commitIndex.asBound
    index = onlyGrows ? index.asBound : commitIndex
    term = .unknown
  }

  /// Notes that only the committed entries are certain to remain in the log.
  mutating func doubtUncommittedEntries() { index = commitIndex.asBound }

  @inline(__always)
  mutating func take(_ observation: Observation) {
    if let commit = observation.commitIndex.value { self.commit(commit) }
    if let last = observation.lastLogIndex.value {
      end(at: last, term: observation.lastLogTerm)
    } else if observation.lastLogTerm.isKnown {
      if term.isKnown, term != observation.lastLogTerm { index = commitIndex.asBound }
      term = observation.lastLogTerm
    }
  }

  /// Sets the end of the log; if its term is not shown, the known term is kept only for the same index.
  mutating func end(at last: LogIndex, term shown: Observed<Term>) {
    term = shown.or(index == .exactly(last) ? term : .unknown)
    index = .exactly(last)
  }

  mutating func append(_ batch: EntryBatch) {
    guard batch.count != .known(0) else { return }
    let last = batch.entries.last
    if let last, batch.isWhole {
      (index, term) = (.exactly(last.index), last.term)
    } else {
      (index, term) = (last.map { .atLeast($0.index) } ?? commitIndex.asBound, .unknown)
    }
  }

  mutating func truncate(from first: LogIndex) {
    let isBeyondEnd = index.value.map { $0 < first.previous } ?? false
    (index, term) = (isBeyondEnd ? .unknown : .exactly(first.previous), .unknown)
  }

  /// Whether entries after the snapshot survive differs between implementations (Raft §7).
  mutating func install(_ snapshot: Snapshot) {
    let last = snapshot.lastIncludedIndex
    let mayHaveMore = index.value.map { $0 > last } ?? true
    (index, term) = mayHaveMore ? (.atLeast(last), .unknown) : (.exactly(last), snapshot.lastIncludedTerm)
  }

  mutating func commit(_ shown: LogIndex) {
    commitIndex = .exactly(shown)
    hold(shown)
  }

  mutating func apply(_ applied: LogIndex) {
    commitIndex.reach(applied)
    hold(applied)
  }

  /// Takes the end that a vote request names; one before the known end says nothing, because the request may be old.
  mutating func claim(_ last: Observed<LogIndex>, _ shown: Observed<Term>) {
    guard let last = last.value, index.lowerBound.map({ $0 <= last }) ?? true else { return }
    end(at: last, term: shown)
  }

  /// Notes an entry that the server has, which may lie beyond the known end.
  private mutating func hold(_ held: LogIndex) {
    guard index.lowerBound.map({ $0 < held }) ?? (held > .zero) else { return }
    if index.isExact { term = .unknown }
    index = .atLeast(held)
  }
}
