/// Which variables of a behavior are read, which are not, and which parts of Raft's state are missing.
struct SpecInventory {
  /// The values of the role variable that mean no known role.
  private var unknownRoles: Set<String> = []
  private var knownRoles: Set<Role> = []
  /// Whether a candidate has taken an unknown role, which may be the leader's.
  private var mayHideLeader = false
  private var described: (places: [SpecConcept: SpecPlace], roles: Set<String>, lacksRoles: Bool)?

  /// The most unknown roles that a draft lists.
  private static let roleMaximum = 12

  private var lacksRoles: Bool { knownRoles.isEmpty || mayHideLeader && !knownRoles.contains(.leader) }

  mutating func noteRoles(
    _ servers: SpecServers, after earlier: SpecServers, _ state: SpecState, _ layout: SpecLayout
  ) {
    for (name, server) in servers {
      if let role = server.role.value {
        knownRoles.insert(role)
      } else if let word = layout.value(.role, of: name, in: state)?.caseName {
        if unknownRoles.count < Self.roleMaximum { unknownRoles.insert(word) }
        let was = earlier[name]
        if was?.role == .known(.candidate) || was.map({ $0.currentTerm != server.currentTerm }) == true {
          mayHideLeader = true
        }
      }
    }
  }

  /// Brings a behavior's lists up to date; `commits` is the history variable that stands in for commit indices.
  mutating func describe(
    _ state: SpecState, _ reading: SpecReading, commits: String?, in behavior: inout CheckedBehavior
  ) {
    let layout = reading.layout
    var used = layout.places
    used[.messages] = layout.messages
    if let described, described == (used, unknownRoles, lacksRoles) { return }
    described = (used, unknownRoles, lacksRoles)
    if !layout.servers.contains(where: { reading.configuration(of: $0, in: state).isKnown }) {
      used[.configuration] = nil
    }
    used[.action] = SpecLayout.actionVariable(in: state, reading.vocabulary).map { SpecPlace(path: [$0]) }
    if let term = layout.globalTerm { used[.currentTerm] = term }
    if let commits, used[.commitIndex] == nil { used[.commitIndex] = SpecPlace(path: [commits]) }
    let unused = Set(state.variables.keys.map { SpecPlace(path: [$0]) } + layout.columns).filter { place in
      !used.values.contains { place.contains($0) }
    }
    let missing = missingParts(layout, state)
    behavior.usedVariables = Dictionary(uniqueKeysWithValues: used.map { ($0.key.rawValue, $0.value.name) })
    behavior.unusedVariables = unused.union(layout.unread.values).map(\.name).sorted()
    behavior.missingParts = missing.map(\.rawValue)
    behavior.mappingDraft = missing.isEmpty ? nil : draft(missing, layout, state)
  }

  /// The parts that the specification seems to have, but that are not read; one that it does not model is not missing.
  private func missingParts(_ layout: SpecLayout, _ state: SpecState) -> [SpecConcept] {
    var missing: [SpecConcept] = []
    if layout.places[.currentTerm] == nil, layout.globalTerm == nil { missing.append(.currentTerm) }
    let mayHaveRoles = layout.unusedColumns.contains { place in
      place.holds(in: state) { $0.caseName != nil && !$0.isNumber }
    }
    if lacksRoles, layout.places[.role] != nil || mayHaveRoles { missing.append(.role) }
    if layout.unread[.log] != nil { missing.append(.log) }
    return missing
  }

  /// A mapping in which the user replaces the words in capitals.
  private func draft(_ missing: [SpecConcept], _ layout: SpecLayout, _ state: SpecState) -> String {
    func choice(_ places: [SpecPlace]) -> String {
      places.isEmpty ? "NAME" : "NAME  # one of \(places.map(\.name).joined(separator: ", "))"
    }
    func choice(for concept: SpecConcept, among places: [SpecPlace]) -> String {
      choice(places.filter { $0.holds(in: state) { concept.mayHold($0) } })
    }
    var lines = ["states: my-specification", "variables:"]
    for concept in missing {
      let name = (layout.places[concept] ?? layout.unread[concept])?.name
      lines.append("  \(concept.rawValue): \(name ?? choice(for: concept, among: layout.unusedColumns))")
    }
    if let log = layout.unread[.log] {
      let parts = log.parts(in: state)
      lines.append("  # The index before the first entry, if logs are compacted:")
      lines.append("  logOffset: \(choice(for: .logOffset, among: parts + layout.unusedColumns))")
      if !parts.isEmpty { lines.append("log: {entries: FIELD}") }
    }
    if missing.contains(.role) {
      lines.append("roles:  # follower, candidate or leader")
      lines += (unknownRoles.isEmpty ? ["WORD"] : unknownRoles.sorted()).map { "  \($0): ROLE" }
    }
    return lines.map { ReadingError.escape($0) }.joined(separator: "\n")
  }
}
