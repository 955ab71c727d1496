import SafetyRules

/// What the servers of one group showed in each term: who led it, who voted, and who stored its entries.
///
/// It is built after the last line, so that the order of the files cannot matter.
struct TermRecord: Sendable {
  /// The place of a state.
  struct Place: Hashable, Sendable {
    let history: Int
    let index: Int

    var previous: Place? { index > 0 ? Place(history: history, index: index - 1) : nil }
  }

  /// A server's consecutive states in one term.
  struct Stay: Sendable {
    let term: Term
    let server: ServerID
    let history: Int
    let indices: Range<Int>

    var places: LazyMapSequence<Range<Int>, Place> { indices.lazy.map { Place(history: history, index: $0) } }
  }

  /// One server's leadership of a term.
  struct Office: Sendable {
    let stay: Stay
    let election: Place
    /// The first state that shows the log with which it was elected, and the one with its longest log.
    var firstLog: Place?
    var longestLog: Place
    /// The first entry of its own term that a line states to be its last.
    var firstOwnIndex: LogIndex?
    var commitIndex = LogIndex.zero
    /// Whether its log was no longer one branch, so that a follower may have copied any.
    var removesEntries = false

    var term: Term { stay.term }
    var server: ServerID { stay.server }
  }

  let group: GroupID
  let histories: [RecordedHistory]
  let kinds: RecordedKinds
  /// By history.
  private let peaks: [HistoryPeaks]
  /// For each history whose term falls, the highest term up to each of its states.
  private var highestTerms: [Int: [Term]] = [:]
  /// By term, and then by server.
  private var stays: [Stay] = []
  /// By term.
  private(set) var offices: [Office] = []
  private(set) var configurations: [ConfigurationID: Configuration] = [:]
  private var historiesByServer: [ServerID: [Int]] = [:]
  private(set) var coverage = TermCoverage()
  private(set) var habits = Habits()
  let recording: Recording

  /// - Parameter known: the habits of the whole run.
  init(
    of group: GroupID, _ histories: [RecordedHistory], _ kinds: RecordedKinds,
    habits known: Habits = Habits(), recording: Recording = Recording(),
    configuration: (ConfigurationID) -> Configuration?
  ) {
    self.group = group
    self.recording = recording
    var histories = histories
    var leaders: [Term: Set<ServerID>] = [:]
    for history in histories {
      for state in history.states where state.leads {
        leaders[state.term, default: []].insert(history.server)
      }
    }
    for place in histories.indices {
      histories[place].allow(for: known) { leaders[$1]?.contains($0) == true }
    }
    self.histories = histories
    self.kinds = kinds
    peaks = histories.map { HistoryPeaks($0.states) }
    for (number, history) in histories.enumerated() {
      historiesByServer[history.server, default: []].append(number)
      var first = 0
      var latest: ConfigurationID?
      for index in history.states.indices {
        if let id = history.states[index].configuration, id != latest {
          configurations[id] = configuration(id)
          latest = id
        }
        let term = history.states[index].term
        guard index + 1 == history.states.count || history.states[index + 1].term != term else { continue }
        stays.append(Stay(term: term, server: history.server, history: number, indices: first..<index + 1))
        first = index + 1
      }
    }
    for id in kinds.otherConfigurations { configurations[id] = configuration(id) }
    configurations = configurations.filter { !$0.value.voters.isEmpty }
    stays.sort { ($0.term, $0.server) < ($1.term, $1.server) }
    offices = stays.compactMap(office)
    coverage = TermCoverage(self)
    for number in coverage.historiesWithFalls { highestTerms[number] = histories[number].highestTerms }
    habits = habits(adding: known)
  }

  subscript(place: Place) -> RecordedState { histories[place.history].states[place.index] }

  func server(at place: Place) -> ServerID { histories[place.history].server }

  func place(after place: Place) -> Place? {
    place.index + 1 < histories[place.history].states.count
      ? Place(history: place.history, index: place.index + 1) : nil
  }

  /// The servers that have lines.
  var servers: [ServerID] { historiesByServer.keys.sorted() }

  func histories(of server: ServerID) -> [Int] { historiesByServer[server] ?? [] }

  /// A server's states in a term.
  func places(of server: ServerID, in term: Term) -> some BidirectionalCollection<Place> {
    stays(of: server, in: term).lazy.flatMap(\.places)
  }

  /// The first state from a place on that passes a test; the search ends with the first state after a term.
  ///
  /// - Parameter isHighEnough: true for each state that passes, and for all higher peaks.
  func firstPlace(
    from first: Place, through term: Term, peaking isHighEnough: (HistoryPeaks.Peak) -> Bool,
    where passes: (RecordedState) -> Bool
  ) -> Place? {
    let states = histories[first.history].states
    var index = first.index
    while index < states.count {
      if passes(states[index]) { return Place(history: first.history, index: index) }
      if states[index].term > term { break }
      index = peaks[first.history].index(after: index, where: isHighEnough)
    }
    return nil
  }

  private func stays(of server: ServerID, in term: Term) -> ArraySlice<Stay> {
    let first = stays.partitioningIndex { ($0.term, $0.server) >= (term, server) }
    return stays[first...].prefix { $0.term == term && $0.server == server }
  }

  /// The term that a server has reached by a line.
  func term(of server: ServerID, at line: SourcePosition) -> Term? {
    histories(of: server).lazy.compactMap { history in
      histories[history].states.last { $0.position.file == line.file && $0.position <= line }?.term
    }.last
  }

  /// The last state of a history before it first enters a term or a later one.
  func lastPlace(inHistory history: Int, before term: Term) -> Place? {
    let first =
      highestTerms[history]?.partitioningIndex { $0 >= term }
      ?? histories[history].states.partitioningIndex { $0.term >= term }
    return Place(history: history, index: first).previous
  }

  func offices(in terms: ClosedRange<Term>) -> ArraySlice<Office> {
    let first = offices.partitioningIndex { $0.term >= terms.lowerBound }
    return offices[first..<offices.partitioningIndex { $0.term > terms.upperBound }]
  }

  func office(of server: ServerID, in term: Term) -> Office? {
    offices(in: term...term).first { $0.server == server }
  }

  /// The first state that shows a server's vote for a candidate.
  func vote(of voter: ServerID, for candidate: ServerID, in term: Term) -> Place? {
    places(of: voter, in: term).first { self[$0].votedFor == candidate }
  }

  /// The first state that shows a server to have an entry, if it may have stored it in the entry's term.
  func copy(of entry: LogPosition, at server: ServerID) -> Place? {
    for history in histories(of: server) {
      let last = lastPlace(inHistory: history, before: entry.term) ?? Place(history: history, index: 0)
      if let place = copy(of: entry, from: last) { return place }
    }
    // A server that has lost its term may be in it more than once.
    guard !coverage.historiesWithFalls.isEmpty else { return nil }
    return stays(of: server, in: entry.term).compactMap {
      $0.places.first.flatMap { copy(of: entry, from: $0) }
    }.first
  }

  private func copy(of entry: LogPosition, from first: Place) -> Place? {
    firstPlace(
      from: first, through: entry.term, peaking: { $0.stored >= entry.index },
      where: { $0.mayHaveStored(entry) })
  }

  /// Whether a message shows a server's vote, or its acknowledgement of an index.
  func hasReply(of supporter: ServerID, to receiver: ServerID, in term: Term, reaching index: LogIndex? = nil)
    -> Bool
  {
    (histories(of: receiver) + histories(of: supporter)).contains { history in
      let all = histories[history].replies
      return all[all.partitioningIndex { $0.term >= term }...].prefix { $0.term == term }.contains { reply in
        let isEnough = index.map { reply.index ?? .zero >= $0 } ?? (reply.index == nil)
        return reply.supporter == supporter && reply.receiver == receiver && isEnough
      }
    }
  }

  private func office(in stay: Stay) -> Office? {
    guard stay.term > .zero, let election = stay.places.first(where: { self[$0].leads }) else { return nil }
    var office = Office(stay: stay, election: election, longestLog: election)
    for place in stay.places {
      let state = self[place]
      office.commitIndex = max(office.commitIndex, state.commitIndex)
      guard state.seeksOffice else { continue }
      if office.firstOwnIndex == nil, state.leads, state.statesLog, state.log.last?.term == stay.term {
        office.firstOwnIndex = state.log.end
      }
      let showsLog = state.logBasis != .inferred
      if showsLog, office.firstLog == nil || place == election { office.firstLog = place }
      if state.leads, state.log.end ?? LogIndex(.max) < self[office.longestLog].log.reach,
        state.isTermExact || state.deed == .truncates
      {
        office.removesEntries = true
      }
      let longest = self[office.longestLog]
      let isClearer = state.log.reach == longest.log.reach && showsLog && longest.logBasis == .inferred
      if state.leads, isClearer || state.log.reach > longest.log.reach { office.longestLog = place }
    }
    return office
  }
}

extension RecordedHistory {
  fileprivate var highestTerms: [Term] {
    var highest = Term.zero
    return states.map { state in
      highest = max(highest, state.term)
      return highest
    }
  }
}

extension RecordedState {
  /// Whether the state shows an entry, a snapshot that covers it, or a log that is long enough and may have it.
  func mayHaveStored(_ entry: LogPosition) -> Bool {
    if deed == .sendsAcknowledgement, quoted?.term == entry.term, quoted?.index ?? .zero >= entry.index {
      return true
    }
    guard max(log.reach, commitIndex) >= entry.index else { return false }
    return log.holds(entry) ?? (term >= entry.term || !isTermExact || log.lastKnown.term >= entry.term)
  }
}
