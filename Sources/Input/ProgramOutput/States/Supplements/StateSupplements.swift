import TraceEvents
import TraceIO
import TraceReading

/// Adds the voters, and a leader's `nextIndex` and `matchIndex`, to the events of one file.
struct StateSupplements {
  /// What a server's latest record has shown.
  private struct Latest {
    var term: Term?
    var lists: [PrintedValue] = []
    var configuration: Configuration?
    var leads = false
  }

  private var latest: [LineOwner: Latest] = [:]
  /// Whether a list that was taken for the voters has changed as no configuration does.
  private var refutesGuess = false
  /// Whether the configurations of the events may list other servers than the voters.
  private(set) var mayMisstateVoters = false

  mutating func add(
    of record: StateRecord, to event: inout TraceEvent, _ states: PrintedStates, _ names: ServerAliases,
    _ tally: inout ReadingTally
  ) {
    guard !record.supplements.isEmpty else { return }
    let owner = LineOwner(server: event.server, group: event.group)
    var own = latest.removeValue(forKey: owner) ?? Latest()
    defer { latest[owner] = own }
    let leads = event.observation.role == .known(.leader)
    let keepsOffice = leads && own.leads && own.term == event.observation.currentTerm.value
    own.term = event.observation.currentTerm.value
    own.leads = leads
    if let configuration = configuration(in: record, &own, keepsOffice: keepsOffice, states, names, &tally) {
      event.observation.configuration = .known(names.symbols.configuration(configuration))
    }
    guard leads else { return }
    let progress = states.progress.followers(in: record, states, names)
    if !progress.isEmpty { event.volatileState = VolatileState(progress: progress) }
  }

  private mutating func configuration(
    in record: StateRecord, _ own: inout Latest, keepsOffice: Bool, _ states: PrintedStates,
    _ names: ServerAliases, _ tally: inout ReadingTally
  ) -> Configuration? {
    let voters = states.voters
    let yieldsToUser = voters.isGuess && states.hasDeclaredVoters
    guard let key = voters.key, !yieldsToUser, !refutesGuess else { return nil }
    let lists = record.supplements.filter { $0.meaning?.listsServers == true }.map(\.value)
    if lists != own.lists {
      let previous = own.configuration
      own.lists = lists
      own.configuration = voters.configuration(in: record, states, names)
      let change = Set(previous?.voters ?? []).symmetricDifference(own.configuration?.voters ?? [])
      refutesGuess = voters.isGuess && keepsOffice && change.count > 1
      let field = NamedField(key: key, meaning: FieldMeaning.voters.noun)
      if !tally.namedFields.contains(field) { tally.namedFields.append(field) }
      // The server's earlier voters would pass for those of a record that hides its own.
      if voters.isGuess || previous != nil && own.configuration == nil {
        mayMisstateVoters = true
      }
      if voters.isGuess, tally.printedStates?.guessedVotersKey == nil {
        tally.printedStates?.guessedVotersKey = key
        tally.unreadRecords.suggestions.append(Lexicon.Statement(.voters, key))
      }
    }
    let isListed = own.configuration?.voters.contains(names.server(record.server ?? "")) == true
    // A guess must not accuse a server of campaigning as an outsider.
    let mayAccuse = voters.isGuess && !isListed && record.role != .follower
    return refutesGuess || mayAccuse ? nil : own.configuration
  }
}

extension FieldMeaning {
  /// Whether a state may have such a field besides those that it needs.
  var isSupplement: Bool {
    listsServers || self == .nextIndex || self == .matchIndex || self == .snapshotTerm
  }

  var listsServers: Bool { self == .voters || self == .outgoingVoters || self == .learners }
}
