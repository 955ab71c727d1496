package import TraceCore

/// Finds periods in which a leader's commit index does not advance although a majority has acknowledged a later entry.
///
/// Raft §5.3, §5.4.2. Only entries of the leader's own term count, because older ones cannot be committed by counting replicas.
package struct CommitProgress {
  /// A period with one commit index.
  package struct Stall: Hashable, Sendable {
    package var term: Term?
    package var commit: LogIndex
    /// The followers that had acknowledged a later entry, and the highest index that all of them had.
    package var followers: [ServerID] = []
    package var acknowledged = LogIndex.zero
    /// How often the leader showed the same commit index after a further acknowledgement.
    package var persistence: Repetition
  }

  private static let stallMaximum = 64

  /// The voters of the leader's configuration: two sets if it is joint, none if it is unknown.
  var voterSets: [[ServerID]] = []
  private var ended: [Stall] = []
  @OutOfLine private var current: Stall?
  private var matches: [(server: ServerID, index: LogIndex)] = []
  private var firstOwnEntry: LogIndex?
  private var commit: LogIndex?
  /// Whether an acknowledgement since the commit index was last shown should have advanced it.
  private var isDue = false

  /// The stalls that lasted long enough to report, including one that has not ended.
  var stalls: [Stall] { ended + [current].compactMap { $0 }.filter(\.persistence.isLasting) }

  /// Begins or ends a leader's term.
  mutating func reset() {
    if let current, current.persistence.isLasting { record(current) }
    (current, firstOwnEntry, commit, isDue) = (nil, nil, nil, false)
    matches.removeAll(keepingCapacity: true)
  }

  /// Records that an entry belongs to the leader's term.
  mutating func noteOwnEntry(at index: LogIndex) { firstOwnEntry = min(firstOwnEntry ?? index, index) }

  /// Records a successful AppendEntries response.
  ///
  /// - Parameter peerCount: how many other servers the leader has named, which stands in for an unknown configuration.
  mutating func acknowledge(by follower: ServerID, match: LogIndex, leader: ServerID, peerCount: Int) {
    if let i = matches.firstIndex(where: { $0.server == follower }) {
      matches[i].index = max(matches[i].index, match)
    } else {
      matches.append((follower, match))
    }
    guard let needed = nextCommittable else { return }
    func hasMajority(of voters: [ServerID]) -> Bool {
      let followers = matches.count { $0.index >= needed && voters.contains($0.server) }
      return followers + (voters.contains(leader) ? 1 : 0) >= Quorum.majority(of: voters.count)
    }
    isDue =
      voterSets.isEmpty
      ? matches.count { $0.index >= needed } + 1 >= Quorum.majority(of: max(peerCount, matches.count) + 1)
      : voterSets.allSatisfy(hasMajority)
  }

  /// Records a line that shows the leader's commit index, or a lower bound of it.
  mutating func show(commit index: LogIndex, in term: Term?, _ stamp: Stamp) {
    guard let commit, index <= commit else {
      if let current, current.persistence.isLongAlthoughEnded { record(current) }
      (current, self.commit, isDue) = (nil, index, false)
      return
    }
    guard isDue, let needed = nextCommittable else { return }
    isDue = false
    if current == nil { current = Stall(term: term, commit: commit, persistence: Repetition(stamp)) }
    current?.persistence.add(stamp)
    guard current?.persistence.isLasting == true else { return }
    let ahead = matches.filter { $0.index >= needed }
    current?.followers = ahead.map(\.server)
    current?.acknowledged = ahead.map(\.index).min() ?? needed
  }

  private var nextCommittable: LogIndex? {
    guard let commit, let firstOwnEntry, commit.rawValue < .max else { return nil }
    return max(commit.next, firstOwnEntry)
  }

  private mutating func record(_ stall: Stall) {
    if ended.count < Self.stallMaximum { ended.append(stall) }
  }
}
