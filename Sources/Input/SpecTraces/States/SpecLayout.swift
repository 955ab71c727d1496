import TraceEvents
import TraceIO

/// The variables in which a specification keeps each concept, as determined from the first state of a behavior.
///
/// There is either one function from servers per concept, or there are variables that hold a record per server.
struct SpecLayout {
  /// The concepts that have a value for each server.
  var places: [SpecConcept: SpecPlace] = [:]
  /// The variables that have a concept's name, but values that are not understood.
  private(set) var unread: [SpecConcept: SpecPlace] = [:]
  /// Every variable or field that has a value for each server.
  private(set) var columns: [SpecPlace] = []
  /// Names of the servers, in the order of the state.
  let servers: [String]
  /// The messages in flight.
  var messages: SpecPlace?
  /// The term, if there is one for all servers.
  private(set) var globalTerm: SpecPlace?
  /// The number of entries, if a log is a record that states it.
  private(set) var logLength: SpecPlace?
  /// Whether variables that are not interpreted determine which entries are on disk.
  private(set) var modelsDisk = false
  /// The further variables with a record for each server, whose fields may hold what the columns lack.
  private var records: [SpecPlace] = []
  /// The place whose keys are the servers.
  private let anchor: SpecPlace

  /// Locates the concepts in a state; throws if no variable looks like the servers' terms or roles.
  init(_ state: SpecState, _ vocabulary: SpecVocabulary) throws(StateError) {
    let all = SpecPlace.all(in: state)
    let named = Self.namedPlaces(state, vocabulary.mapping)
    let terms = named[.currentTerm] ?? Self.terms(among: all, state, vocabulary)
    guard let anchor = terms ?? named[.role] ?? Self.roles(among: all, state, vocabulary) else {
      throw Self.unrecognized(state, vocabulary.mapping)
    }
    self.anchor = anchor
    servers = anchor.serverNames(in: state)
    places[.currentTerm] = terms
    findColumns(among: all, state)
    if terms == nil { try findGlobalTerm(among: all, state, vocabulary) }
    findByName(state, vocabulary)
    for (concept, place) in named where Set(place.serverNames(in: state)).isSuperset(of: servers) {
      places[concept] = place
      unread[concept] = nil
    }
    findRoles(state, vocabulary)
    findPartsOfLog(state, vocabulary)
    findMessages(among: all, state, vocabulary)
    try checkNames(among: all, state, vocabulary.mapping)
    guard messages != nil || [SpecConcept.role, .votedFor, .log].contains(where: { places[$0] != nil })
    else { throw Self.unrecognized(state, vocabulary.mapping) }
    modelsDisk = unusedColumns.contains { $0.mentions(["durable", "persist", "fsync", "flush", "stable"]) }
  }

  /// The step name that a variable of the state holds; it is looked up in every state, because the first may have none.
  static func action(in state: SpecState, _ vocabulary: SpecVocabulary) -> String? {
    actionVariable(in: state, vocabulary).flatMap { state.variables[$0]?.caseName }
  }

  static func actionVariable(in state: SpecState, _ vocabulary: SpecVocabulary) -> String? {
    state.variables.keys.filter { vocabulary.variables[.action]?.contains(SpecWord($0)) == true }.min()
  }

  /// The value of a concept for a server.
  func value(_ concept: SpecConcept, of server: String, in state: SpecState) -> SpecValue? {
    places[concept]?.value(of: server, in: state)
  }

  /// The names of the servers in a state, which may gain or lose some.
  func serverNames(in state: SpecState) -> [String] { anchor.serverNames(in: state) }

  var unusedColumns: [SpecPlace] {
    columns.filter { column in column != messages && !places.values.contains { column.contains($0) } }
  }

  /// Stops reading a concept whose values are not understood.
  mutating func abandon(_ concept: SpecConcept) { unread[concept] = places.removeValue(forKey: concept) }

  /// The places with a value for each server that a mapping names.
  private static func namedPlaces(_ state: SpecState, _ mapping: SpecMapping) -> [SpecConcept: SpecPlace] {
    var places: [SpecConcept: SpecPlace] = [:]
    for (concept, name) in mapping.named where concept != .messages && concept != .action {
      places[concept] = SpecPlace.named(name, in: state).first { $0.holds(in: state) { concept.mayHold($0) } }
    }
    return places
  }

  /// Locates the terms: first as a top-level function, then in per-server records, then as a nested function.
  private static func terms(among all: [SpecPlace], _ state: SpecState, _ vocabulary: SpecVocabulary)
    -> SpecPlace?
  {
    func find(_ places: [SpecPlace]) -> SpecPlace? {
      places.first(called: vocabulary.variables[.currentTerm]) { $0.holds(in: state, \.isNumber) }
    }
    if let found = find(all.filter { $0.path.count == 1 }) { return found }
    // Entries and commit points have a term too, but neither a role nor a vote nor a log.
    let others = [SpecConcept.role, .votedFor, .log].flatMap { vocabulary.variables[$0] ?? [] }
    for parts in all.map({ $0.parts(in: state) }) {
      guard let found = find(parts) else { continue }
      if parts.first(called: others) != nil || parts.contains(where: { holdsRoles($0, state, vocabulary) }) {
        return found
      }
    }
    return find(all)
  }

  private static func roles(among all: [SpecPlace], _ state: SpecState, _ vocabulary: SpecVocabulary)
    -> SpecPlace?
  {
    let fitting = (all + all.flatMap { $0.parts(in: state) }).filter { place in
      place.holds(in: state) { vocabulary.role(of: $0) != nil } && !holdsLabels(place, state, vocabulary)
    }
    return fitting.first(called: vocabulary.variables[.role]) ?? fitting.sole
  }

  /// Whether a place shows roles; one that only tells voters from learners does not.
  private static func holdsRoles(_ place: SpecPlace, _ state: SpecState, _ vocabulary: SpecVocabulary) -> Bool
  {
    place.values(in: state).contains { (vocabulary.role(of: $0) ?? .learner) != .learner }
      && !holdsLabels(place, state, vocabulary)
  }

  /// Whether a place has PlusCal's labels, or letters such as `L` that only a role's variable would make a role.
  private static func holdsLabels(_ place: SpecPlace, _ state: SpecState, _ vocabulary: SpecVocabulary)
    -> Bool
  {
    place.path == ["pc"]
      || [place].first(called: vocabulary.variables[.role]) == nil
        && place.holds(in: state) { $0.caseName?.count == 1 && vocabulary.role(of: $0) != .follower }
  }

  private mutating func findColumns(among all: [SpecPlace], _ state: SpecState) {
    let siblings = all.filter {
      $0.path.dropLast() == anchor.path.dropLast() && Set($0.serverNames(in: state)).isSuperset(of: servers)
    }
    let container = SpecPlace(path: anchor.path)
    columns =
      anchor.fields.isEmpty ? siblings : container.parts(in: state) + siblings.filter { $0 != container }
    // A copy on disk or a received message has fields with the same names as the server's own.
    let copies = ["durable", "persist", "disk", "stable", "saved", "history", "aux", "msg", "message", "req"]
    records = columns.filter { $0.fields.isEmpty && !$0.mentions(copies) }.filter { record in
      let fields = record.parts(in: state)
      return !fields.isEmpty && !fields.contains { servers.contains($0.fields[0]) || $0.mentions(["type"]) }
    }
  }

  /// Prefers a variable that begins empty, because `msg` may be the message that a client is about to send.
  private mutating func findMessages(among all: [SpecPlace], _ state: SpecState, _ vocabulary: SpecVocabulary)
  {
    func isEmpty(_ value: SpecValue?) -> Bool {
      (value?.elements ?? value?.pairs?.map(\.value))?.allSatisfy(isEmpty) ?? false
    }
    let words = vocabulary.variables[.messages]
    messages =
      all.first(called: words) { isEmpty($0.value(in: state)) } ?? all.first(called: words)
      ?? vocabulary.mapping.named[.messages].flatMap { name in
        SpecPlace.named(name, in: state).first { $0.fields.isEmpty && $0.value(in: state) != nil }
      }
  }

  private mutating func findGlobalTerm(
    among all: [SpecPlace], _ state: SpecState, _ vocabulary: SpecVocabulary
  ) throws(StateError) {
    let words = vocabulary.variables[.currentTerm] ?? []
    let named = vocabulary.mapping.named[.currentTerm].flatMap { name in
      SpecPlace.named(name, in: state).first { $0.fields.isEmpty && $0.value(in: state)?.isNumber == true }
    }
    guard let place = named ?? all.first(called: words, where: { $0.path.count == 1 }),
      let value = place.value(in: state)
    else { return }
    if value.naturalNumber != nil {
      globalTerm = place
    } else if place.word == words.first {
      throw StateError(
        found: "the variable \(ReadingError.quote(place.name)) holding \(value.kindName)",
        expected: "a term for each server, or one for all")
    }
  }

  private mutating func findByName(_ state: SpecState, _ vocabulary: SpecVocabulary) {
    find(among: columns, state, vocabulary)
    let lacksRoles = !columns.contains { Self.holdsRoles($0, state, vocabulary) }
    // A record is the server's own state if it has the missing role or vote; a snapshot, say, has an index and entries too.
    let own = records.filter { record in
      let fields = record.parts(in: state)
      guard !places.values.contains(record) else { return false }
      if fields.contains(where: { Self.holdsRoles($0, state, vocabulary) }) { return lacksRoles }
      return places[.votedFor] == nil && fields.first(called: vocabulary.variables[.votedFor]) != nil
    }
    let ownFields = own.flatMap { $0.parts(in: state) }
    columns = columns.filter { !own.contains($0) } + ownFields
    find(among: ownFields, state, vocabulary)
    if places[.currentTerm] == nil, globalTerm == nil {
      places[.currentTerm] = ownFields.first(called: vocabulary.variables[.currentTerm]) {
        $0.holds(in: state, \.isNumber)
      }
    }
    if places[.log] == nil { unread[.log] = columns.first(called: vocabulary.variables[.log]) }
  }

  private mutating func find(among candidates: [SpecPlace], _ state: SpecState, _ vocabulary: SpecVocabulary)
  {
    for concept in SpecConcept.allCases
    where places[concept] == nil && ![.currentTerm, .messages, .action].contains(concept) {
      places[concept] = candidates.first(called: vocabulary.variables[concept]) { place in
        guard let value = place.values(in: state).first, concept.mayHold(value) else { return false }
        // A collection of "votes" is what a candidate has received.
        return concept != .votedFor || vocabulary.mapping.named[concept] != nil
          || value.elements == nil && value.pairs == nil || value.variant != nil || !place.mentions(["votes"])
      }
    }
  }

  /// Prefers a variable whose values are roles to one that only has the name.
  private mutating func findRoles(_ state: SpecState, _ vocabulary: SpecVocabulary) {
    guard vocabulary.mapping.named[.role] == nil else { return }
    let fitting = columns.filter { Self.holdsRoles($0, state, vocabulary) }
    if let found = fitting.first(called: vocabulary.variables[.role]) ?? fitting.sole {
      places[.role] = found
    }
  }

  /// Locates the fields of a record around the entries; any other field may shift them, so the log is then not read.
  private mutating func findPartsOfLog(_ state: SpecState, _ vocabulary: SpecVocabulary) {
    var parts = places[.log]?.parts(in: state) ?? []
    guard !parts.isEmpty else { return }
    guard let entries = parts.first(called: vocabulary.logFields) else { return abandon(.log) }
    parts.removeAll { $0 == entries }
    func take(_ words: [SpecWord]) -> SpecPlace? {
      let found = parts.first(called: words) { $0.holds(in: state, \.isNumber) }
      parts.removeAll { $0 == found }
      return found
    }
    for concept in [SpecConcept.logOffset, .snapshotIndex, .snapshotTerm, .commitIndex, .lastApplied] {
      let words = (vocabulary.variables[concept] ?? []) + (concept == .logOffset ? [SpecWord("offset")] : [])
      if let found = take(words), places[concept] == nil { places[concept] = found }
    }
    logLength = take(["len", "length", "size"].map { SpecWord($0) })
    let isDeclared = vocabulary.mapping.logFields != SpecMapping.standard.logFields
    if !parts.isEmpty, !isDeclared { abandon(.log) }
  }

  /// Throws unless every variable that a mapping names exists and has a suitable type.
  private func checkNames(among all: [SpecPlace], _ state: SpecState, _ mapping: SpecMapping)
    throws(StateError)
  {
    for concept in SpecConcept.allCases {
      guard let name = mapping.named[concept], places[concept] == nil, unread[concept] == nil else {
        continue
      }
      if concept == .messages, messages != nil { continue }
      let value = all.first(called: [SpecWord(name)])?.value(in: state)
      if value != nil, concept == .action { continue }
      if concept == .currentTerm, globalTerm != nil { continue }
      throw StateError(
        found: "\(value?.kindName ?? "nothing") in the variable \(ReadingError.quote(name))",
        expected: "the \(concept.rawValue) of each server, as declared in the mapping")
    }
  }

  /// The error of a state in which no server can be found.
  private static func unrecognized(_ state: SpecState, _ mapping: SpecMapping) -> StateError {
    let names = state.variables.keys.sorted().map { ReadingError.escape($0) }
    var error = StateError(
      found: names.isEmpty ? "no variables" : "the variables \(names.prefix(40).joined(separator: ", "))",
      expected:
        "variables for each server's term and its role, vote or log; name them in a mapping such as `{states: mine, variables: {currentTerm: NAME, role: NAME, votedFor: NAME, log: NAME}}` (see Documentation/Mappings.md, State sequences)"
    )
    // If a mapping names variables, it is the mapping that is wrong.
    error.isAboutWholeState = mapping.named.isEmpty && !names.isEmpty
    return error
  }
}
