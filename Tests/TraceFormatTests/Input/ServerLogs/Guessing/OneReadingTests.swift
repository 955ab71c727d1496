import RaftTraceTestSupport
import Testing

@testable import TraceFormat

@Suite("An unknown log has one reading")
struct OneReadingTests {
  private static let fixtures =
    PackageFile.names(in: "Tests/Fixtures/Input/UnmappedLogs") { $0 != "PROVENANCE.md" }.map {
      ["Tests/Fixtures/Input/UnmappedLogs/\($0)"]
    }
    + (1...2).map { ["Documentation/Guides/Lab/run-\($0).log"] }
    + [(1...3).map { "Documentation/Mappings/n\($0).log" }]

  private func source(_ logs: [String], _ number: Int) -> ByteSource {
    ByteSource(bytes: Array(logs[number].utf8), name: "n\(number + 1).log")
  }

  private func read(_ logs: [String], table: FormatTable = FormatTable(), format: InputFormat? = nil) throws
    -> [String]
  {
    let symbols = TraceSymbols()
    var input = try TraceInput(
      sources: logs.indices.map { source(logs, $0) }, format: format, table: table, symbols: symbols)
    var all: [String] = []
    input.forEachBatch { events, _ in all += events.map { "\(symbols[$0.group]) \(symbols[$0.server]) \($0)" }
    }
    return all
  }

  private func draft(_ logs: [String]) throws -> LogMapping {
    let draft = try MappingDraft(fileCount: logs.count) { LineReader(source(logs, $0)) }
    return try LogMapping(yaml: Array(draft.text.utf8), file: "draft.yaml")
  }

  /// The events of a log, as `formats --test` shows them.
  private func events(_ log: String, _ mapping: LogMapping = LogGuess.format) throws -> [String] {
    var test = MappingTest(LineReader(source([log], 0)), mapping: mapping)
    var all: [String] = []
    while let line = try test.next() {
      if case .events(let events, _) = line.reading {
        all += events.map { $0.replacing(/message\.|after\./, with: "") }
      }
    }
    return all
  }

  @Test(arguments: TestScale.sample(fixtures))
  func `The unedited draft gives the events of the guess`(paths: [String]) throws {
    let logs = try paths.map { try PackageFile.text($0) }
    let isStates = paths[0].hasSuffix("states.jsonl")
    let guessed = try read(logs, format: isStates ? .mapped(LogGuess.format) : nil)
    #expect(guessed.count > 1)
    #expect(try read(logs, table: FormatTable(mappings: [draft(logs)])) == guessed)
  }

  private static let savings: [String: @Sendable (String) -> String] = [
    "semicolons": { $0.hasPrefix("time") ? $0.replacing(",", with: ";") : $0.replacing("}\n", with: "};\n") },
    "tabs": { $0.replacing(",", with: $0.hasPrefix("time") ? "\t" : ",\t") },
    "capitals": { $0.uppercased().replacing(/N(\d)/) { "n\($0.1)" } },
    "title": { "My third run\n" + $0 },
    "empty rows": { $0.replacing("\n", with: $0.hasPrefix("time") ? "\n,,,,\n\n" : "\n\n") },
    "byte order mark": { "\u{feff}" + $0 },
    "CRLF": { $0.replacing("\n", with: "\r\n") },
    "no final newline": { String($0.dropLast()) },
  ]

  @Test(arguments: TestScale.sample(["events.csv", "states.jsonl"]), savings.keys.sorted())
  func `Named fields are read however the file was saved`(name: String, saving: String) throws {
    let clean = try PackageFile.text("Tests/Fixtures/Input/UnmappedLogs/\(name)")
    let save = try #require(Self.savings[saving])
    let expected = try events(clean)
    #expect(expected.count { $0.contains(/currentTerm=. role=leader/) } == 2)
    #expect(try events(save(clean)) == expected)
    #expect(try read([save(clean)]).count == expected.count)
  }

  @Test(arguments: [
    ("S1 -> S0 Append", "messageSent server=S1 to=S0 type=AppendEntriesRequest"),
    ("n1 sends RequestVote to n2", "messageSent server=n1 to=n2 type=RequestVoteRequest"),
    ("Node 1 requesting vote from 2", "messageSent server=1 to=2 type=RequestVoteRequest"),
    (
      "S0 <- S2 Got vote for T1",
      "messageReceived server=S0 from=S2 term=1 type=RequestVoteResponse voteGranted=true"
    ),
    (
      "n2 rejected AppendEntries from n1 in term 4",
      "messageReceived server=n2 from=n1 type=AppendEntriesRequest"
    ),
    (
      "n2 -> n1 AppendEntriesReply success=false",
      "messageSent server=n2 to=n1 type=AppendEntriesResponse success=false"
    ),
    ("n1 RequestVote to n2 failed", nil), ("n1 received no heartbeat from n2", nil),
    ("n1 resets heartbeat timer to 150", nil),
  ])
  func `A printed message has its ends and its type`(line: String, event: String?) throws {
    #expect(try events(line + "\n").first == event)
  }

  @Test(arguments: ["\n", " "])
  func `A return in a Mermaid diagram answers the latest call`(separator: String) throws {
    let diagram = try PackageFile.text("Tests/Fixtures/Input/UnmappedLogs/calls.mmd").replacing(
      "\n", with: separator)
    #expect(
      try events(diagram + "\n").compactMap { $0.firstMatch(of: /type=(.*)/)?.1 } == [
        "RequestVoteRequest", "RequestVoteResponse voteGranted=true", "AppendEntriesRequest",
        "AppendEntriesResponse success=false",
      ])
  }

  @Test func `Servers may have plain names, and t may be a time`() throws {
    let leaders = try events(PackageFile.text("Tests/Fixtures/Input/UnmappedLogs/names.log")).filter {
      $0.hasSuffix("=leader")
    }
    #expect(
      leaders == [
        "roleChanged server=alice currentTerm=1 role=leader",
        "roleChanged server=bob currentTerm=2 role=leader",
      ])
  }

  @Test func `A rule of the user's own reads other words, and one that needs line formats is refused`() throws
  {
    let yaml = """
      mapping: mine
      title: mine
      lines: auto
      rules:
        - line: "{server} reigns in era {currentTerm} {_}"
          event: roleChanged
          set: {role: leader}

      """
    let mapping = try LogMapping(yaml: Array(yaml.utf8), file: "m.yaml")
    #expect(
      try events("05:06:07 k7 reigns in era 4 at last\n", mapping) == [
        "roleChanged server=k7 currentTerm=4 role=leader"
      ])
    let error = #expect(throws: MappingError.self) {
      try LogMapping(yaml: Array((yaml + "    group: a\n").utf8), file: "m.yaml")
    }
    #expect(error?.description.contains("templates under lines") == true)
  }
}
