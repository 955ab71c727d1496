import TraceFormat

/// A server in one of its groups.
struct GroupMember: Hashable {
  var group: GroupID
  var server: ServerID
}

/// What one file shows of whether a server lost all that it had.
struct DiskLossHistory {
  var member: GroupMember
  var file: FileID
  /// The first of its lines, and the last; here and below by `TraceSymbols.ordinal`.
  var lines: ClosedRange<UInt32>
  /// The lines of the starts with nothing left of what was there.
  private(set) var blankStarts: [UInt32] = []
  /// Whether each of them tells itself that nothing was left.
  private(set) var blankStartsAreTold = true
  /// Whether each of them begins with what a backup held, which nobody does who has just lost a disk.
  private(set) var blankStartsAreRestored = true
  /// The last of these starts before which the server may have been a cluster of its own, and met nobody.
  private(set) var endOfSolitude: UInt32?
  /// Whether no line says that it was alone there.
  private(set) var solitudeIsAssumed = false
  /// Since the server had nothing last, whether it was the only member of a membership, and whether its lines speak of others.
  private var wasAlone = false
  private var hasMet = false
  /// Of whom its lines speak before the first of them, and behind it.
  private(set) var others: (before: Set<ServerID>, behind: Set<ServerID>) = ([], [])

  /// The highest term since the server had nothing last.
  private var highest = Term.zero
  /// Whether any line tells of a life before.
  private var hasLived = false
  /// The line of a start that does not tell whether anything was left; the next term does.
  private var openStart: UInt32?
  /// All such lines.
  private var openStarts: [UInt32] = []
  /// The line of a first start with what a backup held: another host took the server's place, or lost its log.
  private var restoredStart: UInt32?
  /// Whether a start tells that nothing was left: a program that says so has something left where it says nothing.
  private(set) var tellsBlankStart = false
  /// When the first life in the file began with nothing, as its line says; nil where it did not.
  ///
  /// A copy of a file begins with the same line, and is no other beginning.
  private(set) var beginning: Observed<WallTime>?

  /// Whether the program's servers may each begin as a cluster of its own, and the line that says so be missing.
  private let mayBeginAlone: Bool

  init(_ event: TraceEvent, at line: UInt32, dialect: SourceDialect) {
    mayBeginAlone = dialect.mixesClusters
    member = GroupMember(group: event.group, server: event.server)
    file = event.position.file
    lines = line...line
  }

  /// The same for a server that may have lost all before its first line, or whenever a start does not tell.
  func withFurtherStarts(areToldElsewhere: Bool) -> Self {
    var history = self
    if blankStarts.isEmpty {
      history.blankStarts = restoredStart.map { [$0] } ?? (areToldElsewhere ? [] : openStarts)
    }
    return history
  }

  /// The same for a server that began with nothing in another file too: it had lost all before one of the two.
  ///
  /// - Parameter isFirst: whether this file is taken for the earlier one.
  func besideOtherBeginning(isFirst: Bool) -> Self {
    var history = self
    history.blankStarts.insert(lines.lowerBound, at: 0)
    let all = others.before.union(others.behind)
    history.others = isFirst ? (before: all, behind: []) : (before: [], behind: all)
    return history
  }

  /// Whether another server begins in the same file behind the last line of this one.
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
    if blankStarts.isEmpty { others.before.insert(other) } else { others.behind.insert(other) }
  }

  mutating func consider(_ event: TraceEvent, at line: UInt32) {
    lines = min(lines.lowerBound, line)...max(lines.upperBound, line)
    let term = event.observation.currentTerm.value
    if event.isStart {
      openStart = nil
      if event.observation.isOfNewServer {
        tellsBlankStart = true
        if !hasLived {
          if event.observation.lastHeldIndex ?? .zero > LogIndex(1) {
            restoredStart = line
          } else {
            beginning = event.time
          }
        } else if highest > term ?? .zero || highest == .zero {
          // Who was in term 1 as well has just started again.
          begin(at: line)
          if event.observation.lastHeldIndex ?? .zero <= LogIndex(1) { blankStartsAreRestored = false }
        }
      } else if term == nil {
        openStart = line
        if hasLived { openStarts.append(line) }
      }
    }
    // A process may show what it reads from its disk in front of its start.
    if case .observed = event.kind {} else { hasLived = true }
    if mayBeginAlone, !hasMet, term == .zero, highest == Term(1), !event.isStart {
      // Only who has nothing on disk is in term 0: the line of that start is missing.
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
    // Who is alone needs no election, and stays in its first term.
    if wasAlone || mayBeginAlone && highest <= Term(1), !hasMet {
      (endOfSolitude, solitudeIsAssumed) = (line, !wasAlone)
    }
    (wasAlone, hasMet) = (false, false)
    highest = .zero
  }
}

extension Observation {
  /// Whether a server that recovers this may be one of a new cluster.
  ///
  /// No server leads term 1 where a cluster begins with a log that was written for it: the configuration alone, or with what
  /// was restored from a backup.
  fileprivate var isOfNewServer: Bool {
    guard let term = currentTerm.value else { return lastHeldIndex == .zero }
    if term == .zero { return !showsEntriesOfLaterTerm }
    return term == Term(1)
      && (lastLogTerm == .known(Term(1)) || lastHeldIndex.map { $0 <= LogIndex(1) } ?? false)
  }

  /// Whether the server has kept entries and forgotten that it was in their term.
  fileprivate var showsEntriesOfLaterTerm: Bool {
    guard let term = currentTerm.value, let last = lastLogTerm.value else { return false }
    return last > term
  }
}
