import SafetyRules
import Testing
import TraceEvents

@Suite("A rule gives the replay and the record of terms the same answer")
struct EntryPointTests {
  private static let servers = [0, 1, 2].map { ServerID($0) }

  @Test(arguments: 0...3)
  func `Voters count alike by value and by number`(supporterCount: Int) {
    let symbols = TraceSymbols()
    let configuration = Configuration(voters: Self.servers)
    let interned = InternedVoters([symbols.configuration(configuration)], symbols)
    let supporters = Self.servers.prefix(supporterCount)
    func copy(at server: ServerID) -> LeaderCommit.Copy {
      supporters.contains(server) ? .stored(in: Term(1)) : .absent
    }
    let answers = [
      ElectionQuorum.judge(among: interned) { supporters.contains($0) },
      ElectionQuorum.judge(among: .configurations([configuration])) { supporters.contains($0) },
      LeaderCommit.judge(among: interned, in: Term(1), copy: copy),
      LeaderCommit.judge(among: .configurations([configuration]), in: Term(1), copy: copy),
    ]
    #expect(answers == Array(repeating: Support(supporterCount >= 2), count: 4))
  }

  @Test func `Unknown voters contradict no election`() {
    #expect(ElectionQuorum.judge(among: InternedVoters([], TraceSymbols())) { _ in false } == .unsupported)
  }

  @Test(arguments: 1...3)
  func `A leader's log may not end earlier than before`(length: Int) {
    let earlier = KnownLog(terms: [Term(1), Term(1)])
    let log = KnownLog(terms: Array(repeating: Term(1), count: length))
    #expect(LeadersEntries.judge(leadersLog: log, after: earlier, in: Term(1)) == Support(length >= 2))
    #expect(LeadersEntries.judge(leadersEnd: log.reach, after: earlier.reach) == Support(length >= 2))
  }

  @Test func `A commit is learned up to the leader's commit index and the verified entries`() {
    let bound = LearnedCommit.bound(leaderCommit: LogIndex(5), verified: LogIndex(3))
    #expect(LearnedCommit.judge(LogIndex(3), within: bound) == .supported)
    #expect(LearnedCommit.judge(LogIndex(4), within: bound) == .contradicted)
  }
}
