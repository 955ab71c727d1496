/// What the followers of one term say that they match, and what its leader commits on their word.
///
/// Raft §5.3. A follower's lines fill one half of its `Link` and the leader's lines the other, so their order does not matter.
struct ClaimedMatches {
  /// An acknowledgement of more than the requests before it had verified.
  struct Claim {
    let index: LogIndex
    let verified: LogIndex
    let request: Witness?
    let response: Witness
    /// The end of the follower's log, if that is before the index or in an earlier term.
    let logEnd: Witness?
    /// Whether no missing line can have brought the entry after that end was shown.
    var isConfirmed: Bool
  }

  /// A received acknowledgement of more than the leader had sent.
  struct Excess {
    let index: LogIndex
    let receipt: SourcePosition
    /// A line, not before the receipt, in which the leader's log still ends before the index.
    var logEnd: Witness?
  }

  struct Link {
    let follower: ServerID
    /// The highest index that the follower's lines show it to match.
    var verified = LogIndex.zero
    /// The highest index of this term that its appends and states show.
    var stored = LogIndex.zero
    var claims: [Claim] = []
    /// The index of the latest claim, and of the latest that has a `logEnd`.
    var claimed = LogIndex.zero
    var lacked = LogIndex.zero
    var hasOwnLines: Bool { copied > .zero || claimed > .zero }
    var copied: LogIndex { max(verified, stored) }

    /// By the leader's lines: the highest index that it has sent, and the highest acknowledgement that has arrived.
    var sent: LogIndex?
    var received = LogIndex.zero
    /// The highest index that such an acknowledgement covers, and that its request may have reached.
    var answered = LogIndex.zero
    var excesses: [Excess] = []

    /// A commit needs only the indices.
    var withoutLists: Link {
      var link = self
      link.claims = []
      link.excesses = []
      return link
    }
  }

  /// The leader's commit of an entry of its own term.
  struct Commit {
    let index: LogIndex
    let line: Witness
    let slot: Int
    /// The links at that line; nil for those at the end of the term.
    var links: [Link]?
  }

  /// The most claims, excesses and early commits that are kept of each.
  static let listMaximum = 256

  var links: [Link] = []
  /// The first entry of the leader's own term that its requests show.
  var firstOwnIndex = LogIndex(.max)
  /// The commits that cover an acknowledgement of unsent entries.
  var earlyCommits: [Commit] = []
  var latestCommit: Commit?
  /// The highest index that a follower is proven to have lacked when it acknowledged it.
  var highestFalseMatch = LogIndex.zero
  /// Of the claims, excesses and early commits without room, the one with the lowest index.
  private var dropped: (index: LogIndex, line: SourcePosition)?

  /// A dropped line that may have been part of a finding; a finding needs a false match at or beyond its index.
  var unjudgedLine: SourcePosition? { dropped.flatMap { $0.index <= highestFalseMatch ? $0.line : nil } }

  mutating func add(_ claim: Claim, of follower: ServerID) {
    self[follower].claimed = claim.index
    if claim.logEnd != nil { self[follower].lacked = claim.index }
    if claim.isConfirmed { highestFalseMatch = max(highestFalseMatch, claim.index) }
    guard let old = self[follower].claims.append(claim, keeping: Self.listMaximum) else { return }
    drop(old.index, at: old.response.position)
  }

  mutating func add(_ excess: Excess, of follower: ServerID) {
    guard let old = self[follower].excesses.append(excess, keeping: Self.listMaximum) else { return }
    drop(old.index, at: old.receipt)
  }

  mutating func add(early commit: Commit) {
    guard let old = earlyCommits.append(commit, keeping: Self.listMaximum) else { return }
    drop(old.index, at: old.line.position)
  }

  private mutating func drop(_ index: LogIndex, at line: SourcePosition) {
    if index < dropped?.index ?? LogIndex(.max) { dropped = (index, line) }
  }

  subscript(follower: ServerID) -> Link {
    get { links.first { $0.follower == follower } ?? Link(follower: follower) }
    _modify {
      let place = links.firstIndex { $0.follower == follower } ?? links.count
      if place == links.count { links.append(Link(follower: follower)) }
      yield &links[place]
    }
  }

  /// The false acknowledgements without which a commit has no quorum, at most one for each follower.
  func findings(in group: GroupID, _ replay: Replay) -> [PendingRefutation] {
    guard links.contains(where: { !$0.claims.isEmpty }) else { return [] }
    var found: [PendingRefutation] = []
    for commit in earlyCommits + [latestCommit].compactMap(\.self) {
      let counted = (commit.links ?? links).filter { $0.received >= commit.index }
      let unfounded = counted.compactMap { finding(against: $0, counting: commit, in: group) }
      let supporters = counted.map(\.follower) + [commit.line.server]
      let honest = supporters.filter { server in !unfounded.contains { $0.refutation.server == server } }
      let holders = honest + links.filter { hasCopy($0, at: commit) }.map(\.follower)
      let voters = configurations(at: commit, in: group, replay)
      let seemsQuorum = QuorumCount(in: voters, by: supporters.contains) == .reached
      let isQuorum = QuorumCount(in: voters, by: holders.contains) == .reached
      guard seemsQuorum, !isQuorum else { continue }
      let blamed = found.map(\.refutation.server)
      found += unfounded.filter { !blamed.contains($0.refutation.server) }
    }
    return found
  }

  /// Whether a follower's own lines show the entry in time; the leader's receipt of that may lack a line, or have a late one.
  ///
  /// A copy is late only if the commit's line comes between two lines of the follower.
  private func hasCopy(_ link: Link, at commit: Commit) -> Bool {
    let earlier = commit.links?.first { $0.follower == link.follower && $0.hasOwnLines }
    return (earlier ?? link).copied >= commit.index
  }

  /// - Parameter counted: the follower's link at the commit.
  private func finding(against counted: Link, counting commit: Commit, in group: GroupID)
    -> PendingRefutation?
  {
    let link = self[counted.follower]
    guard min(counted.answered, link.verified) < commit.index else { return nil }
    for claim in link.claims where claim.verified < commit.index && commit.index <= claim.index {
      let leadersEnd = link.excesses.first { $0.index == claim.index }?.logEnd
      guard claim.isConfirmed || leadersEnd != nil else { continue }
      let miss = Values.breaks(
        .acknowledgesOnlyVerified, expected: .index(claim.verified), found: .index(claim.index))
      let causes = [claim.logEnd, claim.request, claim.isConfirmed ? nil : leadersEnd, commit.line]
      let refutation = Finding(
        group: group,
        step: Witness(
          position: claim.response.position, server: link.follower, statement: claim.response.statement),
        values: miss,
        causes: causes.compactMap(\.self).filter { $0.position != claim.response.position })
      return PendingRefutation(refutation: refutation)
    }
    return nil
  }

  /// The leader's configurations, or else all servers that are shown; they only decide whether a claim was needed.
  private func configurations(at commit: Commit, in group: GroupID, _ replay: Replay) -> [Configuration] {
    let known = replay.run.quorums.configurations(ofSlot: commit.slot, group: Int(group.rawValue))
    guard known.isEmpty else { return known.map { replay.symbols[$0] } }
    let shown = Set(replay.run.groups[Int(group.rawValue)].record.slots.keys).union(links.map(\.follower))
    return [Configuration(voters: shown.sorted())]
  }
}

extension Array {
  /// Keeps the first elements and the latest one, and returns the element that made room.
  fileprivate mutating func append(_ element: Element, keeping maximum: Int) -> Element? {
    let dropped = count == maximum ? removeLast() : nil
    append(element)
    return dropped
  }
}
