/// Divides the spans of one group by cluster: by the cluster IDs that servers log, and by the peers that they mention.
///
/// A server that votes for, answers, follows or lists another is in its cluster. If a source may mix clusters, servers that no line
/// connects may have unrelated terms and indices. They are a cluster of their own only if lines show that too.
struct SeparateClusters {
  struct Cluster {
    var spans: [Int]
    /// The group of its logged cluster ID.
    var loggedGroup: GroupID?
  }

  /// In the order of their first spans.
  private(set) var clusters: [Cluster] = []
  /// By span, a number that it shares with the spans that lines connect with it; only those may be compared.
  private(set) var components: [Int]
  private let spans: [ServerSpan]
  private let symbols: TraceSymbols

  init(_ spans: [ServerSpan], _ symbols: TraceSymbols) {
    self.spans = spans
    self.symbols = symbols
    components = []
    let ids = clusterIDs
    let owners = connect(ids)
    let parts = Dictionary(grouping: spans.indices) { owners[$0] }.sorted { $0.key < $1.key }.map {
      _, own in
      Cluster(spans: own, loggedGroup: own.lazy.compactMap { ids[$0] }.first)
    }
    let mayMix = spans.allSatisfy {
      $0.dialect.mixesClusters || $0.isDurable && $0.dialect.needs.grants(.everyField)
    }
    let hasServerLogs = spans.contains(where: \.isAmongServerLogs)
    let hasPeers = parts.contains(where: namesPeers)
    // A cluster ID only separates, so that an excerpt without it proves the same.
    components = mayMix && ids.contains { $0 != nil } ? connect(ids.map { _ in nil }) : owners
    var rest: [Int] = []
    for part in parts {
      let isSeparate =
        part.loggedGroup != nil || mayMix && (namesPeers(part) || isBootstrappedAlone(part, besides: parts))
        || hasServerLogs && showsConfiguration(part) && (namesPeers(part) || !hasPeers)
      if isSeparate { clusters.append(part) } else { rest += part.spans }
    }
    if clusters.isEmpty { clusters = [Cluster(spans: [])] }
    for span in rest {
      // A file's other lines are the best hint at the cluster of a server that mentions no peer.
      let home = clusters.firstIndex { $0.spans.contains { spans[$0].key.file == spans[span].key.file } } ?? 0
      if !mayMix { components[span] = components[clusters[home].spans.first ?? span] }
      clusters[home].spans.append(span)
    }
    for i in clusters.indices { clusters[i].spans.sort() }
    // Only its name connects the files of a server that has no peers.
    for part in parts where !namesPeers(part) {
      let files = Dictionary(grouping: part.spans.filter { !spans[$0].isDurable }) { spans[$0].key.file }
      let isMentioned =
        files.count < 2 || Set(part.spans.map { symbols.canonical(spans[$0].key.server) }).count > 1
      for own in files.values where !isMentioned { for span in own { components[span] = -1 - own[0] } }
    }
  }

  /// By span, the group of the cluster ID that it or the server's nearest other span has logged.
  private var clusterIDs: [GroupID?] {
    var ids: [GroupID?] = spans.map { span in
      span.loggedGroup != span.key.group
        ? span.loggedGroup
        : symbols.hasLoggedFirstCluster(span.key.server, of: span.key.group) ? span.key.group : nil
    }
    for order in [Array(spans.indices), spans.indices.reversed()] {
      var nearest: [ServerID: GroupID] = [:]
      for span in order {
        let server = symbols.canonical(spans[span].key.server)
        ids[span] = ids[span] ?? nearest[server]
        nearest[server] = ids[span]
      }
    }
    return ids
  }

  /// Connects the spans with one cluster ID, and those that have a server in common and no different IDs.
  private func connect(_ ids: [GroupID?]) -> [Int] {
    var sets = DisjointSets(count: spans.count)
    var firstOfID: [GroupID: Int] = [:]
    var firstOfServer: [ServerID: Int] = [:]
    var idsOfServers: [ServerID: Set<GroupID>] = [:]
    func servers(_ span: Int) -> [ServerID] {
      ([spans[span].key.server] + spans[span].peers).map(symbols.canonical)
    }
    for span in spans.indices {
      if let id = ids[span] {
        sets.unite(span, firstOfID[id, setting: span])
        for server in servers(span) { idsOfServers[server, default: []].insert(id) }
      } else {
        for server in servers(span) { sets.unite(span, firstOfServer[server, setting: span]) }
      }
    }
    let unidentified = Dictionary(grouping: spans.indices.filter { ids[$0] == nil }, by: sets.root(of:))
    for (root, own) in unidentified {
      let candidates = Set(own.flatMap(servers).flatMap { idsOfServers[$0] ?? [] })
      if candidates.count == 1, let span = candidates.first.flatMap({ firstOfID[$0] }) {
        sets.unite(root, span)
      }
    }
    return spans.indices.map(sets.root(of:))
  }

  private func namesPeers(_ part: Cluster) -> Bool {
    part.spans.contains { span in
      spans[span].peers.contains { symbols.canonical($0) != symbols.canonical(spans[span].key.server) }
    }
  }

  private func showsConfiguration(_ part: Cluster) -> Bool {
    part.spans.contains { spans[$0].configuration != nil && !symbols.isNamedByFile(spans[$0].key.server) }
  }

  /// Whether a server wins a first election by itself, in the log of a server that had peers under another identity.
  private func isBootstrappedAlone(_ part: Cluster, besides all: [Cluster]) -> Bool {
    let first = spans[part.spans[0]]
    guard first.firstWin != nil, first.firstCandidacy ?? .max <= Term(2),
      !symbols.isNamedByFile(first.key.server)
    else { return false }
    return all.contains { other in
      other.spans.contains { spans[$0].key.file == first.key.file && spans[$0].precedes(first) }
        && namesPeers(other)
    }
  }
}

extension ServerSpan {
  /// Whether the span ends before another begins, if one clock has timed both.
  func precedes(_ other: ServerSpan) -> Bool {
    guard let end = last.time, let begin = other.first.time else { return false }
    return end <= begin &+ WallTime(nanoseconds: begin).uncertainty
  }
}

extension WallTime {
  /// How much later the event may have happened, in nanoseconds: some programs log only whole seconds.
  var uncertainty: Int64 { nanoseconds % 1_000_000_000 == 0 ? 1_000_000_000 : 0 }
}

extension Dictionary {
  /// The value of a key, which becomes the given one if the key has none.
  fileprivate subscript(key: Key, setting value: Value) -> Value {
    mutating get {
      if let known = self[key] { return known }
      self[key] = value
      return value
    }
  }
}

extension Term {
  static let max = Term(.max)
}
