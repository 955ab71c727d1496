import TraceEvents
import TraceIO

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
    if reading.membership.unread?.variable == used[.configuration]?.name { used[.configuration] = nil }
    if case .shared(let place) = reading.membership.source { used[.configuration] = place }
    used[.action] = SpecLayout.actionVariable(in: state, reading.vocabulary).map { SpecPlace(path: [$0]) }
    if let term = layout.globalTerm { used[.currentTerm] = term }
    if let commits, used[.commitIndex] == nil { used[.commitIndex] = SpecPlace(path: [commits]) }
    let unused = Set(state.variables.keys.map { SpecPlace(path: [$0]) } + layout.columns).filter { place in
      !(used.values + (reading.membership.joint?.place).asList).contains { place.contains($0) }
    }
    let missing = missingParts(layout, state)
    behavior.usedVariables = Dictionary(uniqueKeysWithValues: used.map { ($0.key.rawValue, $0.value.name) })
    behavior.unusedVariables = unused.union(layout.unread.values).map(\.name).sorted()
    behavior.missingParts = missing.map(\.rawValue)
    behavior.mappingDraft = missing.isEmpty ? nil : draft(missing, layout, state)
  }

  /// Describes a behavior in which no server was found, with a mapping in case it is about Raft after all.
  static func describe(foreign state: SpecState, in behavior: inout CheckedBehavior) {
    let columns = leaves(of: state.variables.keys.sorted().map { SpecPlace(path: [$0]) }, state)
    let missing = [SpecConcept.currentTerm, .role]
    behavior.unusedVariables = state.variables.keys.sorted()
    behavior.missingParts = missing.map(\.rawValue)
    behavior.mappingDraft = text(
      missing.map { choice(for: $0, among: columns, state) } + ["  # votedFor: NAME", "  # log: NAME"]
        + roleLines([]))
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

  /// A mapping in which the user replaces the words in capitals; what may not apply is a comment.
  private func draft(_ missing: [SpecConcept], _ layout: SpecLayout, _ state: SpecState) -> String {
    let unused = Self.leaves(of: layout.unusedColumns, state)
    var lines = missing.map { concept in
      (layout.places[concept] ?? layout.unread[concept]).map { "  \(concept.rawValue): \($0.name)" }
        ?? Self.choice(for: concept, among: unused, state)
    }
    if let log = layout.unread[.log] {
      let parts = log.parts(in: state)
      let offset = Self.choice(for: .logOffset, among: parts + unused, state)
      let hasNumber = parts.contains { $0.holds(in: state, \.isNumber) }
      lines.append("  # The index before the first entry, only if logs are compacted:")
      lines.append(hasNumber ? offset : "  #" + offset.dropFirst())
      let fields = parts.filter { $0.holds(in: state) { SpecConcept.log.mayHold($0) } }.compactMap(
        \.fields.last)
      if !parts.isEmpty { lines.append("log: {entries: FIELD}" + Self.comment(fields)) }
      for case .set(let entries) in log.values(in: state).filter({ $0.elements?.isEmpty == false }).prefix(1)
      {
        lines.append("log: {index: FIELD}" + Self.comment(entries[0].fieldNames))
      }
    }
    return Self.text(lines + (missing.contains(.role) ? Self.roleLines(unknownRoles.sorted()) : []))
  }

  /// These places, and the fields within their records at any depth.
  private static func leaves(of places: [SpecPlace], _ state: SpecState) -> [SpecPlace] {
    places.flatMap { [$0] + leaves(of: $0.parts(in: state), state) }
  }

  private static func choice(for concept: SpecConcept, among places: [SpecPlace], _ state: SpecState)
    -> String
  {
    let fitting = places.filter { $0.holds(in: state) { concept.mayHold($0) } }
    return "  \(concept.rawValue): NAME" + comment(fitting.map(\.name))
  }

  private static func comment(_ names: [String]) -> String {
    guard !names.isEmpty else { return "" }
    return "  # one of \(names.prefix(6).joined(separator: ", "))\(names.count > 6 ? ", …" : "")"
  }

  private static func roleLines(_ words: [String]) -> [String] {
    guard !words.isEmpty else { return ["roles: {WORD1: follower, WORD2: candidate, WORD3: leader}"] }
    let pairs = words.map { "\(SpecValue.text($0).yamlKey): ROLE" }
    if pairs.count > 4 {
      return ["# Each ROLE is follower, candidate or leader.", "roles: {\(pairs.joined(separator: ", "))}"]
    }
    return ["roles:  # follower, candidate or leader"] + pairs.map { "  " + $0 }
  }

  private static func text(_ lines: [String]) -> String {
    (["states: my-specification", "variables:"] + lines).map { ReadingError.escape($0) }.joined(
      separator: "\n")
  }
}

extension SpecValue {
  fileprivate var yamlKey: String {
    shownText.hasPrefix("#") || shownText.hasPrefix("-") ? textTLA : shownText
  }
}
