import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// Finds the unknown fields whose values behave like the parts of a state that were not read.
///
/// It decides nothing: a user who agrees passes a suggestion to `--field`.
struct FieldSuggestions {
  private(set) var all: [Lexicon.Statement] = []
  private let records: [StateRecord]
  /// The values of each unknown key that most records have, in the order of the line.
  private var columns: [(key: String, values: [PrintedValue?])] = []
  private var servers: [String?]
  private var terms: [Int?]
  private var lengths: [Int?]

  init(_ sample: [StateRecord]) {
    records = Array(sample.prefix(1000))
    servers = records.map(\.server)
    terms = records.map { $0[.term] }
    lengths = []
    let keys = records.flatMap { $0.unknown.map(\.key.path) }.uniqued.prefix(60)
    for key in keys where !Lexicon.isOfLogger(key) {
      let values = records.map { $0.unknown.first { $0.key.path == key }?.value }
      if values.count(where: { $0 != nil }) * 2 > values.count { columns.append((key, values)) }
    }
    guard !columns.isEmpty else { return }
    lengths = records.map { $0.value(.log).flatMap(Self.length) }
    if let values = suggest(.server, by: scoreAsServer) { servers = values.map { $0?.serverName } }
    if let values = suggest(.term, by: scoreAsTerm) { terms = values.map { $0?.number } }
    if let values = suggest(.log, by: scoreAsLog) { lengths = values.map { $0.flatMap(Self.length) } }
    _ = suggest(.logOffset, by: scoreAsOffset)
    _ = suggest(.vote, by: scoreAsVote)
    _ = suggest(.commitIndex, by: scoreAsCommit)
    if lengths.allSatisfy({ $0 == nil }) { _ = suggest(.lastIndex, by: scoreAsLastIndex) }
  }

  private static func length(of log: PrintedValue) -> Int? {
    log.unquoted.unwrapped.brackets == nil ? nil : PrintedList(log)?.entries()?.count
  }

  /// Chooses the column with the highest positive score, and the first of equal ones.
  private mutating func suggest(_ meaning: FieldMeaning, by score: ([PrintedValue?]) -> Int)
    -> [PrintedValue?]?
  {
    let isMissing =
      meaning == .server ? servers.allSatisfy { $0 == nil } : !records.contains { $0.has(meaning) }
    guard isMissing else { return nil }
    var scores = columns.map { score($0.values) }
    if scores.allSatisfy({ $0 <= 0 }) { scores = columns.map { isNamed(like: meaning, $0) ? 1 : 0 } }
    guard let highest = scores.max(), highest > 0, let place = scores.firstIndex(of: highest) else {
      return nil
    }
    all.append(Lexicon.Statement(meaning, columns[place].key))
    return columns.remove(at: place).values
  }

  /// Whether a column has the word for a vote or a commit index in its name, and values that could be one.
  private func isNamed(like meaning: FieldMeaning, _ column: (key: String, values: [PrintedValue?])) -> Bool {
    let name = column.key.lowercased()
    let values = column.values.compactMap(\.self)
    switch meaning {
    case .vote: return name.contains("voted") && values.contains { servers.contains($0.serverName ?? "") }
    case .commitIndex:
      return name.contains("commit") && !name.contains("uncommit") && values.allSatisfy { $0.number != nil }
    default: return false
    }
  }

  /// Servers are few, and each one's records continue each other better than the whole file's do.
  private func scoreAsServer(_ values: [PrintedValue?]) -> Int {
    func breaks(_ servers: [String?]) -> Int {
      records.steps(byServers: servers).count { before, after in
        let keepsTerm = terms[before] == terms[after]
        let skipsCampaign = records[before].role == .follower && records[after].role == .leader
        let leavesOffice = keepsTerm && records[before].role == .leader && records[after].role != .leader
        return terms[after] ?? 0 < terms[before] ?? 0 || keepsTerm && skipsCampaign || leavesOffice
      }
    }
    let names = values.map { $0?.serverName }
    let count = Set(names).count
    guard 2...LogStyle.serverCountMaximum ~= count, count * 2 <= names.count, !names.contains(nil) else {
      return 0
    }
    return breaks(servers) - breaks(names)
  }

  /// A term never falls, stays while a server leads, and rises in each campaign.
  private func scoreAsTerm(_ values: [PrintedValue?]) -> Int {
    records.steps(byServers: servers).reduce(0) { score, step in
      guard let old = values[step.before]?.number, let new = values[step.after]?.number else {
        return score - 1
      }
      let roles = (records[step.before].role, records[step.after].role)
      if new < old || new != old && roles.1 == .leader && roles.0 != .follower { return score - 1 }
      let takesPart = roles == (.follower, .candidate) || roles == (.follower, .leader)
      return score + (new > old && takesPart ? 1 : 0)
    }
  }

  /// A log is a list that grows at its end, also at followers.
  private func scoreAsLog(_ values: [PrintedValue?]) -> Int {
    records.steps(byServers: servers).count { before, after in
      guard records[after].role == .follower, let old = values[before].flatMap(PrintedList.init)?.content,
        values[after]?.unquoted.unwrapped.brackets != nil,
        let new = values[after].flatMap(PrintedList.init)?.content
      else { return false }
      return new.bytes.count > old.bytes.count && new.bytes.starts(with: old.bytes)
    }
  }

  /// The start of a log rises when the log gets shorter, and at no other time.
  private func scoreAsOffset(_ values: [PrintedValue?]) -> Int {
    records.steps(byServers: servers).reduce(0) { score, step in
      guard let old = values[step.before]?.number, let new = values[step.after]?.number, new > old else {
        return score
      }
      return score + (lengths[step.after] ?? 0 < lengths[step.before] ?? 0 ? 1 : -1)
    }
  }

  /// Each candidate votes for itself, and a follower for another server.
  private func scoreAsVote(_ values: [PrintedValue?]) -> Int {
    let votes = values.map { $0?.serverName }
    let candidates = records.indices.filter { records[$0].role == .candidate }
    guard !candidates.isEmpty, candidates.allSatisfy({ votes[$0] == servers[$0] }) else { return 0 }
    return records.indices.count {
      votes[$0] != servers[$0] && votes[$0] != nil && servers.contains(votes[$0])
    }
  }

  /// A last index is never below the commit index, and at a leader it rises first and never falls.
  private func scoreAsLastIndex(_ values: [PrintedValue?]) -> Int {
    let indices = values.map { $0?.number }
    let pairs = zip(records, indices).map { (commit: $0[.commitIndex], last: $1) }
    guard pairs.allSatisfy({ $0.commit ?? .max <= $0.last ?? .min }),
      pairs.contains(where: { $0.commit ?? 0 > 1 && $0.commit == $0.last })
    else { return 0 }
    let changes = records.steps(byServers: servers).filter {
      records[$0.before].role == .leader && records[$0.after].role == .leader
    }.map { (indices[$0.after] ?? 0) - (indices[$0.before] ?? 0) }
    return changes.contains { $0 < 0 } ? 0 : changes.count { $0 > 0 }
  }

  /// A commit index stays within the log, and rises at a leader while its log does not grow.
  private func scoreAsCommit(_ values: [PrintedValue?]) -> Int {
    guard zip(values, lengths).allSatisfy({ $0?.number ?? 0 <= $1 ?? -1 }) else { return 0 }
    return records.steps(byServers: servers).reduce(0) { score, step in
      guard records[step.before].role == .leader, records[step.after].role == .leader,
        let old = values[step.before]?.number, let new = values[step.after]?.number
      else { return score }
      return score + (new < old ? -1 : new > old && lengths[step.before] == lengths[step.after] ? 1 : 0)
    }
  }
}
