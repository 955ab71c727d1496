/// The keys of one kind of object in the native format; each case has its key's name.
protocol NativeKey: RawRepresentable<UInt8>, CaseIterable, Hashable, Sendable {
  /// The description of such a key in errors, such as "a key of an event".
  static var title: String { get }
}

extension NativeKey {
  var name: String { "\(self)" }

  static var vocabulary: NativeVocabulary<Self> { NativeVocabulary(title, allCases.map { ($0.name, $0) }) }
}

enum EventKey: UInt8, NativeKey {
  case event, server, group
  case role, candidate, leader, name, term, index, lastLogIndex, lastLogTerm, payload, payloadText,
    termAndVote
  case entries, count, isPartial, configuration
  case client, request, action, key, value, valueText, expected, expectedText, outcome, readMethod
  case begin, end
  case trouble, peer, duration, detail
  case message, before, after, changed, volatile
  case clock, time, at, joinedAt, contextLines, part, source, alwaysLogs
  case process, caller, rpc, summarizes, order, skipped

  static var title: String { "a key of an event" }
}

enum MessageKey: UInt8, NativeKey {
  case type, from, to, term
  case lastLogIndex, lastLogTerm, isLeadershipTransfer, voteGranted
  case prevLogIndex, prevLogTerm, entries, count, isPartial, leaderCommit
  case success, matchIndex, conflictIndex, conflictTerm
  case lastIncludedIndex, lastIncludedTerm, configuration, content, isDone
  case context, readIndex

  static var title: String { "a key of a message" }
}

enum ObservationKey: UInt8, NativeKey {
  case currentTerm, votedFor, role, leader, lastLogIndex, lastLogTerm, commitIndex, lastApplied
  case durableIndex, snapshotIndex, stateHash, configuration, snapshotTerm, log, earlierTerms

  static var title: String { "a key of an observation" }
}

enum ChangeKey: UInt8, NativeKey {
  case currentTerm, votedFor, role, commitIndex, lastApplied, snapshotIndex, snapshotTerm, configuration
  case logFrom, log

  static var title: String { "a key of a change" }
}

/// The keys of the volatile state of a leader or a candidate.
enum VolatileKey: UInt8, NativeKey {
  case nextIndex, matchIndex, transferTarget, votesGranted

  static var title: String { "a key of the volatile state" }
}

enum EntryKey: UInt8, NativeKey {
  case index, term, payload, payloadText

  static var title: String { "a key of an entry" }
}

enum ConfigurationKey: UInt8, NativeKey {
  case voters, outgoingVoters, learners

  static var title: String { "a key of a configuration" }
}

enum HeaderKey: UInt8, NativeKey {
  case format, version, dialect, producer, kind, test, isIntact

  static var title: String { "a key of the header" }
}

/// The keys of a directive, in the order in which they are written.
enum DirectiveKey: UInt8, NativeKey {
  case directive, source, dialect, group, server, other, name, file, reason, at, state
  case granted, denied, count, servers

  static var title: String { "a key of a directive" }
}

enum BehaviorKey: UInt8, NativeKey {
  case directive, group, checker, failure, property, stutters, loopsTo, action, origin, droppedStates
  case usedVariables, unusedVariables, missingParts, mappingDraft, hasFixedMembers
  case message, conjunct, failingAction, isCutOff, qualifier, unreadMembership, unreadFrom

  static var title: String { "a key of a behavior" }
}

enum ConjunctKey: UInt8, NativeKey {
  case text, holds, definition, bindings, operands

  static var title: String { "a key of a conjunct" }
}

enum StateKey: UInt8, NativeKey {
  case directive, number, at, action, globalTerm, changedVariables, servers, events, differences, followsGap

  static var title: String { "a key of a state" }
}

enum DifferenceKey: UInt8, NativeKey {
  case kind, path, key, old, new, part

  static var title: String { "a key of a difference" }
}

enum StateServerKey: UInt8, NativeKey {
  case server, after, entries, volatile

  static var title: String { "a key of a state's server" }
}

enum ActionKey: UInt8, NativeKey {
  case name, arguments, module, line

  static var title: String { "a key of an action" }
}

/// The keys of the header's dialect.
enum DialectKey: UInt8, NativeKey {
  case durability, configurationUse, isComplete, reusesIdentities, mixesClusters, isOrdered, showsMessages
  case divergences, coverage, isGuess, isExcerpt, isPrinted, isMapped, namesProcesses

  static var title: String { "a key of the dialect" }
}

/// A set of keys, with one bit for each.
struct KeySet<Key: NativeKey>: Hashable, Sendable, ExpressibleByArrayLiteral {
  private var bits: UInt64 = 0

  init(arrayLiteral keys: Key...) {
    for key in keys { insert(key) }
  }

  /// Returns false if the key was already present.
  @discardableResult
  mutating func insert(_ key: Key) -> Bool {
    let bit: UInt64 = 1 << UInt64(key.rawValue)
    defer { bits |= bit }
    return bits & bit == 0
  }

  func contains(_ key: Key) -> Bool { bits & 1 << UInt64(key.rawValue) != 0 }

  /// The first of these keys that `other` lacks.
  @inline(__always)
  func first(notIn other: Self) -> Key? {
    let stray = bits & ~other.bits
    return stray == 0 ? nil : Key(rawValue: UInt8(stray.trailingZeroBitCount))
  }

  func union(_ other: Self) -> Self {
    var result = self
    result.bits |= other.bits
    return result
  }

  /// The names of the keys in declaration order, followed by `other`.
  func list(or other: String) -> String {
    let names = Key.allCases.filter { contains($0) }.map(\.name)
    return names.isEmpty ? other : names.joined(separator: ", ") + " or " + other
  }
}
