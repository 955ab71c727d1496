import RaftTraceTestSupport
import Testing

@Suite("States are read in the words that their authors print", .long, .serialized)
struct StateSpellingTests {
  private typealias State = (id: Int, term: Int, role: String, vote: Int, commit: Int, log: [Int])

  /// In the faulty run, server 2 is elected without the entry that server 1 has committed.
  private static func states(isFaulty: Bool) -> [State] {
    let kept = isFaulty ? [] : [1]
    return [
      (1, 0, "follower", -1, 0, []), (2, 0, "follower", -1, 0, []), (3, 0, "follower", -1, 0, []),
      (1, 1, "candidate", 1, 0, []), (2, 1, "follower", 1, 0, []), (1, 1, "leader", 1, 0, []),
      (1, 1, "leader", 1, 0, [1]), (2, 1, "follower", 1, 0, kept), (1, 1, "leader", 1, 1, [1]),
      (2, 2, "candidate", 2, 0, kept), (3, 2, "follower", 2, 0, []), (2, 2, "leader", 2, 0, kept),
      (2, 2, "leader", 2, 0, kept + [2]), (3, 2, "follower", 2, 0, kept + [2]),
      (2, 2, "leader", 2, kept.count + 1, kept + [2]),
    ]
  }

  private static func line(_ state: State, as form: String) -> String {
    let entries = state.log.map { "{Term:\($0) Command:4\($0)}" }.joined(separator: " ")
    let pairs = state.log.map { "(\($0),4\($0)) " }.joined()
    let values = [
      "#ID": "\(state.id)", "#TERM": "\(state.term)", "#ROLE": state.role, "#VOTE": "\(state.vote)",
      "#COMMIT": "\(state.commit)", "#LOG": "[\(entries)]", "#PAIRS": pairs, "#COUNT": "\(state.log.count)",
      "#LAST": "\(state.log.last ?? 0)",
    ]
    return values.reduce(form) { $0.replacing($1.key, with: $1.value) }
  }

  private func check(_ lines: [String], _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace check --details \(options) run.log")
  }

  private func lines(_ form: String, isFaulty: Bool) -> [String] {
    Self.states(isFaulty: isFaulty).map { Self.line($0, as: form) }
  }

  private static let forms = [
    "10:15:01.000 [Id: #ID, Term: #TERM] State: #ROLE. Voted For: #VOTE. Commit Index: #COMMIT. Log: #LOG.",
    "server #ID is #ROLE, current term: #TERM, voted for #VOTE, commit index is #COMMIT, log: #LOG",
    "node #ID: role = #ROLE, current term = #TERM, voted for = #VOTE, commit index = #COMMIT, "
      + "last log index = #COUNT, last log term = #LAST",
    "S#ID #ROLE term #TERM voted for #VOTE commit index #COMMIT log length #COUNT",
    "[S#ID][T#TERM][#ROLE] votedFor:#VOTE commit:#COMMIT log:#LOG",
    "{Node #ID}'s state is {state #ROLE,term #TERM,votedFor #VOTE,commitIndex #COMMIT,log #LOG}",
    "me[#ID] state[#ROLE] term[#TERM] votedFor[#VOTE] commitIndex[#COMMIT] log#LOG",
    #"level=info msg="node #ID is #ROLE, current term: #TERM, voted for: #VOTE, commit index: #COMMIT, log: #LOG""#,
    "com.example.Node@1b6d3586[id=#ID,role=#ROLE,currentTerm=#TERM,votedFor=#VOTE,commitIndex=#COMMIT,log=#LOG]",
    "Node #ID is #ROLE in term #TERM, voted for #VOTE, commit index #COMMIT, log #LOG",
    "<Node #ID #ROLE term=#TERM voted_for=#VOTE commit_index=#COMMIT log=#LOG>",
    "2024/05/01 10:15:01 #ID #ROLE term=#TERM votedFor=#VOTE commitIndex=#COMMIT log=#LOG",
    "Server #ID state=#ROLE term=#TERM votedFor=#VOTE commitIndex=#COMMIT len(log)=#COUNT",
    "--- Node #ID ---\nState: #ROLE\nCurrent Term: #TERM\nVoted For: #VOTE\nCommit Index: #COMMIT\nLog: #LOG",
    "Node #ID state:\n  role: #ROLE\n  term: #TERM\n  voted_for: #VOTE\n  commit_index: #COMMIT\n  log: #LOG",
  ]

  @Test(arguments: forms, [false, true])
  func `Each form gives the verdict, from the vote and the commit index too`(form: String, isFaulty: Bool)
    throws
  {
    let outcome = try check(lines(form, isFaulty: isFaulty))
    #expect(outcome.status == (isFaulty ? 1 : 0), "\(outcome)")
    #expect(outcome.words.contains("as vote") && outcome.words.contains("as commit index"), "\(outcome)")
  }

  @Test(arguments: [
    "node 3 is follower, term 2, voted for 2, log: [{Term:1 Command:41}], wants to commit 7",
    "node 3 is follower, term 2, voted for 2, log: [{Term:1 Command:41}], leader commit 7",
    "node 3 is follower, term 2, voted for 2, log: [{Term:1 Command:41}], will commit 7",
    "node 3 lost leader, term 2, voted for 2, commit index 0",
    "node 3 follows leader 2, term 2, voted for 2, commit index 0",
  ])
  func `Words about a message or another server are no part of the state`(line: String) throws {
    var all = lines(Self.forms[1], isFaulty: false)
    all.insert(line, at: 13)
    let outcome = try check(all)
    #expect(outcome.status != 1 && !outcome.words.contains("probably"), "\(outcome)")
  }

  @Test func `An unknown name of several words is reported with the option that reads it`() throws {
    let all = lines(
      "node #ID is #ROLE, term #TERM, voted for #VOTE, committed up to #COMMIT, log #LOG", isFaulty: true)
    let outcome = try check(all)
    #expect(outcome.words.contains("--field 'commit=committed up to'"), "\(outcome)")
    #expect(try check(all, "--field 'commit=committed up to'").status == 1)
  }

  @Test func `Entries without brackets around them are not taken for their first`() throws {
    let form = "Node #ID role=#ROLE term=#TERM votedFor=#VOTE commitIndex=#COMMIT log: #PAIRS"
    let outcome = try check(lines(form, isFaulty: false))
    #expect(outcome.status == 2 && outcome.words.contains("“log” could not be read"), "\(outcome)")
  }

  @Test func `A damaged value in a sentence is not passed`() throws {
    var all = lines(Self.forms[1], isFaulty: false)
    all[8] = all[8].replacing("commit index is 1", with: "commit index is NaN")
    let outcome = try check(all)
    #expect(outcome.status == 2 && outcome.words.contains("“commit index” could not be read"), "\(outcome)")
  }

  @Test func `Doubtful states get no advice on mappings or hosts`() throws {
    let numbered = lines("node=#ID term=#TERM role=#ROLE vote=#VOTE commit=#COMMIT log=#LOG", isFaulty: false)
      .map {
        $0.replacing("follower", with: "0").replacing("candidate", with: "1").replacing("leader", with: "2")
      }
    let guess = try check(numbered)
    #expect(guess.words.contains("were guessed"), "\(guess)")
    let restart = try Sandbox().run("raft-trace explain UnloggedRestart")
    for outcome in [guess, restart] {
      #expect(!["mapping", "{life}", "host"].contains { outcome.words.contains($0) }, "\(outcome)")
    }
  }
}
