import TraceEvents
import TraceIO
import TraceReading

/// Turns the values of a matched line into events, once the owner stage has found its server.
///
/// It keeps what one line of a server passes on to the next: variables, a membership in several lines, and the order.
struct EventBuilder {
  let mapping: LogMapping
  let symbols: TraceSymbols
  /// The values captured from the latest line.
  var facts = LineFacts()
  var owners: LineOwnership
  var order: OrderWatch
  var carried: CarriedValues
  /// The variables that the latest line must not take from other lines, because one with the same timestamp sets them.
  var unsettledVariables: [Int] = []
  /// The part of the file that the latest line belongs to.
  private(set) var file: FileID
  /// The time of the latest line that became events, until the error log has taken it.
  var latestTime: Int64?
  /// The events of the latest line with their fields; recorded only if this is not nil.
  var filledEvents: [FilledEvent]?
  private var held = HeldEvents()
  private var blocks = MembershipBlocks()
  /// The servers that were given the membership which the mapping declares.
  private var withMembers: Set<LineOwner> = []

  init(ofFile name: String, _ mapping: LogMapping, _ symbols: TraceSymbols, _ names: ServerAliases) {
    self.mapping = mapping
    self.symbols = symbols
    file = symbols.file(name)
    order = OrderWatch(of: file, isFromKnownSystem: mapping.isFromKnownSystem)
    owners = LineOwnership(ofFile: name, mapping: mapping, names: names)
    carried = CarriedValues(variableCount: mapping.variables.count)
  }

  /// Creates the events of a rule from `facts`, now or when the line's owner becomes known.
  mutating func addEvents(
    ofRule number: Int, _ line: Int, to events: inout [TraceEvent], _ count: inout LineCount
  ) -> LineReading {
    let reading = LineReading.rule(line: mapping.rules[number].line)
    if mapping.rules[number].beginsCluster {
      count.tally.tests.currentGroup = owners.beginCluster(facts)
      return reading
    }
    let answer = owners.assign(facts, rule: number, line: line)
    takeReleases(into: &events, &count)
    switch answer {
    case .server(let server):
      addEvents(ofRule: number, of: server, line, to: &events, &count)
      return reading
    case .waiting: return .waiting
    case .nobody:
      if mapping.rules[number].events.isEmpty { return reading }
      count.drop(line, of: mapping.rules[number])
      return .noServer
    }
  }

  /// Creates the events of all lines that still wait.
  mutating func finish(into events: inout [TraceEvent], _ count: inout LineCount) {
    owners.finish()
    takeReleases(into: &events, &count)
    held.releaseAll(to: &events)
  }

  /// Creates the events of the lines whose owner has become known.
  @inline(__always)
  mutating func takeReleases(into events: inout [TraceEvent], _ count: inout LineCount) {
    if !owners.releases.isEmpty { act(on: owners.releases, into: &events, &count) }
  }

  private mutating func act(
    on releases: [LineOwnership.Release], into events: inout [TraceEvent], _ count: inout LineCount
  ) {
    let latest = facts
    defer { facts = latest }
    owners.releases = []
    for release in releases {
      switch release {
      case .line(let line, let server):
        facts = line.facts
        addEvents(ofRule: line.rule, of: server, line.number, to: &events, &count)
      case .start(let line, let server):
        facts = line.facts
        addStart(of: owners.owner(server, facts, rule: line.rule), line.number, to: &events, &count)
      case .dropped(let line): count.drop(line.number, of: mapping.rules[line.rule])
      case .unknownStart: owners.processes.incarnations.noteUnknownStart()
      case .newProcess(let server): held.release(of: server, to: &events)
      case .identified(let server, let name): held.rename(server, to: name)
      }
    }
  }

  private mutating func addEvents(
    ofRule number: Int, of server: ServerID, _ line: Int, to events: inout [TraceEvent],
    _ count: inout LineCount
  ) {
    if let cluster = facts.cluster { owners.names.put(server, into: cluster) }
    let owner = owners.owner(server, facts, rule: number)
    takeOver(as: owner)
    if owners.processes.incarnations.isFromEarlierProcess(facts.ownerProcessID, of: owner.server) { return }
    if mapping.rules[number].beginsProcess { held.release(of: owner.server, to: &events) }
    for variable in unsettledVariables { carried.set(variable, to: nil, of: owner, at: line) }
    carryCaptures(of: owner, line)
    let progress = progress(of: owner, number)
    let time = facts.value(of: .time).map { Int64(bitPattern: $0) }
    if time != nil { latestTime = time }
    let place = order.place(UInt32(clamping: line), of: owner, at: time, progress, symbols)
    file = place.file
    if place.isBreak { carried.removeAll(of: owner) }
    if owners.processes.incarnations.isFirst(facts.ownerProcessID, of: owner),
      !mapping.rules[number].isStart
    {
      addStart(of: owner, line, to: &events, &count)
    }
    if !mapping.rules[number].mayPrecedeStart, owners.processes.impliesRestart(progress, of: owner) {
      count.noteAssumedStart(at: line)
      addStart(of: owner, line, to: &events, &count)
    }
    if mapping.rules[number].isStart { carried.removeAll(of: owner) }
    owners.declareAliases(facts, of: owner.server, rule: number)
    if let part = mapping.rules[number].membership { blocks.add(part, facts.members, of: owner) }
    // Store the captures again, because a restart or a break in the order may have cleared them.
    carryCaptures(of: owner, line)
    for event in mapping.rules[number].events.indices {
      if facts.members.peers.isEmpty || mapping.rules[number].events[event].name != .troubleReported {
        add(event, ofRule: number, owner, line, to: &events, &count)
        continue
      }
      for peer in facts.members.peers {
        facts.setPeer(peer)
        add(event, ofRule: number, owner, line, to: &events, &count)
      }
    }
    addMembers(of: owner, line, isStart: mapping.rules[number].isStart, to: &events, &count)
    keepAndForget(by: number, of: owner, line)
  }

  /// Adds a start event for a restart that was inferred.
  private mutating func addStart(
    of owner: LineOwner, _ line: Int, to events: inout [TraceEvent], _ count: inout LineCount
  ) {
    carried.removeAll(of: owner)
    var start = event(.start, of: owner, line)
    start.time = Observed(facts.value(of: .time).map { WallTime(nanoseconds: Int64(bitPattern: $0)) })
    count.tally.events += 1
    filledEvents?.append(FilledEvent(name: .start, server: owner.server, assignments: [], configuration: nil))
    held.addAfterAll(start, to: &events)
  }

  /// Adds the membership that the mapping declares for all servers, once for each process.
  private mutating func addMembers(
    of owner: LineOwner, _ line: Int, isStart: Bool, to events: inout [TraceEvent], _ count: inout LineCount
  ) {
    let voters = mapping.voters
    guard !voters.isEmpty, withMembers.insert(owner).inserted || isStart else { return }
    let members = Configuration(voters: voters.map { symbols.canonical(owners.names.server($0)) })
    let change = ConfigurationChange(configuration: symbols.configuration(members), index: .unknown)
    count.tally.events += 1
    let made = event(.configurationInUse(change), of: owner, line)
    held.add(made, rule: -1, mayPrecedeStart: false, to: &events)
  }

  /// An event that no rule describes.
  private func event(_ kind: EventKind, of owner: LineOwner, _ line: Int) -> TraceEvent {
    let position = SourcePosition(file: file, line: UInt32(clamping: line))
    return TraceEvent(group: owner.group, server: owner.server, position: position, kind: kind)
  }

  /// Adds one event of a rule, unless a required value is missing.
  private mutating func add(
    _ event: Int, ofRule number: Int, _ owner: LineOwner, _ line: Int, to events: inout [TraceEvent],
    _ count: inout LineCount
  ) {
    let rule = mapping.rules[number].events[event]
    var draft = EventDraft()
    draft.name = rule.name
    for assignment in facts.assignments { draft.set(assignment.field, to: assignment.value) }
    var position = SourcePosition(file: file, line: UInt32(clamping: line))
    for setting in rule.settings {
      guard let value = carried.value(of: setting.source, for: owner) else { continue }
      carried.addLines(of: setting.source, for: owner, except: line, to: &position.context)
      draft.set(setting.field, to: value)
    }
    draft.server = .known(owner.server)
    draft.group = owner.group
    if mapping.rules[number].membership == .ends, case let members = blocks.members(of: owner),
      !members.isEmpty
    {
      draft.configuration = .known(symbols.configuration(members.configuration))
    } else if !facts.members.isEmpty {
      draft.configuration = .known(symbols.configuration(facts.members.configuration))
    }
    draft.completeMessage()
    draft.settleMoment()
    if mapping.rules[number].showsStateBefore { draft.observation.moment = .before }
    draft.completeVote()
    guard var made = try? draft.finish(at: position) else { return }
    made.alwaysLogs = mapping.rules[number].alwaysLogs
    guard owners.accepts(made) else { return }
    if case .serverNamed(let name) = made.kind {
      made.kind = .serverNamed(owners.names.qualified(name))
      symbols.setDisplayName(owners.names.qualified(name), of: owner.server)
    }
    count.tally.events += 1
    if filledEvents != nil { record(rule, owner, draft) }
    held.add(
      made, rule: number, mayPrecedeStart: mapping.rules[number].mayPrecedeStart, to: &events)
  }

  private mutating func record(_ rule: EventRule, _ owner: LineOwner, _ draft: EventDraft) {
    var assignments = facts.assignments.filter { rule.takes($0.field) && $0.field != .event(.server) }
    for setting in rule.settings {
      guard let value = carried.value(of: setting.source, for: owner) else { continue }
      assignments.append(LineFacts.Assignment(field: setting.field, value: value))
    }
    filledEvents?.append(
      FilledEvent(
        name: rule.name, server: owner.server, assignments: assignments,
        configuration: draft.configuration.value, showsStateBefore: draft.observation.moment == .before))
  }
}
