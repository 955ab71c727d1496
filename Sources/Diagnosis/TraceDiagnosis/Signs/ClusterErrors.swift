package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// Assigns the errors of each log to the main group of its cluster, in the lifetime in which they were logged.
///
/// The main group is chosen by: showing Raft events, then holding the cluster's metadata, then having the most servers.
package struct ClusterErrors {
  private var errors: [Int: [FileErrors]] = [:]

  /// - Parameter groups: the indices of each group's tracks; a lifetime comes after its predecessor.
  package init(
    _ files: [FileID: FileErrors], groups: [[Int]], of tracks: [ServerTrack], in decided: ClusterLifetimes,
    _ symbols: TraceSymbols
  ) {
    let lifetimes = Self.lifetimes(of: groups.map { tracks[$0[0]].group }, in: decided)
    func own(_ i: Int) -> [ServerTrack] {
      lifetimes[i, default: []].flatMap { groups[$0] }.map { tracks[$0] }
    }
    let servers = groups.indices.map { Set(own($0).map { symbols.canonical($0.server) }) }
    func weight(_ i: Int) -> (Int, Int, Int, Int) {
      let isMetadata = symbols[tracks[groups[i][0]].group].lowercased().contains("meta")
      return (own(i).contains(where: \.showsRaft) ? 1 : 0, isMetadata ? 1 : 0, servers[i].count, -i)
    }
    var ofServers: [ServerID: Int] = [:]
    var ofFiles: [String: Int] = [:]
    let weights = groups.indices.map(weight)
    let ranked = lifetimes.keys.sorted { weights[$0] > weights[$1] }
    for i in ranked {
      let main = servers[i].compactMap { ofServers[$0] }.min() ?? i
      for server in servers[i] where ofServers[server] == nil { ofServers[server] = main }
      for track in own(i) where ofFiles[symbols[track.file]] == nil { ofFiles[symbols[track.file]] = main }
      // A main group gets a situation even without errors if it comes from disks or from timestamped logs.
      if main == i, !files.isEmpty || own(i).contains(where: \.isFromRealServer) {
        for lifetime in lifetimes[i, default: []] { errors[lifetime] = [] }
      }
    }
    var starts: [Int: [String: [(place: Int, line: UInt32)]]] = [:]
    for (main, all) in lifetimes where all.count > 1 {
      for place in all {
        for (file, own) in Dictionary(grouping: groups[place], by: { symbols[tracks[$0].file] }) {
          // A start that fails may log nothing but troubles.
          let firsts = own.compactMap { tracks[$0].first ?? tracks[$0].signs.all.first?.first }
          guard let line = firsts.map(\.position.line).min() else { continue }
          starts[main, default: [:]][file, default: []].append((place, line))
        }
      }
    }
    /// The last lifetime of a cluster whose lines in a log begin before a position, or else the first with lines in that log.
    func lifetime(at position: SourcePosition, of main: Int) -> Int {
      guard let own = starts[main]?[symbols[position.file]] else { return lifetimes[main]?.last ?? main }
      return (own.last { $0.line <= position.line } ?? own[0]).place
    }
    let numbers = LineNumbers(symbols: symbols)
    for (file, var all) in files.sorted(by: { $0.key < $1.key }) {
      for i in all.groups.indices where symbols.hasTurnedFiles { all.groups[i].relocate(numbers.turned) }
      let home = ofFiles[symbols[file]] ?? ranked.first ?? 0
      func main(of server: ServerID?) -> Int { server.flatMap { ofServers[symbols.canonical($0)] } ?? home }
      func current(_ main: Int) -> Int { lifetime(at: SourcePosition(file: file, line: .max), of: main) }
      var assigned: [Int: [ErrorGroup]] = [:]
      for group in all.groups {
        let parts = group.divided { lifetime(at: $0.position, of: main(of: group.server)) }
        for (place, part) in parts { assigned[place, default: []].append(part) }
      }
      for (place, groups) in assigned {
        var part = all
        part.groups = groups
        part.rates = all.rates.filter { current(main(of: $0.key)) == place }
        if place != current(home) { part.droppedCount = 0 }
        errors[place, default: []].append(part)
      }
      if all.groups.isEmpty { errors[current(home), default: []].append(all) }
    }
  }

  /// By the index of each cluster's first lifetime, the indices of all its lifetimes.
  private static func lifetimes(of groups: [GroupID], in decided: ClusterLifetimes) -> [Int: [Int]] {
    var lifetimes: [Int: [Int]] = [:]
    var firsts: [GroupID: Int] = [:]
    for (i, group) in groups.enumerated() {
      let first = decided.beginning(of: group).flatMap { firsts[$0.predecessor] } ?? i
      firsts[group] = first
      lifetimes[first, default: []].append(i)
    }
    return lifetimes
  }

  /// Nil if the group is not the main one of a cluster of real servers.
  package subscript(group: Int) -> [FileErrors]? { errors[group] }
}

extension ServerTrack {
  /// Whether it comes from a disk or from a timestamped log, and not from a trace that omits no event.
  fileprivate var isFromRealServer: Bool { isFromDisk || !isComplete && first?.time.isKnown == true }
}
