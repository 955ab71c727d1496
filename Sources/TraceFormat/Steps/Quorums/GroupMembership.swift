/// What the lines of all servers show about the configurations of one group.
package struct GroupMembership {
  /// A configuration in a leader's log.
  package struct Entry: Equatable {
    package let configuration: ConfigurationID
    package let index: LogIndex?
    package let term: Term?
    /// False if it is known to affect only learners.
    package let changesVoters: Bool

    /// Whether a log with this last entry may hold it.
    package func mayBe(inLogEndingWith last: LogPosition) -> Bool {
      let isReplaced = index == last.index && term.isKnownToDiffer(from: last.term)
      return index ?? .zero <= last.index && term ?? .zero <= last.term && !isReplaced
    }

    /// Whether a log with this last entry holds it, by Log Matching.
    package func isCertain(inLogEndingWith last: LogPosition) -> Bool {
      term == last.term && index ?? LogIndex(.max) <= last.index
    }
  }

  /// A line that suggests a change of membership.
  package struct Sign {
    package let position: SourcePosition
    /// The server outside all configurations with which messages are exchanged, if that is the sign.
    package let stranger: ServerID?
  }

  private static let entryMaximum = 4096

  package private(set) var first: ConfigurationID?
  /// The line that shows each configuration first.
  package private(set) var firstLines: [ConfigurationID: SourcePosition] = [:]
  /// The first line that shows other voters than `first`, or reports a change.
  private var firstChange: SourcePosition?
  /// Whether that line is a leader's proposal in an ordered input, so that no server knew of the change earlier.
  var isChangeInOrder = false
  /// Whether `first` is a leader's change, and no start has shown the configuration before it.
  var lacksStart = false
  package private(set) var entries: [Entry] = []
  package private(set) var hasForgottenEntries = false
  /// Whether some server has a line for a configuration that comes into use.
  package internal(set) var isAnnounced = false
  /// Whether a state other than that of a start shows a configuration.
  var isInStates = false
  /// The servers of all configurations.
  private(set) var members: Set<ServerID> = []
  private var strangers: [ServerID: SourcePosition] = [:]

  /// The configurations that need no entry in a log.
  package var startingOnes: [ConfigurationID] { first.map { [$0] } ?? [] }

  package var hasChanged: Bool { firstChange != nil }

  /// Whether the voters may have changed before a line.
  package func mayHaveChanged(before line: SourcePosition?) -> Bool {
    guard let firstChange else { return false }
    guard let line, isChangeInOrder, line.file == firstChange.file else { return true }
    return firstChange <= line
  }

  /// The first sign of a change, if the trace has no way to show when a change takes effect.
  package var unrecordedChange: Sign? {
    guard first != nil, !isAnnounced, !isInStates, entries.isEmpty else { return nil }
    if let stranger = strangers.min(by: { $0.value < $1.value }) {
      return Sign(position: stranger.value, stranger: stranger.key)
    }
    return firstChange.map { Sign(position: $0, stranger: nil) }
  }

  /// Whether a change that no line records may have added a server before a line of an ordered input.
  package func hasUnrecordedChange(before line: SourcePosition) -> Bool {
    // Other voters at a restart, or a diagnostic, may come any number of changes late.
    guard let sign = unrecordedChange else { return false }
    return hasChanged || sign.position.file != line.file || sign.position <= line
  }

  mutating func note(_ shown: ConfigurationID, at position: SourcePosition, _ symbols: TraceSymbols) {
    guard firstLines[shown] == nil else { return }
    firstLines[shown] = position
    let lists = symbols[shown]
    for member in lists.voters + lists.outgoingVoters + lists.learners {
      members.insert(member)
      strangers[member] = nil
    }
    guard let first else { return first = shown }
    if !symbols[first].hasVoters(of: lists) { noteChange(at: position) }
  }

  mutating func noteChange(at position: SourcePosition) { firstChange = firstChange ?? position }

  mutating func notePeer(_ server: ServerID, at position: SourcePosition) {
    if !members.contains(server), strangers[server] == nil { strangers[server] = position }
  }

  mutating func add(_ entry: Entry) {
    if entries.count < Self.entryMaximum { entries.append(entry) } else { hasForgottenEntries = true }
  }

  /// The configurations that may be the latest in a log, and whether it holds one of them for certain.
  ///
  /// - Parameter use: with `onApply`, a later entry need not have replaced an earlier one.
  package func configurations(inLogEndingWith last: LogPosition, use: SourceDialect.ConfigurationUse)
    -> (possible: [ConfigurationID], isExhaustive: Bool)
  {
    var certain: LogIndex?
    for entry in entries where use == .onAppend && entry.isCertain(inLogEndingWith: last) {
      if let index = entry.index { certain = max(certain ?? .zero, index) }
    }
    let first = certain ?? .zero
    let held = entries.filter { $0.index.mayBeAtLeast(first) && $0.mayBe(inLogEndingWith: last) }
    return (held.map(\.configuration).uniqued, certain != nil)
  }
}
