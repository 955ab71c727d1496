import TraceEvents

/// Finds out where a specification keeps its configurations, and notices the values that could be one but are not understood.
struct SpecMembership {
  enum Source: Equatable {
    /// Nothing in the states suggests other voters than all servers.
    case allServers
    case variable
    /// One variable for all servers.
    case shared(SpecPlace)
    /// Each server uses the latest configuration in its log.
    case entries
  }

  private(set) var source = Source.allServers
  /// The second variable of a joint configuration.
  private(set) var joint: JointVariable?
  private var flags = MemberFlags()
  /// The first value that could be a configuration, and whether it also leaves the earlier voters open.
  private var unreadValue: (variable: String, coversPast: Bool)?
  /// The count of changes that rose before that.
  private var risenCounter: SpecPlace?
  /// The variables that are harmless as long as they keep their initial values.
  private var constants: [(place: SpecPlace, values: [SpecValue])] = []
  /// The shared sets that begin empty, and may gain the servers that join or leave.
  private var emptySets: [SpecPlace] = []
  /// The further variables of membership, which matter once they list servers that no entry explains.
  private var pending: [SpecPlace] = []
  /// The counts of membership changes, which matter once they rise although no configuration is shown.
  private var counters: [(place: SpecPlace, values: [SpecValue])] = []

  private static let names = [
    "configuration", "config", "membership", "members", "voters", "cluster", "currentConfig", "configs",
    "conf",
    "clusterConfig", "activeConfig", "clusterMembers",
  ].map { SpecWord($0) }

  init() {}

  /// What may hide a change of membership; a count no longer does once entries show the configurations.
  var unread: (variable: String, coversPast: Bool)? {
    if let flag = flags.first { return (flag.name, true) }
    guard let risenCounter, source == .allServers else { return unreadValue }
    return (risenCounter.name, false)
  }

  /// Chooses the source by the first state, and adds it to the layout.
  init(first state: SpecState, _ reading: inout SpecReading) {
    let values = SpecConfiguration(reading: reading)
    let layout = reading.layout
    let taken = layout.columns + layout.places.values + [layout.messages].compactMap(\.self)
    let shared = state.variables.keys.sorted().map { SpecPlace(path: [$0]) }.filter { place in
      !taken.contains { place.contains($0) }
    }
    let own = layout.unusedColumns.first(called: Self.names) {
      $0.values(in: state).contains(where: values.listsServers)
    }
    let halfOfPair = JointVariable.firstOfPair(among: layout.unusedColumns, in: state, reading)
    if let place = layout.places[.configuration] ?? own ?? halfOfPair {
      reading.layout.places[.configuration] = place
      source = .variable
      joint = JointVariable(beside: place, among: reading.layout.unusedColumns, in: state, reading)
    } else if let place = shared.first(
      called: Self.names, where: { $0.value(in: state).flatMap(values.configuration(in:)) != nil })
    {
      source = .shared(place)
      joint = JointVariable(beside: place, among: shared, in: state, reading)
    }
    let fields = shared.flatMap { place in
      (place.value(in: state)?.pairs ?? []).compactMap(\.key.name).map { SpecPlace(path: place.path + [$0]) }
    }
    for place in reading.layout.unusedColumns + shared + fields where place.mentions(["config", "member"]) {
      let initial = Self.values(at: place, state)
      if initial.allSatisfy(Self.isNumeric) { counters.append((place, initial)) }
    }
    for place in reading.layout.unusedColumns + shared where source != .shared(place) && place != joint?.place
    {
      let initial = Self.values(at: place, state)
      if place.mentions(["crash", "alive", "down", "partition", "fail", "isolat", "connect", "online"]) {
        continue
      }
      let isFlag = place.mentions(["quorum"]) && !initial.contains(where: Self.hasSet)
      let hasName = place.mentions(SpecConfiguration.words) && !initial.allSatisfy(Self.isNumeric) && !isFlag
      if place.mentions(["clustersize", "quorumsize", "configsize"]) {
        unreadValue = unreadValue ?? (place.name, true)
      }
      if source != .allServers, place.mentions(["durable", "persist", "snapshot", "history"]) { continue }
      let mayBePending = source != .allServers && !place.mentions(["learner", "witness", "observer"])
      if hasName, mayBePending, !initial.contains(where: values.listsServers) {
        pending.append(place)
      } else if hasName || initial.contains(where: values.listsServers) {
        constants.append((place, initial))
        let isUniform = Set(initial).count == 1 && Self.treatsAllAlike(initial[0], reading)
        if !isUniform { unreadValue = unreadValue ?? (place.name, true) }
      } else if shared.contains(place), initial.first?.elements == [] {
        emptySets.append(place)
      } else if source == .allServers {
        flags.consider(place, in: state, reading)
      }
    }
  }

  /// Takes in a state before its servers are read.
  mutating func note(_ state: SpecState, after previous: SpecState?, _ reading: SpecReading) {
    if let previous { flags.dismissTimers(from: previous, to: state, reading) }
    let values = SpecConfiguration(reading: reading)
    let log = reading.layout.places[.log] ?? reading.layout.unread[.log]
    let entries = (log?.values(in: state) ?? []).flatMap {
      reading.entries(of: $0)?.pairs?.map(\.value) ?? $0.elements ?? [$0]
    }
    for entry in Set(entries) where values.mayChangeMembers(entry) {
      let isRead = reading.layout.places[.log] != nil && values.configuration(inEntry: entry) != nil
      if source == .allServers { source = .entries }
      if isRead { pending = [] }
      if !isRead, source == .entries { unreadValue = unreadValue ?? (log?.name ?? "", true) }
    }
    guard unreadValue == nil else { return }
    func hasChanged(_ initial: (place: SpecPlace, values: [SpecValue])) -> Bool {
      !Self.values(at: initial.place, state).elementsEqual(initial.values) { $0.isEquivalent(to: $1) }
    }
    let changed = constants.first(where: hasChanged)
    if changed == nil { risenCounter = risenCounter ?? counters.first(where: hasChanged)?.place }
    let grown = emptySets.first { place in
      guard let value = place.value(in: state) else { return false }
      return reading.servers(value) != nil && values.listsServers(value)
    }
    let begun = pending.first { Self.values(at: $0, state).contains(where: values.listsServers) }
    unreadValue = (changed?.place ?? grown ?? begun ?? unreadableVariable(in: state, values)).map {
      ($0.name, false)
    }
  }

  func configuration(of name: String, log: SpecLog?, in state: SpecState, _ reading: SpecReading) -> Observed<
    ConfigurationID
  > {
    let value: SpecValue?
    switch source {
    case .allServers:
      let all = Configuration(voters: reading.layout.servers.map { reading.symbols.server($0) })
      return unread == nil ? .known(reading.symbols.configuration(all)) : .unknown
    case .entries: return Observed(log?.configurations.max { $0.key < $1.key }?.value)
    case .variable: value = reading.layout.value(.configuration, of: name, in: state)
    case .shared(let place): value = place.value(in: state)
    }
    var found = value.flatMap { Self.configuration(in: $0, reading) }
    if let joint { found = joint.joined(with: found, of: name, in: state, reading) }
    return Observed(found.map { reading.symbols.configuration($0) })
  }

  /// In a configuration's own variable, even a sequence of numbers lists servers.
  private static func configuration(in value: SpecValue, _ reading: SpecReading) -> Configuration? {
    guard let voters = reading.servers(value) else {
      return SpecConfiguration(reading: reading).configuration(in: value)
    }
    return voters.isEmpty ? nil : Configuration(voters: voters)
  }

  /// A server that has not joined may have no configuration, but some server has one.
  private func unreadableVariable(in state: SpecState, _ values: SpecConfiguration) -> SpecPlace? {
    var place = values.reading.layout.places[.configuration]
    var all = place?.values(in: state) ?? []
    if case .shared(let common) = source {
      place = common
      all = Self.values(at: common, state)
    }
    if let joint, !joint.isUnderstood(in: state, values.reading) { return joint.place }
    let others = all.filter { Self.configuration(in: $0, values.reading) == nil }
    return others.count == all.count || others.contains(where: values.listsServers) ? place : nil
  }

  private static func values(at place: SpecPlace, _ state: SpecState) -> [SpecValue] {
    place.fields.isEmpty ? [place.value(in: state)].compactMap(\.self) : place.values(in: state)
  }

  /// Whether a value has only numbers, as a counter or a version has.
  private static func isNumeric(_ value: SpecValue) -> Bool {
    value.isNumber || value.pairs.map { !$0.isEmpty && $0.allSatisfy { isNumeric($0.value) } } == true
  }

  private static func hasSet(_ value: SpecValue) -> Bool {
    value.elements != nil || value.pairs?.contains { hasSet($0.value) } == true
  }

  /// Whether each set in a value has all servers or none, and each status or flag is the same for all.
  private static func treatsAllAlike(_ value: SpecValue, _ reading: SpecReading) -> Bool {
    let servers = reading.layout.servers
    if let members = reading.servers(value) { return members.isEmpty || members.count == servers.count }
    let parts = value.elements ?? value.pairs?.map(\.value) ?? []
    let isByServer = Set(value.pairs?.compactMap(\.key.serverName) ?? []) == Set(servers)
    return parts.allSatisfy { treatsAllAlike($0, reading) } && (!isByServer || Set(parts).count == 1)
  }
}
