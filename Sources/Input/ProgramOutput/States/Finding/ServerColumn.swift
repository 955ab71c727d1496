import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// The place among a line's first words that names its server, if no field or label says so.
///
/// Each server's records continue each other. A place counts only if it sorts the records into servers far better than
/// the reading without it, and if votes or other fields know one of its names.
struct ServerColumn {
  private static let sampledRecordMaximum = 200
  private static let prefixLength = 200
  /// Fewer breaks may be those of restarts.
  private static let breakMinimum = 3

  private let place: Int

  /// Nil if the records name their servers already, or no place fits.
  init?(in file: LineReader, _ finder: StateFinder) {
    finder.keepsWords = true
    defer { finder.keepsWords = false }
    let sample = StateSample(file, finder, recordMaximum: Self.sampledRecordMaximum)
    let records = sample.records.filter { $0.isState && !$0.words.isEmpty }
    guard 2 * records.count > sample.records.count else { return nil }
    let present = records.breakCount(byServers: records.map(\.server))
    let known = Set(records.compactMap { $0.value(.vote)?.serverName } + records.compactMap(\.server))
    let places = 0..<(records.map(\.words.count).min() ?? 0)
    let counts = places.compactMap { place -> (place: Int, breaks: Int)? in
      let names = records.map { $0.words[place] }
      let changesRole = records.steps(byServers: names).contains { step in
        records[step.before].role != records[step.after].role
          || records[step.before][.role] != records[step.after][.role]
      }
      guard changesRole, Self.mayBeServers(Set(names), among: records.count, known: known) else { return nil }
      return (place, records.breakCount(byServers: names))
    }
    guard let best = counts.min(by: { $0.breaks < $1.breaks }), present >= Self.breakMinimum,
      2 * best.breaks < present
    else { return nil }
    place = best.place
  }

  func server(in line: PrintedValue) -> String? { Self.words(in: line).dropFirst(place).first }

  static func words(in line: PrintedValue) -> [String] {
    let parts = line.bytes.prefix(prefixLength).split { $0.isOne(of: " \t[]()<>,|") }
    return parts.map { String(decoding: $0.last?.is(":") == true ? $0.dropLast() : $0, as: UTF8.self) }
  }

  private static func mayBeServers(_ names: Set<String>, among recordCount: Int, known: Set<String>) -> Bool {
    let areFew = 2...LogStyle.serverCountMaximum ~= names.count && 2 * names.count <= recordCount
    let spellings = names.union(names.compactMap { ServerName($0).map { String($0.number) } })
    return areFew && names.allSatisfy(VoteText.mayBeName) && !known.isDisjoint(with: spellings)
  }
}

extension [StateRecord] {
  /// The places of each record and of the previous one of its server.
  func steps(byServers servers: [String?]) -> [(before: Int, after: Int)] {
    var latest: [String?: Int] = [:]
    return servers.enumerated().compactMap { place, server in
      latest.updateValue(place, forKey: server).map { ($0, place) }
    }
  }

  /// How often a record does not continue the previous one, if these were their servers.
  func breakCount(byServers servers: [String?]) -> Int {
    steps(byServers: servers).count { step in
      let before = self[step.before]
      let after = self[step.after]
      let keepsTerm = before[.term] == after[.term]
      let skipsCampaign = before.role == .follower && after.role == .leader
      let leavesOffice = before.role == .leader && after.role != .leader
      let goesBack = [FieldMeaning.term, .commitIndex].contains { after[$0] ?? 0 < before[$0] ?? 0 }
      return goesBack || keepsTerm && (skipsCampaign || leavesOffice)
    }
  }
}
