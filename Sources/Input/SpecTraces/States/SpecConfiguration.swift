import TraceEvents

/// Reads a configuration from the value of a variable or of a log entry.
struct SpecConfiguration {
  /// What the name of a field says about the servers in it.
  private enum Meaning { case voters, incoming, outgoing, learners, other }

  let reading: SpecReading

  /// The configuration of a set of servers, a pair of the new and the old set, or a record of such sets; nil if it is in doubt.
  func configuration(in value: SpecValue) -> Configuration? {
    let found = lists(in: value, as: .voters).filter { !$0.servers.isEmpty }
    let sets = Dictionary(grouping: found, by: \.meaning).mapValues { $0.map { Set($0.servers) }.uniqued }
    guard sets[.other] == nil, sets.values.allSatisfy({ $0.count == 1 }),
      let voters = (sets[.incoming] ?? sets[.voters] ?? sets[.outgoing])?.first
    else { return nil }
    let outgoing = (sets[.outgoing] ?? sets[.voters])?.first ?? voters
    let learners = sets[.learners]?.first ?? []
    // A pair of sets may also record a change that is not joint.
    let isJoint = outgoing != voters
    if isJoint, value.flags(named: "joint").contains(false) { return nil }
    return Configuration(
      voters: Array(voters.subtracting(learners)), outgoingVoters: isJoint ? Array(outgoing) : [],
      learners: Array(learners))
  }

  /// The configuration that an entry holds; nil for a command.
  func configuration(inEntry entry: SpecValue) -> Configuration? {
    // Such an entry may list only the servers that come or go, unless a field of its own does that.
    let mayBeDifference =
      entry.words.contains { $0.contains(anyOf: ["add", "remove"]) } && !namesOneServer(entry)
    let saysSo = (entry.words + entry.fields).contains {
      $0.contains(anyOf: ["conf", "cfg", "member", "voter", "joint", "cluster", "old", "new"])
    }
    return saysSo && !mayBeDifference ? configuration(in: entry) : nil
  }

  /// Whether an entry could change the membership, because it names servers or says so.
  func mayChangeMembers(_ entry: SpecValue) -> Bool {
    let saysSo = entry.words.contains {
      $0.contains(anyOf: Self.words + ["addserver", "removeserver", "addnode", "removenode"])
    }
    let isByServer = reading.layout.servers.contains { Int($0) == nil && entry.fields.contains(SpecWord($0)) }
    return saysSo || isByServer || listsServers(entry) || namesOneServer(entry)
  }

  /// Parts of the names of variables and entries that describe membership.
  static let words = [
    "config", "confchange", "member", "learner", "quorum", "cluster", "peers", "observer", "join", "witness",
    "remove",
  ]

  /// Whether a value contains a collection of servers; a sequence of numbers is more likely one of indices.
  func listsServers(_ value: SpecValue) -> Bool {
    lists(in: value, as: .voters).contains { !$0.servers.isEmpty }
  }

  /// Whether a field names a server, other than as the entry's author.
  private func namesOneServer(_ value: SpecValue) -> Bool {
    guard let pairs = value.pairs else { return !value.isNumber && reading.serverID(value) != nil }
    let authors = ["leader", "source", "from", "proposer", "creator", "origin", "author"]
    return pairs.contains {
      !SpecWord($0.key.name ?? "").contains(anyOf: authors) && namesOneServer($0.value)
    }
  }

  private func lists(in value: SpecValue, as meaning: Meaning) -> [(meaning: Meaning, servers: [ServerID])] {
    if let servers = reading.servers(value) {
      guard case .sequence(let parts) = value, parts.first?.isNumber == true else {
        return [(meaning, servers)]
      }
      return []
    }
    if case .set(let parts) = value { return parts.flatMap { lists(in: $0, as: .other) } }
    if case .sequence(let parts) = value, parts.count == 2, let new = reading.servers(parts[0]),
      let old = reading.servers(parts[1]), listsServers(parts[0])
    {
      return [(.incoming, new), (.outgoing, old)]
    }
    return (value.pairs ?? []).flatMap { pair in
      let word = SpecWord(pair.key.name ?? "")
      let recordsProgress = word.contains(anyOf: ["ack", "replicat"])
      return recordsProgress ? [] : lists(in: pair.value, as: Self.meaning(of: word) ?? meaning)
    }
  }

  private static func meaning(of field: SpecWord) -> Meaning? {
    if field.contains(anyOf: ["learner", "nonvot", "observer"]) { return .learners }
    if field.contains(anyOf: ["add", "remove", "witness", "pending", "prev", "quorum"]) { return .other }
    if field.contains(anyOf: ["old", "out"]) { return .outgoing }
    return field.contains(anyOf: ["new", "incoming"]) ? .incoming : nil
  }
}

extension SpecValue {
  /// The strings and model values within the value.
  fileprivate var words: [SpecWord] {
    if case .text(let text) = self { return [SpecWord(text)] }
    return (pairs ?? []).flatMap(\.value.words)
  }

  /// The keys within the value.
  fileprivate var fields: [SpecWord] {
    fieldNames.map { SpecWord($0) } + (pairs ?? []).flatMap(\.value.fields)
  }

  fileprivate func flags(named part: String) -> [Bool] {
    (pairs ?? []).flatMap { pair -> [Bool] in
      guard let flag = pair.value.boolean else { return pair.value.flags(named: part) }
      return SpecWord(pair.key.name ?? "").contains(anyOf: [part]) ? [flag] : []
    }
  }
}
