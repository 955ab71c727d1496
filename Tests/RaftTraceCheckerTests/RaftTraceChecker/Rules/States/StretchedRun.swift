import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

/// The states of a run of three servers, with one wrong step among harmless ones, and with true lines of other kinds.
struct StretchedRun {
  /// None of them does damage, so only the six rules can find it.
  enum Fault: CaseIterable {
    case commitBeforeCopy
    case commitBeforeLeader
    case lostEntry
    case needlessRemoval
    case lostVote
    case loneElection
    case voteForStaleLog
    case commitOfOldTerm
  }

  private struct Server {
    var role = "follower"
    var term = 0
    var vote: Int?
    var log: [Int] = []
    var commit = 0
  }

  private(set) var lines: [String] = []
  private var random: SeededRandom
  /// One step in so many gets a line of another kind; nil if none does.
  private let rarity: Int?
  private var servers = [Server](repeating: Server(), count: 3)
  private var leader = 0
  /// The follower that has elected the leader, and the other one.
  private var voter: Int { (leader + 1) % 3 }
  private var spare: Int { (leader + 2) % 3 }

  init(seed: UInt64, otherLinesOnceIn rarity: Int? = nil) {
    random = SeededRandom(seed: seed)
    self.rarity = rarity
    for server in servers.indices { restart(server) }
    elect(0)
    replicate()
  }

  func check() throws -> CheckResult { try Self.check(lines) }

  /// Checks a native trace with `--every-step`.
  static func check(_ lines: [String]) throws -> CheckResult {
    var reading = ReadingOptions()
    reading.assumesWholeLogs = true
    reading.declaresEveryStep = true
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: "run.ndjson")
    let result = try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    return result
  }

  /// Adds harmless steps, after which all servers agree again.
  mutating func stretch(rounds: Int, electionsOnceIn rarity: Int? = nil) {
    for _ in 0..<rounds {
      if let rarity, random.isOnce(in: rarity) { elect(random.element(of: [0, 1, 2])) }
      if random.isOnce(in: 2) { restart(random.element(of: [voter, spare])) }
      replicate()
    }
  }

  /// Lets the spare follower lose an entry on which no commit relies.
  mutating func loseSpareCopy() {
    append()
    copy(to: voter)
    copy(to: spare)
    restart(spare) { $0.log.removeLast() }
    copy(to: spare)
  }

  /// Lets the voter store an entry, fall silent while the others go on, and restart without that entry.
  ///
  /// - Parameter isReliedOn: whether the leader commits the entry before the spare follower has it.
  mutating func loseOldCopy(isReliedOn: Bool, afterRounds rounds: Int) {
    append()
    copy(to: voter)
    if !isReliedOn { copy(to: spare) }
    commitAll(at: leader)
    copy(to: spare)
    for _ in 0..<rounds {
      append()
      copy(to: spare)
      commitAll(at: leader)
      commitAll(at: spare)
    }
    restart(voter) { $0.log.removeLast() }
  }

  mutating func commit(_ fault: Fault) {
    switch fault {
    case .commitBeforeCopy:
      append()
      commitAll(at: leader)
    case .commitBeforeLeader:
      append()
      copy(to: voter)
      commitAll(at: voter)
    case .lostEntry:
      append()
      copy(to: voter)
      commitAll(at: leader)
      restart(voter) { $0.log.removeLast() }
    case .needlessRemoval:
      append()
      copy(to: voter)
      step(voter) { $0.log.removeLast() }
    case .lostVote: restart(voter) { $0.vote = nil }
    case .loneElection: elect(spare, isAlone: true)
    case .voteForStaleLog:
      append()
      copy(to: voter)
      campaign(spare)
      follow(spare, at: voter, votes: true)
      elect(leader)
    case .commitOfOldTerm:
      append()
      copy(to: voter)
      copy(to: spare)
      elect(voter)
      commitAll(at: leader)
    }
    replicate()
  }

  // MARK: - Steps

  private mutating func campaign(_ candidate: Int) {
    let term = servers.map(\.term).reduce(0, max) + 1
    step(candidate) {
      $0 = Server(role: "candidate", term: term, vote: candidate, log: $0.log, commit: $0.commit)
    }
  }

  private mutating func follow(_ candidate: Int, at server: Int, votes: Bool) {
    let term = servers[candidate].term
    step(server) { $0 = Server(term: term, vote: votes ? candidate : nil, log: $0.log, commit: $0.commit) }
  }

  private mutating func elect(_ candidate: Int, isAlone: Bool = false) {
    leader = candidate
    campaign(candidate)
    // A vote that repeats that of the previous term could be left over.
    follow(candidate, at: voter, votes: false)
    if !isAlone { follow(candidate, at: voter, votes: true) }
    step(candidate) { $0.role = "leader" }
    follow(candidate, at: spare, votes: false)
  }

  private mutating func replicate() {
    append()
    copy(to: voter)
    copy(to: spare)
    commitAll(at: leader)
    commitAll(at: voter)
    commitAll(at: spare)
  }

  private mutating func append() { step(leader) { $0.log.append($0.term) } }

  private mutating func copy(to server: Int) {
    let log = servers[leader].log
    step(server) { $0.log = log }
  }

  private mutating func commitAll(at server: Int) { step(server) { $0.commit = $0.log.count } }

  private mutating func restart(_ server: Int, losing lose: (inout Server) -> Void = { _ in }) {
    servers[server].commit = 0
    lose(&servers[server])
    lines.append(line(of: server, #""start",\#(state(of: server))"#))
  }

  private mutating func step(_ server: Int, _ change: (inout Server) -> Void) {
    let old = servers[server]
    change(&servers[server])
    var own = [line(of: server, #""observed",\#(state(of: server))"#)]
    if let rarity, random.isOnce(in: rarity) {
      let other = random.element(of: actions(of: server, since: old) + remarks(of: server))
      own.insert(line(of: server, other), at: random.element(of: [0, 1]))
    }
    lines += own
  }

  // MARK: - Lines

  private func line(of server: Int, _ event: String) -> String {
    #"{"server":"n\#(server)","event":\#(event)}"#
  }

  private func state(of server: Int) -> String {
    let own = servers[server]
    let vote = own.vote.map { #""n\#($0)""# } ?? "null"
    return #""after":{"currentTerm":\#(own.term),"role":"\#(own.role)","votedFor":\#(vote),"#
      + #""commitIndex":\#(own.commit),"snapshotIndex":0,"lastLogIndex":\#(own.log.count),"#
      + #""lastLogTerm":\#(own.log.last ?? 0)}"#
  }

  /// The lines that may stand at any step.
  private func remarks(of server: Int) -> [String] {
    [
      #""serverNamed","name":"n\#(server)""#, #""troubleReported","trouble":"slowDisk""#,
      #""troubleReported","trouble":"slowDisk","after":{"currentTerm":\#(servers[server].term)}"#,
    ]
  }

  /// The lines that tell a step in other ways.
  private func actions(of server: Int, since old: Server) -> [String] {
    let new = servers[server]
    func message(_ event: String, _ type: String, from: Int, to: Int, _ fields: String) -> String {
      #""\#(event)","message":{"type":"\#(type)","from":"n\#(from)","to":"n\#(to)","term":\#(new.term),\#(fields)}"#
    }
    var actions: [String] = []
    if new.role != old.role {
      actions.append(#""roleChanged","role":"\#(new.role)","after":{"currentTerm":\#(new.term)}"#)
    }
    if let vote = new.vote, vote != server, vote != old.vote {
      actions.append(#""voteGranted","candidate":"n\#(vote)","term":\#(new.term)"#)
      actions.append(
        message("messageSent", "RequestVoteResponse", from: server, to: vote, #""voteGranted":true"#))
      actions.append(#""persisted","termAndVote":true"#)
    }
    if new.log.count > old.log.count {
      let entries = (old.log.count..<new.log.count).map { #"{"index":\#($0 + 1),"term":\#(new.log[$0])}"# }
      let batch = #""entries":[\#(entries.joined(separator: ","))]"#
      let reply = #""success":true,"matchIndex":\#(new.log.count)"#
      actions.append(#""entriesAppended",\#(batch)"#)
      actions.append(#""leaderObserved","leader":"n\#(leader)""#)
      actions.append(
        server == leader
          ? message("messageSent", "AppendEntriesRequest", from: server, to: voter, batch)
          : message("messageSent", "AppendEntriesResponse", from: server, to: leader, reply))
    }
    if new.commit > old.commit { actions.append(#""committed","index":\#(new.commit)"#) }
    if new.commit > old.commit, old.commit > 0 { actions.append(#""applied","index":\#(old.commit)"#) }
    return actions
  }
}
