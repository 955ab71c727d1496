/// Three servers and the history of their terms; it takes any step, right or wrong.
struct SearchState {
  /// A state without the names of its servers; it loses nothing else.
  struct Key: Hashable {
    let servers: UInt128
    let terms: UInt128
  }

  /// The highest term that fits in a key.
  static let termCapacity = 5
  static let serverNumbers = [0, 1, 2]

  private(set) var servers = [SearchServer](repeating: SearchServer(), count: 3)
  /// The history by term; term 0 stands for all that are closed.
  private(set) var terms: [SearchTerm]

  init(termMaximum: Int) {
    terms = Array(repeating: SearchTerm(), count: termMaximum + 1)
  }

  var key: Key {
    let rotated = min(code(0, 1, 2), min(code(1, 2, 0), code(2, 0, 1)))
    let reflected = min(code(2, 1, 0), min(code(0, 2, 1), code(1, 0, 2)))
    let history = terms.reduce(UInt128.zero) { $0.appending($1.code, width: SearchTerm.codeWidth) }
    return Key(servers: min(rotated, reflected), terms: history)
  }

  mutating func take(_ step: SearchStep, at i: Int) {
    switch step {
    case .enter(let term): servers[i].enter(term)
    case .enterTogether(let term): for j in Self.serverNumbers { servers[j].enter(term) }
    case .vote(let candidate): vote(for: candidate, at: i)
    case .takeOffice: servers[i].isLeader = true
    case .stepDown: servers[i].isLeader = false
    case .append(let term): servers[i].log = servers[i].log.appending(term)
    case .remove(let index): servers[i].log = servers[i].log.prefix(index - 1)
    case .commit(let index): commit(through: index, at: i)
    }
    if servers[i].isLeader { recordLeader(i) }
    for j in Self.serverNumbers where servers[j].hasLedItsTerm { recordCopies(of: j) }
  }

  /// Forgets all but the commits of a term in which no server can act again.
  mutating func close(_ term: Int) {
    let closed = terms[term]
    if closed.leaderCommit > terms[0].leaderCommit {
      let log = closed.leaderLog.prefix(closed.leaderCommit)
      terms[0] = SearchTerm(hasLeader: true, leaderLog: log, leaderCommit: closed.leaderCommit)
    }
    terms[term] = SearchTerm(committed: closed.committed)
    terms[term - 1].committed = PackedLog()
    for i in Self.serverNumbers { servers[i].termsLed &= ~(1 &<< term) }
  }

  private mutating func vote(for candidate: Int?, at i: Int) {
    servers[i].vote = candidate
    guard let candidate, servers[candidate].term == servers[i].term else { return }
    servers[candidate].votesReceived[i] = 1
  }

  private mutating func commit(through index: Int, at i: Int) {
    let server = servers[i]
    if server.isLeader { terms[server.term].leaderCommit = max(index, terms[server.term].leaderCommit) }
    for term in server.term..<terms.count where terms[term].committed.count < index {
      terms[term].committed = server.log.prefix(index)
    }
  }

  private mutating func recordLeader(_ i: Int) {
    let term = servers[i].term
    servers[i].termsLed |= 1 &<< term
    terms[term].hasLeader = true
    terms[term].leaderLog = servers[i].log
  }

  private mutating func recordCopies(of i: Int) {
    let leader = servers[i]
    for j in Self.serverNumbers where servers[j].term == leader.term {
      let index = servers[j].log.lastIndex(sharedWith: leader.log)
      if index > leader.copies[j] { servers[i].copies[j] = index }
    }
  }

  private func code(_ a: Int, _ b: Int, _ c: Int) -> UInt128 {
    UInt128.zero
      .appending(servers[a].code(a, b, c), width: SearchServer.codeWidth)
      .appending(servers[b].code(a, b, c), width: SearchServer.codeWidth)
      .appending(servers[c].code(a, b, c), width: SearchServer.codeWidth)
  }
}

extension UInt128 {
  fileprivate func appending(_ code: Int, width: Int) -> UInt128 { self &<< UInt128(width) | UInt128(code) }
}
