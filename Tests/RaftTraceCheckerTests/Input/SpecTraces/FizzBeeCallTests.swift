import RaftTraceChecker
import Testing
import TraceFormat

@Suite("FizzBee's calls as messages")
struct FizzBeeCallTests {
  /// An `error-graph.json` of three servers.
  private struct Path {
    var servers = Array(
      repeating: [
        "term": "0", "mode": "'Follower'", "votedFor": "null", "log": "[[0,0]]", "commitIndex": "0",
      ], count: 3)
    var links: [String] = []

    init() { add("Init") }

    mutating func add(
      _ name: String, thread: Int = 0, _ changes: [Int: [String: String]] = [:], calls: [String] = []
    ) {
      for (server, fields) in changes { servers[server].merge(fields) { _, new in new } }
      let roles = servers.enumerated().map { number, fields in
        let members = fields.map { "'\($0.key)':\($0.value)" }.sorted().joined(separator: ",")
        return "{'ref_string':'N#\(number)','fields':{\(members)}}"
      }
      statements[thread] += 1
      let threads = statements.enumerated().map { "{'id':\($0.offset),'stack':[{'pc':'\($0.element)'}]}" }
      let node = "{'roles':[\(roles.joined(separator: ","))],'threads':[\(threads.joined(separator: ","))]}"
      links.append("{'Node':\(node),'Name':'\(name)','Messages':[\(calls.joined(separator: ","))]}")
    }

    func check() throws -> (verdict: Verdict, events: [TraceEvent]) {
      let text = "[\(links.joined(separator: ",\n"))]".replacing("'", with: "\"")
      let result = try TraceChecker.check(sources: [ByteSource(bytes: Array(text.utf8))])
      let behavior = try #require(result.report.recording.behaviors.values.first)
      return (result.verdict, behavior.states.dropFirst().flatMap(\.events))
    }

    private var statements = [0, 0]
  }

  private func call(_ function: String, to callee: Int = 1, _ arguments: KeyValuePairs<String, String>)
    -> String
  {
    let values = arguments.map { "{'name':'\($0.key)','value':'\($0.value)'}" }.joined(separator: ",")
    return "{'sender':'N#0','receivers':['N#\(callee)'],'name':'\(function)','values':[\(values)]}"
  }

  private func success(_ function: String) -> String {
    "{'sender':'N#0','receivers':['N#1'],'name':'\(function)','is_return':true,'values':[{'value':'True'}]}"
  }

  private func state(_ mode: String, term: Int = 1, vote: Int = 0) -> [String: String] {
    ["term": "\(term)", "mode": "'\(mode)'", "votedFor": "'N\(vote)'"]
  }

  private var campaign: Path {
    var path = Path()
    path.add("N#0.Timeout", [0: state("Candidate")])
    return path
  }

  private var election: Path {
    var path = campaign
    let request = call(
      "on_request_vote", ["candidateLastLogIndex": "1", "last_log_term": "0", "candidateTerm": "1"])
    path.add("thread-0", [1: state("Follower")], calls: [request, success("on_request_vote")])
    path.add("thread-0", [0: state("Leader")])
    return path
  }

  @Test("The callee changes between the receipt and the reply, and the sentinel is not counted")
  func exchange() throws {
    let events = try election.check().events.filter { $0.position.line == 3 }
    #expect(
      events.map(\.kind.name.rawValue) == [
        "messageSent", "messageReceived", "observed", "voteGranted", "messageSent", "messageReceived",
      ])
    #expect(events.compactMap(\.rpc) == [1, 1, 1, 1])
    let request = RequestVoteRequest(
      lastLogIndex: .known(.zero), lastLogTerm: .known(.zero), isLeadershipTransfer: .unknown)
    #expect(events.first?.kind.message?.body == .requestVoteRequest(request))
    #expect(events.first?.kind.message?.term == .known(Term(1)))
    #expect(events.last?.kind.message?.term == .unknown)
  }

  @Test("A call of the role itself, or of another function, is no message")
  func otherCalls() throws {
    var path = campaign
    path.add("thread-0", calls: [call("RequestVote", to: 0, ["term": "1"]), call("Ping", [:])])
    #expect(try path.check().events.compactMap(\.kind.message) == [])
  }

  @Test("A candidate must not send AppendEntries, even without an effect")
  func wrongSender() throws {
    var path = campaign
    path.add("thread-0", calls: [call("AppendEntries", ["term": "1"])])
    #expect(try path.check().verdict == .violates)
  }

  @Test("A vote may be returned after the voter has left its term")
  func lateReply() throws {
    var path = campaign
    path.add("thread-0", [1: state("Follower")], calls: [call("RequestVote", ["term": "1"])])
    path.add("N#1.Timeout", thread: 1, [1: state("Candidate", term: 2, vote: 1)])
    path.add("thread-0", calls: [success("RequestVote")])
    path.add("thread-0", [0: state("Leader")])
    #expect(try path.check().verdict == .conforms)
  }

  @Test("A function may be interrupted before it adopts the request's term")
  func lateReceipt() throws {
    var path = election
    path.add("N#0.Heartbeat", calls: [call("AppendEntries", to: 2, ["term": "1"])])
    path.add("N#2.Timeout", thread: 1, [2: state("Candidate", vote: 2)])
    #expect(try path.check().verdict == .conforms)
  }

  @Test(
    "An atomic action appends before its call and commits after the return", arguments: ["[(1, 7)]", "[7]"])
  func atomicAction(entries: String) throws {
    var path = election
    let log = "[[0,0],[1,7]]"
    let request = call(
      "AppendEntries", ["term": "1", "prevLogIndex": "0", "prevLogTerm": "0", "entries": entries])
    path.add(
      "N#0.Submit", [0: ["log": log, "commitIndex": "1"], 1: ["log": log]],
      calls: [request, success("AppendEntries")])
    let result = try path.check()
    #expect(result.verdict == .conforms)
    #expect(
      result.events.suffix(7).map(\.kind.name.rawValue) == [
        "entriesAppended", "messageSent", "messageReceived", "entriesAppended", "messageSent",
        "messageReceived", "committed",
      ])
  }
}
