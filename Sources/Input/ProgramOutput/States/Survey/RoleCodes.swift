import TraceEvents
import TraceIO
import TraceReading

/// The roles that a program prints as numbers, as far as its records show them.
struct RoleCodes {
  let leader: Int
  private var others: [Int: Role] = [:]

  /// Nil unless most entries first appear in one role, because only a leader creates them.
  ///
  /// - Parameter logs: the log of each record.
  init?(_ records: [StateRecord], logs: [[EntryLayout.Entry]?]) {
    var lengths: [Int: Int] = [:]
    var creators: [Int] = []
    for (record, log) in zip(records, logs) {
      guard let log, let term = log.last?.term, term > 0, term == record[.term],
        log.count > lengths[term] ?? 0,
        let code = record[.role]
      else { continue }
      lengths[term] = log.count
      creators.append(code)
    }
    guard let leader = Self.majority(of: creators) else { return nil }
    self.leader = leader
    let rest = records.filter { $0[.role] != leader && $0.has(.vote) }
    let isSelfElected: (StateRecord) -> Bool = { $0.value(.vote)?.serverName == $0.server }
    guard let follower = Self.majority(of: rest.filter { !isSelfElected($0) }.compactMap { $0[.role] }) else {
      return
    }
    others[follower] = .follower
    let codes = rest.filter(isSelfElected).compactMap { $0[.role] }.filter { $0 != follower }
    if let candidate = Self.majority(of: codes) { others[candidate] = .candidate }
  }

  /// Nil unless the votes tell three codes apart.
  ///
  /// A candidate enters a term with its own vote, and a follower without it. A leader has been a candidate in its term.
  init?(byVotesIn records: [StateRecord]) {
    var campaigns: [Int] = []
    var arrivals: [Int] = []
    var changes: [(from: Int, to: Int)] = []
    var latest: [String?: StateRecord] = [:]
    for record in records {
      let before = latest.updateValue(record, forKey: record.server)
      guard let code = record[.role], let vote = record.value(.vote) else { continue }
      if before?[.term] == record[.term], let earlier = before?[.role] {
        if earlier != code { changes.append((earlier, code)) }
      } else if vote.serverName == record.server {
        campaigns.append(code)
      } else {
        arrivals.append(code)
      }
    }
    guard let follower = Self.majority(of: arrivals),
      let candidate = Self.majority(of: campaigns), candidate != follower,
      let leader = Set(changes.filter { $0.from == candidate }.map(\.to)).subtracting([follower]).sole
    else { return nil }
    self.leader = leader
    others = [follower: .follower, candidate: .candidate]
  }

  private static func majority(of codes: [Int]) -> Int? {
    Dictionary(codes.map { ($0, 1) }, uniquingKeysWith: +).first { 2 * $0.value > codes.count }?.key
  }

  subscript(code: Int) -> Role? { code == leader ? .leader : others[code] }
}
