import Testing

@testable import TraceFormat

/// What the programs that hold hashicorp/raft tell around its lines: who a server is, and how its process ends.
@Suite struct HashicorpProgramTests {
  private static func lines(_ messages: [String], _ mapping: String = "hashicorp") throws -> [String] {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == mapping })
    let log = messages.map { $0.hasPrefix("{") ? $0 : "2031-05-02T00:59:56.123Z [INFO]  \($0)" }
    return try TextLogFixtures.lines(log.joined(separator: "\n"), mapping)
  }

  private static let follower = #"raft: entering follower state: follower="Node at a:1 [Follower]" leader="#
  private static let leader = #"raft: entering leader state: leader="Node at a:1 [Leader]""#
  private static let newer = #"raft: peer has newer term, stopping replication: peer="{Voter n2 b:1}""#

  @Test("A later term that is seen after the end of a leadership ends no other one")
  func laterTerm() throws {
    let lines = try Self.lines([Self.leader, Self.newer, Self.newer, Self.follower, Self.newer])
    #expect(lines.map { $0.contains("laterTerm") } == [false, true, false, false, false])
    // In an excerpt nothing tells that it had ended.
    #expect(try Self.lines([Self.newer]).last?.contains("laterTerm") == true)
  }

  @Test("Each round of pre-votes is an attempt that leaves the term as it is")
  func preVotes() throws {
    func candidate(_ term: Int) -> String {
      #"raft: entering candidate state: node="Node at a:1 [Candidate]" term=\#(term)"#
    }
    let lines = try Self.lines([
      candidate(4), candidate(4), "raft: Election timeout reached, restarting election", candidate(5),
      "raft: pre-vote successful, starting election: term=5 tally=2 refused=0 votesNeeded=2", candidate(6),
    ])
    let kinds = lines.map { $0.split(separator: " ").dropFirst().joined(separator: " ") }
    #expect(
      kinds == [
        "campaignStarted server=a:1 before.currentTerm=3",
        "campaignStarted server=a:1 before.currentTerm=3; "
          + "roleChanged server=a:1 role=preCandidate before.currentTerm=3",
        "matched, no event: Election timeout reached, restarting election",
        "campaignStarted server=a:1 before.currentTerm=4; "
          + "roleChanged server=a:1 role=preCandidate before.currentTerm=4",
        "roleChanged server=a:1 after.currentTerm=5 role=candidate",
        // No timer fired: it was told to campaign.
        "campaignStarted server=a:1 before.currentTerm=5",
      ])
  }

  @Test("The term of a round of pre-votes is that of its own line, not of one before that may be missing")
  func missingCandidate() throws {
    let won = try Self.lines([
      #"raft: entering candidate state: node="Node at a:1 [Candidate]" term=2"#,
      "raft: pre-vote successful, starting election: term=7 tally=2 refused=0 votesNeeded=2",
      "raft: pre-vote campaign failed, waiting for election timeout: term=7 tally=1 refused=2 votesNeeded=2",
    ])
    #expect(won[1].hasSuffix("after.currentTerm=7 role=candidate"))
    #expect(won[2].hasSuffix("role=preCandidate"))
  }

  @Test(
    "A process that shuts down cleanly logs it",
    arguments: [
      "agent: shutdown complete", "core: vault is sealed",
      #"storage.raft: entering follower state: follower="Node at a:1 [Shutdown]" leader-address= leader-id="#,
    ])
  func stops(line: String) throws {
    #expect(try Self.lines([Self.follower, line]).last == "2: stop server=a:1")
  }

  @Test("Neither stepping down nor initializing Vault ends a process")
  func teardown() throws {
    let end = "core: pre-seal teardown complete"
    let steppingDown = try Self.lines([Self.follower, end])
    #expect(steppingDown.last?.contains("stop") == false)
    #expect(steppingDown.last == "2: unmatched: pre-seal teardown complete")
    let again = "storage.raft: initial configuration: index=1"
    let lines = try Self.lines([Self.follower, "core: root token generated", end, again, Self.follower])
    #expect(!lines.contains { $0.contains("stop") || $0.contains("start") })
    #expect(lines.last == "5: roleChanged server=a:1 role=follower")
  }

  @Test("Lines with and without a year are dated alike", arguments: [false, true])
  func mixedYears(isYearFirst: Bool) throws {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == "hashicorp" })
    let log = (isYearFirst ? [0, 1, 0] : [1, 0, 1]).enumerated().map { second, form in
      form == 0
        ? "2031-05-02T00:59:5\(second).100Z [INFO]  \(Self.follower)"
        : "I0502 00:59:5\(second).100000 raft_hashicorp.go:124 is leader true change event:  => a:1"
    }
    let times = try TextLogFixtures.events(log.joined(separator: "\n"), mapping).compactMap(\.time.value)
    #expect(Set(times.map { $0.nanoseconds - times[0].nanoseconds }) == [0, 1_000_000_000, 2_000_000_000])
  }

  @Test("In JSON a program's own lines identify the log's server")
  func owners() throws {
    func line(_ message: String, _ module: String, _ more: String = "") -> String {
      #"{"@message":"\#(message)","@module":"\#(module)"\#(more)}"#
    }
    let last = line("clearing log suffix", "raft", #","from":4,"to":5"#)
    let logs = [
      [line("creating Raft", "storage.raft", #","config":"{LocalID:\"n7\", X:1}""#), last],
      [line("  Advertise Addrs: HTTP: a:4; RPC: n7; Serf: a:6", "agent"), last],
    ]
    for log in logs {
      #expect(try Self.lines(log, "hashicorp-json").last?.contains("logTruncated server=n7 index=4") == true)
    }
  }
}

/// Names by which people know servers, whichever line told them first.
@Suite struct DisplayNameTests {
  @Test(
    "A server that lines call by an address and by a name is shown by the name", arguments: [false, true])
  func addresses(isReversed: Bool) {
    let symbols = TraceSymbols()
    let name = symbols.server("n3")
    let address = symbols.server("10.0.0.3:8201")
    if isReversed { symbols.unite(name, address) } else { symbols.unite(address, name) }
    #expect(symbols.displayName(name) == "n3" && symbols.displayName(address) == "n3")
  }

  @Test("The shorter of two addresses is shown", arguments: [false, true])
  func shortest(isReversed: Bool) {
    let symbols = TraceSymbols()
    let short = symbols.server("10.0.0.3:9333")
    let long = symbols.server("10.0.0.3:9333.19333")
    if isReversed { symbols.unite(short, long) } else { symbols.unite(long, short) }
    #expect(symbols.displayName(long) == "10.0.0.3:9333")
  }

  @Test("A title is a server's display name, and does not merge two servers")
  func titles() throws {
    let mapping = try TextLogFixtures.text(
      """
      rules:
        - line: "{server} knows {peer} as {peer.title}"
          event: troubleReported
          set: {trouble: leaderUnknown}
      """)
    let symbols = TraceSymbols()
    _ = try TextLogFixtures.events("a knows b as Berta\na knows c as Berta", mapping, symbols)
    #expect(symbols.displayName(symbols.server("b")) == "Berta")
    #expect(symbols.displayName(symbols.server("c")) == "c")
    #expect(!symbols.isDoubtful(symbols.server("b")))
  }
}
