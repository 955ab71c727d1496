/// The configurations that one server may be using, from what it reports and from the entries in its log.
///
/// Raft §6 and dissertation §4.1.
package struct ServerConfiguration {
  /// How far a sole voter, which needs no messages, may have led and committed; nil where no line has bounded it yet.
  private struct Solitude {
    var term: Term?
    var index: LogIndex?
  }

  /// How many replaced configurations a restart may bring back.
  private static let formerMaximum = 4

  /// Empty if they are unknown.
  package private(set) var possible: [ConfigurationID] = []
  /// The line that showed the latest of them.
  package private(set) var line: Witness?
  /// Whether the server has a line for each configuration that comes into use.
  package internal(set) var isAnnounced = false
  package internal(set) var isInStates = false
  /// The latest term in which it showed its configuration as candidate or leader, before any change of its own.
  package internal(set) var confirmedTerm: Term?
  package private(set) var wasVoter = false
  package private(set) var isAlone = false
  /// Whether `possible` has former configurations, only because a restart showed none.
  package private(set) var mayBeOutdated = false
  /// Its latest proposal, until that is in use.
  var proposal: ConfigurationChange?
  /// The latest term for which `possible` follows its log, and the latest in which it proposed a change.
  var derivedTerm = Term.zero
  var proposingTerm: Term?
  private var former: [ConfigurationID] = []
  private var solitude: Solitude?

  var hasBeenAlone: Bool { solitude != nil }

  /// Whether it may have won a term without messages.
  package func mayHaveLedAlone(_ term: Term) -> Bool { solitude.map { term <= $0.term ?? term } ?? false }

  /// The highest index that it may have committed without messages.
  package var soleCommit: LogIndex { solitude.map { $0.index ?? LogIndex(.max) } ?? .zero }

  /// - Parameter index: the entry from which on these configurations govern commits, if that is known.
  mutating func use(
    _ configurations: [ConfigurationID], from index: LogIndex? = nil, at event: TraceEvent,
    shown: ConfigurationID? = nil, _ symbols: TraceSymbols
  ) {
    guard configurations != possible else { return }
    former = (former.filter { !possible.contains($0) } + possible).suffix(Self.formerMaximum)
    possible = configurations.uniqued
    mayBeOutdated = false
    line = shown.map { event.witness(.configurationIs($0)) }
    wasVoter = wasVoter || possible.contains { symbols[$0].hasVoter(event.server) }
    let wasAlone = isAlone
    isAlone = QuorumCount(in: possible, symbols) { $0 == event.server } == .reached
    if isAlone {
      solitude = Solitude()
    } else if wasAlone, let index, index > .zero {
      solitude?.index = LogIndex(index.rawValue - 1)
    }
  }

  /// A restart that shows no configuration may have lost the latest ones.
  mutating func restart(at event: TraceEvent, _ symbols: TraceSymbols) {
    proposal = nil
    guard !event.observation.configuration.isKnown else { return }
    let latest = possible
    use(former.filter { !latest.contains($0) } + latest, at: event, symbols)
    if possible != latest { mayBeOutdated = true }
  }

  /// Bounds what it did as the sole voter by a later state or request.
  mutating func boundSolitude(by event: TraceEvent) {
    guard !isAlone, let known = solitude, known.term == nil || known.index == nil else { return }
    var term = event.observation.currentTerm.value
    var index = event.observation.lastHeldIndex
    if case .messageSent(let message) = event.kind {
      if case .requestVoteRequest(let request) = message.body {
        term = term ?? message.term.value
        index = index ?? request.lastLogIndex.value
      } else if message.body.isReplication {
        term = term ?? message.term.value
      }
    }
    solitude = Solitude(term: known.term ?? term, index: known.index ?? index)
  }
}
