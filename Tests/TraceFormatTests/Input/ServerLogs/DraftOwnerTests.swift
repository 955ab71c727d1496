import Testing

@testable import TraceFormat

@Suite("A drafted mapping knows whose the lines of a merged log are")
struct DraftOwnerTests {
  private func draft(_ log: String) throws -> String {
    try MappingDraft(fileCount: 1) { _ throws(ReadingError) in
      LineReader(ByteSource(bytes: Array(log.utf8), name: "k.log"))
    }.text
  }

  @Test("A refused vote is no vote, an applied entry's term is not the server's, its command is its payload")
  func statements() throws {
    let log = (1...3).flatMap { n in
      [
        "2026-12-19 18:31:5\(n) [n1] replies &{Term:\(n) VoteGranted:false} to n2",
        "2026-12-19 18:31:5\(n) [n1] apply index:\(n) term:1 command:10\(n)",
      ]
    }
    let text = try draft(log.joined(separator: "\n") + "\n")
    let rules = text.split(separator: "\n").filter { !$0.hasPrefix("  #") }.joined(separator: "\n")
    #expect(!rules.contains("event: voteGranted"), "\(text)")
    #expect(!rules.contains("{currentTerm}"), "\(text)")
    #expect(text.contains("command:{payload:rest}"), "\(text)")
  }

  @Test("No server leads term 0, and a new leader need not have been a candidate", arguments: [0, 1])
  func leaders(term: Int) throws {
    let text = try draft("2026-12-19 18:31:51 INFO state: CANDIDATE -> LEADER (term=\(term))\n")
    let log = ByteSource(
      bytes: Array("2026-12-19 18:31:51 INFO state: FOLLOWER -> LEADER (term=\(term))\n".utf8))
    var test = MappingTest(
      LineReader(log), mapping: try LogMapping(yaml: Array(text.utf8), file: "draft.yaml"))
    let line = try #require(try test.next()).description
    #expect(line.hasSuffix("role=leader") && line.contains("currentTerm") == (term > 0), "\(line)")
  }

  @Test("The number of a process, which each container has, is no server where a collector names that")
  func containers() throws {
    let log = ["k1_1", "k2_1", "k1_1", "k2_1"].enumerated().map { number, name in
      "\(name)    | 2026-12-19 18:31:5\(number).176 [1] main I> RAFT: begin new election round\n"
    }
    let text = try draft(log.joined())
    #expect(text.contains("begin new election round"))
    #expect(!text.contains("[{server}]"), "\(text)")
  }

  @Test("In the log of a test coloured lines and those between dumps of a server's state name their servers")
  func testLogs() throws {
    var coloured = ["=== RUN   TestElection"]
    var dumped = coloured
    for term in 1...6 {
      for server in 0...2 {
        coloured.append(
          "\u{1b}[36m0000\(term)\(server)10 RAFT ELCT S\(server)(\(term)), voted for S\((server + term) % 3)\u{1b}[0m"
        )
        dumped += [
          "Server \(server) has voted for server \((server + term) % 3) in term \(term)", "State Follower",
          "CurrentTerm: \(term)",
          "Commit index: \(term)", "Voted for 1", "Start index 0",
        ]
      }
      coloured.append(
        "\u{1b}[36m0000\(term)910 RAFT ELCT S\(term % 3)(\(term)), became leader in term \(term)\u{1b}[0m")
      dumped.append("Server \(term % 3) became leader in term \(term)")
    }
    for log in [coloured, dumped] {
      let text = try draft(log.joined(separator: "\n") + "\n")
      #expect(text.contains("{server}") && !text.contains("file: one"), "\(text)")
    }
  }
}
