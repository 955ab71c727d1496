import TraceFormat

/// A server in one of its groups.
struct GroupMember: Hashable {
  var group: GroupID
  var server: ServerID
}

/// What one file shows about a server's blank starts: restarts without its earlier persistent state.
struct DiskLossHistory {
  var member: GroupMember
  var file: FileID
  /// Its first and last line; all line numbers here are `TraceSymbols.ordinal` values.
  var lines: ClosedRange<UInt32>
  /// The lines of the blank starts.
  private(set) var blankStarts: [UInt32] = []
  /// Whether every blank start is reported by its own line, and none is inferred.
  private(set) var blankStartsAreTold = true
  /// Whether every blank start begins with entries from a backup, which rules out a lost disk.
  private(set) var blankStartsAreRestored = true
  /// The last blank start before which the server may have been a standalone cluster.
  private(set) var endOfSolitude: UInt32?
  /// Whether it is only assumed to have been standalone.
  private(set) var solitudeIsAssumed = false
  /// Since the last blank start: whether it was a configuration's only member, and whether it has mentioned a peer.
  private var wasAlone = false
  private var hasMet = false
  /// The peers mentioned before and after the first blank start.
  private(set) var others: (before: Set<ServerID>, after: Set<ServerID>) = ([], [])

  /// The highest term since the last blank start.
  private var highest = Term.zero
  /// Whether any line shows an earlier incarnation.
  private var hasLived = false
  /// The line of a start that does not show what it recovered; the next term decides whether it was blank.
  private var openStart: UInt32?
  /// All such lines.
  private var openStarts: [UInt32] = []
  /// The line of a first start from a backup: another host replaced the server, or its earlier log is missing.
  private var restoredStart: UInt32?
  /// Whether a start reports blank state; in such a program, a start that reports nothing is not blank.
  private(set) var tellsBlankStart = false
  /// The time of the file's first start if it was blank; nil otherwise.
  ///
  /// A copy of a file has the same time, and so does not count as another beginning.
  private(set) var beginning: Observed<WallTime>?

  /// Whether the program's servers may each begin as a standalone cluster without a line that says so.
  private let mayBeginAlone: Bool

  init(_ event: TraceEvent, at line: UInt32, dialect: SourceDialect) {
    mayBeginAlone = dialect.mixesClusters
    member = GroupMember(group: event.group, server: event.server)
    file = event.position.file
    lines = line...line
  }

  /// A copy in which a restored first start, or else every start that shows no state, counts as blank.
  func withFurtherStarts(areToldElsewhere: Bool) -> Self {
    var history = self
    if blankStarts.isEmpty {
      history.blankStarts = restoredStart.map { [$0] } ?? (areToldElsewhere ? [] : openStarts)
    }
    return history
  }

  /// A copy for a server that also begins blank in another file, so that it lost its state before one of the two.
  ///
  /// - Parameter isFirst: whether this file is treated as the earlier one.
  func besideOtherBeginning(isFirst: Bool) -> Self {
    var history = self
    history.blankStarts.insert(lines.lowerBound, at: 0)
    let all = others.before.union(others.after)
    history.others = isFirst ? (before: all, after: []) : (before: [], after: all)
    return history
  }

  /// Whether another server starts in the same file after this one's last line.
  func hasEnded(among others: [Self]) -> Bool {
    others.contains { other in
      other.file == file
        && (other.lines.lowerBound > lines.upperBound
          || other.blankStarts.contains { $0 > lines.upperBound })
    }
  }

  mutating func note(_ configuration: Configuration) {
    let members = Set(configuration.voters + configuration.outgoingVoters + configuration.learners)
    wasAlone = wasAlone || members.count == 1
    hasMet = hasMet || members.count > 1
    for voter in configuration.voters + configuration.outgoingVoters { list(voter) }
  }

  mutating func note(_ other: ServerID) {
    if other != member.server { hasMet = true }
    list(other)
  }

  private mutating func list(_ other: ServerID) {
    if blankStarts.isEmpty { others.before.insert(other) } else { others.after.insert(other) }
  }

  mutating func consider(_ event: TraceEvent, at line: UInt32) {
    lines = min(lines.lowerBound, line)...max(lines.upperBound, line)
    let term = event.observation.currentTerm.value
    if event.isStart {
      openStart = nil
      if event.observation.isOfNewServer {
        tellsBlankStart = true
        if !hasLived {
          // A bootstrap writes only the configuration entry, so a longer log comes from a backup.
          if event.observation.lastHeldIndex ?? .zero > LogIndex(1) {
            restoredStart = line
          } else {
            beginning = event.time
          }
        } else if highest > term ?? .zero || highest == .zero {
          // A server that restarts in term 1 after being in term 1 has lost nothing.
          begin(at: line)
          if event.observation.lastHeldIndex ?? .zero <= LogIndex(1) { blankStartsAreRestored = false }
        }
      } else if term == nil {
        openStart = line
        if hasLived { openStarts.append(line) }
      }
    }
    // A process may log the contents of its disk before it logs its start.
    if case .observed = event.kind {} else { hasLived = true }
    if mayBeginAlone, !hasMet, term == .zero, highest == Term(1), !event.isStart {
      // Only a server with a blank disk is in term 0, so the line of that start is missing.
      begin(at: line)
      (blankStartsAreTold, blankStartsAreRestored) = (false, false)
    }
    if let term, term > .zero {
      if let start = openStart, term < highest, !event.observation.showsEntriesOfLaterTerm {
        begin(at: start)
        blankStartsAreTold = false
        blankStartsAreRestored = false
      }
      openStart = nil
      highest = max(highest, term)
    }
  }

  private mutating func begin(at line: UInt32) {
    blankStarts.append(line)
    // A standalone server needs no further election, and stays in its first term.
    if wasAlone || mayBeginAlone && highest <= Term(1), !hasMet {
      (endOfSolitude, solitudeIsAssumed) = (line, !wasAlone)
    }
    (wasAlone, hasMet) = (false, false)
    highest = .zero
  }
}

extension Observation {
  /// Whether a server that recovers this state may belong to a new cluster.
  ///
  /// Term 1 has no leader in a cluster that is bootstrapped with a prepared log: the configuration alone, or a restored backup.
  fileprivate var isOfNewServer: Bool {
    guard let term = currentTerm.value else { return lastHeldIndex == .zero }
    if term == .zero { return !showsEntriesOfLaterTerm }
    return term == Term(1)
      && (lastLogTerm == .known(Term(1)) || lastHeldIndex.map { $0 <= LogIndex(1) } ?? false)
  }

  /// Whether the log has entries of a higher term than the server's current term.
  fileprivate var showsEntriesOfLaterTerm: Bool {
    guard let term = currentTerm.value, let last = lastLogTerm.value else { return false }
    return last > term
  }
}
