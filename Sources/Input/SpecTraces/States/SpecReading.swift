import TraceEvents
import TraceIO

/// Reads the servers' states according to a `SpecLayout`.
struct SpecReading {
  let vocabulary: SpecVocabulary
  var layout: SpecLayout
  var membership = SpecMembership()
  let symbols: TraceSymbols
  /// What is added to the specification's indexes to count from 1, as Raft does.
  private(set) var indexShift: Int64 = 0
  /// Whether a log omits the entries that its snapshot covers.
  var logsAreTrimmed = true
  /// Whether every log begins with a dummy entry at index 0.
  private var hasSentinel = false
  /// Whether the specification's indices count the dummy entry as 1.
  private var countsSentinel = false
  /// Whether a log's offset is the index of its first entry, rather than the one before.
  private var offsetIsFirstIndex = false
  /// Whether logs have a fixed length, and entries of term 0 in their free places.
  private var isPadded = false
  /// The values that mean "no vote" in the first state.
  private var noVotes: Set<SpecValue> = []
  private let hasSetsAsSequences: Bool

  init(_ state: SpecState, _ vocabulary: SpecVocabulary, _ symbols: TraceSymbols) throws(StateError) {
    self.vocabulary = vocabulary.withAffixes(of: state)
    self.symbols = symbols
    hasSetsAsSequences = state.hasSetsAsSequences
    layout = try SpecLayout(state, self.vocabulary)
    decideBase(state)
    decideShapeOfLogs(state)
    noteInitialVotes(state)
    membership = SpecMembership(first: state, &self)
  }

  /// Begins to read a variable that still has its initial values in `state`.
  mutating func adopt(_ place: SpecPlace, as concept: SpecConcept, initially state: SpecState) {
    layout.places[concept] = place
    if concept == .votedFor { noteInitialVotes(state) }
  }

  /// Learns from the first message that names it whether the dummy entry has index 1; returns whether the numbering changed.
  mutating func renumber(by network: SpecNetwork) -> Bool {
    guard hasSentinel, !countsSentinel else { return false }
    countsSentinel = network.packets.values.contains {
      switch $0.message?.body {
      case .requestVoteRequest(let request)?:
        request.lastLog == .known(LogPosition(term: .zero, index: LogIndex(1)))
      case .appendEntriesRequest(let request)?:
        request.prevLogTerm == .known(.zero) && request.prevLogIndex == .known(LogIndex(1))
      default: false
      }
    }
    return countsSentinel
  }

  private mutating func decideShapeOfLogs(_ state: SpecState) {
    offsetIsFirstIndex = layout.servers.allSatisfy { name in
      let offset = layout.value(.logOffset, of: name, in: state).flatMap { index(in: $0) }
      let snapshot = layout.value(.snapshotIndex, of: name, in: state).flatMap { index(in: $0) }
      return offset != .zero && offset?.previous == (snapshot ?? .zero)
    }
    isPadded = layout.servers.allSatisfy { name in
      let pairs = layout.value(.log, of: name, in: state).flatMap { entries(of: $0) }?.pairs ?? []
      return pairs.count > 1
        && pairs.allSatisfy { $0.value == pairs[0].value && term(ofEntry: $0.value) == .known(.zero) }
    }
  }

  private mutating func noteInitialVotes(_ state: SpecState) {
    for server in layout.servers {
      guard let vote = layout.value(.votedFor, of: server, in: state),
        !([vote] + (vote.elements ?? [])).contains(where: { serverID($0) != nil })
      else { continue }
      noVotes.insert(vote)
    }
  }

  /// Determines the specification's first log index.
  private mutating func decideBase(_ state: SpecState) {
    switch vocabulary.mapping.logBase {
    case .one: return
    case .zero: indexShift = 1
    case .sentinel: hasSentinel = true
    case .automatic:
      let commits = layout.servers.compactMap { layout.value(.commitIndex, of: $0, in: state)?.integer }
      let logs = layout.servers.compactMap { layout.value(.log, of: $0, in: state) }
      guard !commits.isEmpty, commits.count == layout.servers.count else { return }
      if commits.allSatisfy({ $0 == -1 }) {
        indexShift = 1
      } else if commits.allSatisfy({ $0 == 0 }), !logs.isEmpty, logs.allSatisfy({ isSentinel($0) }) {
        hasSentinel = true
      }
    }
  }

  /// Whether a log holds nothing but an entry of term 0, which no election can have made.
  private func isSentinel(_ value: SpecValue) -> Bool {
    guard let pairs = entries(of: value)?.pairs, pairs.count == 1, let entry = pairs.first?.value else {
      return false
    }
    return term(ofEntry: entry) == .known(.zero) && (indexField(of: entry) ?? 0) == 0
  }

  /// The server that a value names, if any.
  func serverID(_ value: SpecValue) -> ServerID? {
    guard let name = value.serverName, layout.servers.contains(name) else { return nil }
    return symbols.server(name)
  }

  /// Reads a server's state; throws if a variable's value does not fit its concept.
  func server(_ name: String, in state: SpecState) throws(StateError) -> SpecServer {
    var server = SpecServer()
    if layout.places[.currentTerm] != nil { server.currentTerm = .known(try term(name, in: state)) }
    server.role = Observed(layout.value(.role, of: name, in: state).flatMap { vocabulary.role(of: $0) })
    server.votedFor = layout.value(.votedFor, of: name, in: state).map { vote($0) } ?? .unknown
    server.leader = layout.value(.leader, of: name, in: state).map { vote($0) } ?? .unknown
    server.commitIndex = try index(.commitIndex, of: name, in: state)
    server.lastApplied = try index(.lastApplied, of: name, in: state)
    server.snapshot = try snapshot(of: name, in: state)
    server.log = try log(of: name, server.snapshot, in: state)
    server.isLogDurable = !layout.modelsDisk
    if let index = server.commitIndex.value, index > .zero,
      let term = layout.value(.commitIndex, of: name, in: state)?["term"]?.naturalNumber
    {
      server.commitPoint = LogPosition(term: Term(term), index: index)
      if server.log?.term(at: index) != .known(Term(term)) { server.commitIndex = .unknown }
    }
    server.configuration = membership.configuration(of: name, log: server.log, in: state, self)
    server.volatile.votesGranted = layout.value(.votesGranted, of: name, in: state)?.asSet(of: layout.servers)
    server.volatile.votesResponded = layout.value(.votesResponded, of: name, in: state)?.asSet(
      of: layout.servers)
    server.volatile.nextIndex = indices(.nextIndex, of: name, in: state)
    server.volatile.matchIndex = indices(.matchIndex, of: name, in: state)
    return server
  }

  /// A leader's index for each follower, also if one record per follower holds both indices, as in etcd.
  private func indices(_ concept: SpecConcept, of name: String, in state: SpecState) -> SpecValue? {
    guard let value = layout.value(concept, of: name, in: state) else { return nil }
    guard let pairs = value.pairs, pairs.contains(where: { $0.value.pairs != nil }) else { return value }
    let fields = vocabulary.variables[concept] ?? []
    return .function(pairs.map { SpecValue.Pair($0.key, $0.value.field(fields) ?? $0.value) })
  }

  private func term(_ name: String, in state: SpecState) throws(StateError) -> Term {
    let value = layout.value(.currentTerm, of: name, in: state)
    guard let term = value?.naturalNumber else {
      throw misfit(.currentTerm, of: name, value, "a term (an integer of at least 0)")
    }
    return Term(term)
  }

  /// A vote for a server, or none; specifications write it as a value, an option, or a set or sequence of at most one element.
  private func vote(_ value: SpecValue) -> Observed<ServerID?> {
    if let server = serverID(value) { return .known(server) }
    if noVotes.contains(value) { return .known(nil) }
    if let variant = value.variant { return variant.tag == "None" ? .known(nil) : vote(variant.value) }
    if let elements = value.elements {
      if elements.isEmpty { return .known(nil) }
      return elements.count == 1 ? vote(elements[0]) : .unknown
    }
    switch value {
    case .null: return .known(nil)
    case .text(let text): return vocabulary.isNone(text) ? .known(nil) : .unknown
    case .integer(let number): return number <= 0 ? .known(nil) : .unknown
    case .boolean, .sequence, .set, .function: return .unknown
    }
  }

  private func index(
    _ concept: SpecConcept, of name: String, in state: SpecState
  ) throws(StateError) -> Observed<LogIndex> {
    guard let value = layout.value(concept, of: name, in: state) else { return .unknown }
    guard let index = index(in: value["index"] ?? value) else {
      throw misfit(concept, of: name, value, "a log index (an integer of at least \(-indexShift))")
    }
    return .known(index)
  }

  /// Converts an index to Raft's numbering; nil if it is out of range.
  func index(_ number: Int64) -> LogIndex? {
    if countsSentinel, number > 0 { return LogIndex(UInt64(number - 1)) }
    let (sum, overflow) = number.addingReportingOverflow(indexShift)
    return overflow ? nil : UInt64(exactly: sum).map { LogIndex($0) }
  }

  /// The index in a value, in Raft's numbering; nil if the value is not an index.
  func index(in value: SpecValue) -> LogIndex? {
    if let number = value.integer { return index(number) }
    return indexShift == 0 ? value.naturalNumber.map { LogIndex($0) } : nil
  }

  private func snapshot(of name: String, in state: SpecState) throws(StateError) -> Observed<LogPosition> {
    guard case .known(let index) = try index(.snapshotIndex, of: name, in: state) else { return .unknown }
    let term = layout.value(.snapshotTerm, of: name, in: state)?.integer.flatMap { UInt64(exactly: $0) }
    guard index > .zero else { return .known(.zero) }
    return Observed(term.map { LogPosition(term: Term($0), index: index) })
  }

  private func log(
    of name: String, _ snapshot: Observed<LogPosition>, in state: SpecState
  ) throws(StateError) -> SpecLog? {
    guard let value = layout.value(.log, of: name, in: state) else { return nil }
    guard let list = entries(of: value), var pairs = list.pairs else {
      throw misfit(.log, of: name, value, "a sequence of entries")
    }
    if list.isFunction { pairs.sort { ($0.key.integer ?? 0) < ($1.key.integer ?? 0) } }
    if let length = layout.logLength?.value(of: name, in: state)?.naturalNumber {
      pairs = Array(pairs.prefix(Int(clamping: length)))
    }
    while let last = pairs.last, isFreePlace(last.value) { pairs.removeLast() }
    var log = SpecLog()
    if let offset = layout.value(.logOffset, of: name, in: state).flatMap({ index(in: $0) }) {
      log.offset = offsetIsFirstIndex && offset > .zero ? offset.previous : offset
    } else if logsAreTrimmed {
      log.offset = try index(.snapshotIndex, of: name, in: state).value ?? .zero
    }
    if log.offset > .zero {
      log.offsetTerm = snapshot.value?.index == log.offset ? snapshot.map { $0.term } : .unknown
    }
    let first = Int64(clamping: log.offset.rawValue) &+ (hasSentinel ? 0 : 1)
    for pair in pairs {
      try append(pair, after: first, isFunction: list.isFunction, to: &log, name)
    }
    return log
  }

  /// Whether a value fills a place of a fixed-length log that has no entry.
  private func isFreePlace(_ value: SpecValue) -> Bool {
    value == .null || value.caseName.map(vocabulary.isNone) == true
      || isPadded && term(ofEntry: value) == .known(.zero)
  }

  /// Adds one entry to a log; `first` is the index of a sequence's first element.
  ///
  /// An entry's own index field takes precedence over its key. A log may begin after a gap, but not have one.
  private func append(
    _ pair: SpecValue.Pair, after first: Int64, isFunction: Bool, to log: inout SpecLog, _ name: String
  ) throws(StateError) {
    guard let position = pair.key.integer else {
      throw misfit(.log, of: name, pair.key, "an index before the entry")
    }
    let stated = indexField(of: pair.value).map { $0 &+ indexShift }
    let counted = isFunction ? position &+ indexShift : first &+ position &- 1
    guard let index = UInt64(exactly: stated ?? counted) else {
      throw misfit(.log, of: name, pair.value, "an entry with a non-negative index")
    }
    if index <= log.offset.rawValue, log.entries.isEmpty {
      if index == log.offset.rawValue { log.offsetTerm = term(ofEntry: pair.value) }
      return
    }
    if LogIndex(index) != log.lastIndex.next {
      guard log.entries.isEmpty else {
        throw misfit(.log, of: name, .integer(Int64(clamping: index)), "entries with consecutive indices")
      }
      log.offset = LogIndex(index - 1)
      log.offsetTerm = .unknown
    }
    log.entries.append(entry(pair.value, at: LogIndex(index)))
    if membership.source != .allServers,
      let members = SpecConfiguration(reading: self).configuration(inEntry: pair.value)
    {
      log.configurations[LogIndex(index)] = symbols.configuration(members)
    }
  }

  /// The entries of a log, which may be wrapped in a record; nil for a set whose elements do not state consecutive indices.
  func entries(of value: SpecValue) -> SpecValue? {
    var list: SpecValue? = value
    if case .function(let pairs) = value, let first = pairs.first, first.key.integer == nil {
      list = value.field(vocabulary.logFields)
    }
    guard let elements = list?.elements else { return list }
    if case .sequence? = list, !hasSetsAsSequences { return list }
    let indexed = elements.compactMap { entry in indexField(of: entry).map { (index: $0, entry: entry) } }
      .sorted { $0.index < $1.index }
    if indexed.count == elements.count,
      zip(indexed, indexed.dropFirst()).allSatisfy({ $0.index &+ 1 == $1.index })
    {
      return .sequence(indexed.map(\.entry))
    }
    guard case .set? = list else { return list }
    return nil
  }

  /// An entry of a log or of a message: a record, a tuple of term and value, or its term alone.
  func entry(_ value: SpecValue, at index: LogIndex) -> LogEntry {
    LogEntry(index: index, term: term(ofEntry: value), payload: payload(ofEntry: value))
  }

  func indexField(of entry: SpecValue) -> Int64? {
    (entry.variant?.value ?? entry).field(vocabulary.entryFields[.index] ?? [])?.integer
  }

  private func term(ofEntry entry: SpecValue) -> Observed<Term> {
    let number: UInt64? =
      switch entry {
      case .integer: entry.naturalNumber
      case .sequence(let parts): parts.count == 2 ? parts[parts[0].isNumber ? 0 : 1].naturalNumber : nil
      case .function:
        (entry.variant?.value ?? entry).field(vocabulary.entryFields[.term] ?? [])?.naturalNumber
      case .null, .boolean, .text, .set: nil
      }
    return Observed(number.map { Term($0) })
  }

  /// A digest of what is left of an entry without its term and index; unknown for an entry that is its term alone.
  private func payload(ofEntry entry: SpecValue) -> Observed<PayloadHash> {
    switch entry {
    case .null, .boolean, .integer, .text, .set: return .unknown
    case .sequence(let parts):
      guard parts.count == 2 else { return .unknown }
      return .known(digest(parts[parts[0].isNumber ? 1 : 0]))
    case .function(let pairs):
      let position = (vocabulary.entryFields[.term] ?? []) + (vocabulary.entryFields[.index] ?? [])
      let rest = pairs.filter { pair in
        guard let word = pair.key.name.map({ SpecWord($0) }) else { return true }
        return !position.contains(word) && !SpecVocabulary.recordsProgress(word)
      }
      guard !rest.isEmpty else { return .unknown }
      return .known(digest(.function(rest), shownAs: rest.count == 1 ? rest[0].value : nil))
    }
  }

  /// Digests a command and remembers its text for reports.
  private func digest(_ command: SpecValue, shownAs shown: SpecValue? = nil) -> PayloadHash {
    let bytes = command.comparable.canonical
    let digest = PayloadHash(of: bytes.span)
    if !symbols.payloadTexts.contains(digest) {
      let text = Array((shown ?? command).textTLA.utf8)
      symbols.payloadTexts.describe(digest, as: text.span)
    }
    return digest
  }

  /// The servers of a set; nil if it has other elements.
  func servers(_ value: SpecValue) -> [ServerID]? {
    guard let elements = value.elements else { return nil }
    let servers = elements.compactMap { serverID($0) }
    return servers.count == elements.count ? servers : nil
  }

  private func misfit(
    _ concept: SpecConcept, of server: String, _ value: SpecValue?, _ expected: String
  ) -> StateError {
    StateError(
      found:
        "\(value?.kindName ?? "nothing") for \(ReadingError.escape(server)) in \(ReadingError.escape(layout.places[concept]?.name ?? concept.rawValue))",
      expected: expected)
  }
}

extension SpecValue {
  fileprivate var isFunction: Bool {
    if case .function = self { true } else { false }
  }
}
