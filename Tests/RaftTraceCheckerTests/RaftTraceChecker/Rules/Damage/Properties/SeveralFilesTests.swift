import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Files of one server have no order, and what joins them may be nothing but a name.
@Suite("Clusters of one name in several files")
struct SeveralFilesTests {
  private static let names = ["8211f1d0f64f3269", "91bc3c398fb3c146", "fd422379fda50e48"]

  private func check(_ files: [String]) throws -> CheckReport {
    let sources = files.enumerated().map { number, log in
      ByteSource(bytes: Array((log + "\n").utf8), name: "run\(number + 1).log")
    }
    return try TestTrace(sources: sources).check()
  }

  /// What a run in which new servers elect a leader in term 2 prints; the servers in `older` were there before.
  private func run(leader: Int, older: Set<Int> = [], day: String = "07") -> String {
    var lines = Self.names.enumerated().map { number, name in
      let (term, last) = older.contains(number) ? (2, 5) : (0, 0)
      return
        "newRaft \(name) [peers: [], term: \(term), commit: \(last), applied: \(last), lastindex: \(last), "
        + "lastterm: \(term)]"
    }
    lines += Self.names.indices.filter { $0 != leader }.map { voter in
      "\(Self.names[voter]) [logterm: 1, index: 3, vote: 0] cast MsgVote for \(Self.names[leader]) "
        + "[logterm: 1, index: 3] at term 2"
    }
    lines.append("\(Self.names[leader]) became leader at term 2")
    return lines.map { "2031-03-\(day) 10:00:01.000001 I | raft: \($0)" }.joined(separator: "\n")
  }

  @Test("Files in each of which all servers start empty belong to two clusters")
  func twoRuns() throws {
    expectNoAlarm(try check([run(leader: 0), run(leader: 1, day: "08")]))
  }

  @Test("If one server kept its state, the others have lost their votes")
  func wipedMajority() throws {
    let found = try check([run(leader: 0), run(leader: 2, older: [1], day: "08")]).violated
    #expect(found.contains(.electionSafety))
  }

  @Test("Servers of one name, each alone in its file, are not checked against each other")
  func loneServers() throws {
    func log(term: Int) -> String {
      "2031-03-07 10:00:01.000001 I | raft: newRaft 8e9e05c52164694d [peers: [8e9e05c52164694d], term: \(term), "
        + "commit: 70, applied: 70, lastindex: 70, lastterm: \(term)]"
    }
    expectNoAlarm(try check([log(term: 8), log(term: 3)]))
  }
}
