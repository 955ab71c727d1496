/// Writes the directives `behavior` and `state`.
extension NativeTraceWriter {
  /// Writes the behaviors of a model after their events.
  package mutating func write(behaviors: [GroupID: CheckedBehavior]) {
    // A variable that is missing limits the verdict on any kind of run.
    let lacksParts = behaviors.values.contains { !$0.missingParts.isEmpty }
    guard kind == .model || lacksParts else { return }
    for (group, behavior) in behaviors.sorted(by: { $0.key < $1.key }) {
      write(behavior, of: group)
      for state in behavior.states { write(state: state) }
    }
  }

  private mutating func write(_ behavior: CheckedBehavior, of group: GroupID) {
    json.beginObject()
    json.member("directive", verbatim: "behavior")
    if group != TraceSymbols.defaultGroup { write("group", group) }
    json.member("checker", verbatim: behavior.checker)
    json.member("failure", verbatim: behavior.failure?.kind.rawValue)
    json.member("property", verbatim: behavior.failure?.name)
    switch behavior.ending {
    case .finite: break
    case .stuttering: json.member("stutters", true)
    case .loop(let number, let action):
      json.member("loopsTo", number)
      action?.write(as: "action", to: &json)
    }
    if behavior.origin != .printed { json.member("origin", verbatim: behavior.origin.rawValue) }
    if behavior.droppedStates > 0 { json.member("droppedStates", behavior.droppedStates) }
    json.object("usedVariables") { json in
      for (part, variable) in behavior.usedVariables.sorted(by: { $0.key < $1.key }) {
        json.key(text: part)
        json.value(variable)
      }
    }
    write("unusedVariables", texts: behavior.unusedVariables)
    write("missingParts", texts: behavior.missingParts)
    json.member("mappingDraft", verbatim: behavior.mappingDraft)
    if behavior.hasFixedMembers { json.member("hasFixedMembers", true) }
    if let failure = behavior.failure, failure.hasReason {
      failure.writeReason(to: &json)
    }
    if behavior.isCutOff { json.member("isCutOff", true) }
    if let qualifier = behavior.qualifier {
      json.member("qualifier", verbatim: qualifier)
    }
    if let unread = behavior.unreadMembership {
      json.member("unreadMembership", verbatim: unread.variable)
      json.member("unreadFrom", unread.state)
    }
    json.endObject()
    endLine()
  }

  private mutating func write(state: BehaviorState) {
    json.beginObject()
    json.member("directive", verbatim: "state")
    json.member("number", state.number)
    if state.position.line > 0 { write("at", state.position) }
    state.action?.write(as: "action", to: &json)
    json.member("globalTerm", state.globalTerm?.rawValue)
    write("changedVariables", texts: state.changedVariables)
    json.key("servers")
    json.beginArray()
    for server in state.servers { write(server: server) }
    json.endArray()
    json.key("events")
    json.beginArray()
    for event in state.events { writeObject(of: event) }
    json.endArray()
    if !state.differences.isEmpty {
      json.objects("differences", state.differences) { $1.write(to: &$0) }
    }
    if state.followsGap { json.member("followsGap", true) }
    json.endObject()
    endLine()
  }

  private mutating func write(server: BehaviorState.Server) {
    var observation = server.observation
    observation.moment = .after
    json.beginObject()
    write("server", server.id)
    writeObservation(observation, of: server.id)
    if let log = server.log { write(EntryBatch(count: .known(log.count), entries: log)) }
    if let volatile = server.volatile { write(volatile) }
    json.endObject()
  }

  private mutating func write(_ key: StaticString, texts: [String]) {
    if !texts.isEmpty { json.member(key, verbatim: texts) }
  }
}
