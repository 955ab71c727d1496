import RaftTraceTestSupport
import Testing

@Suite("Files that earlier releases wrote keep their meaning", .long, .serialized)
struct ReleasedFileTests {
  @Test(
    "They are read whole, and get the verdict and the violated properties that the release reported",
    arguments: [
      ("converted-logs", "converted-logs.ndjson"), ("converted-history", "converted-history.ndjson"),
      ("minimized", "minimized.ndjson"), ("simulated", "simulated.ndjson"),
      ("converted-states", "converted-states.itf.json"), ("converted-wipe", "converted-wipe.ndjson"),
      ("minimized-wipe", "minimized-wipe.ndjson"), ("converted-restore", "converted-restore.ndjson"),
      ("converted-behavior", "converted-behavior.ndjson"),
      ("minimized-behavior", "minimized-behavior.ndjson"),
      ("converted-states-5", "converted-states-5.ndjson"),
      ("minimized-states-5", "minimized-states-5.ndjson"),
      ("converted-states-6", "converted-states-6.ndjson"),
      ("converted-states-7", "converted-states-7.ndjson"),
      ("converted-errors-7", "converted-errors-7.ndjson"),
      ("converted-messages-8", "converted-messages-8.ndjson"),
      ("minimized-excerpt-8", "minimized-excerpt-8.ndjson"),
      ("minimized-excerpt-9", "minimized-excerpt-9.ndjson"),
      ("minimized-messages-9", "minimized-messages-9.ndjson"),
      ("minimized-printed-9", "minimized-printed-9.ndjson"),
      ("converted-printed-30d543e9", "converted-printed-30d543e9.ndjson"),
      ("converted-printed-c6d08cd8", "converted-printed-c6d08cd8.ndjson"),
      ("converted-logs-c6d08cd8", "converted-logs-c6d08cd8.ndjson"),
      ("minimized-c6d08cd8", "minimized-c6d08cd8.ndjson"),
      ("minimized-fall-c6d08cd8", "minimized-fall-c6d08cd8.ndjson"),
      ("converted-voters-10", "converted-voters-10.ndjson"),
      ("converted-export", "converted-export.ndjson"), ("converted-test", "converted-test.ndjson"),
      ("converted-server-logs", "converted-server-logs.ndjson"),
      ("drafted", "--mapping drafted.yaml ../../../Documentation/Mappings/n[123].log"),
      ("drafted-818a40e2", "--mapping drafted-818a40e2.yaml ../../../Documentation/Mappings/n[123].log"),
      ("drafted-30d543e9", "--mapping drafted-30d543e9.yaml ../../../Documentation/Mappings/n[123].log"),
      ("drafted-c6d08cd8", "--mapping drafted-c6d08cd8.yaml ../../../Documentation/Mappings/n[123].log"),
    ])
  func sameVerdict(name: String, arguments: String) throws {
    let outcome = try Sandbox().run(
      "cd -P Tests/Fixtures/Released && raft-trace check --json \(arguments)")
    let now = try JSONValue(outcome.output)
    let released = try JSONValue(PackageFile.text("Tests/Fixtures/Released/\(name).json"))
    #expect(outcome.errors == "")
    for key in ["schema", "verdict", "events", "servers", "files"] {
      #expect(keeps(released[key], in: now[key]), "\(key)")
    }
    if let state = released["state"] { #expect(now["state"] == state) }
    #expect(violated(in: now).isSuperset(of: violated(in: released)))
    #expect(lostKeys(of: released["situations"], in: now["situations"]) == [])
  }

  @Test("The situation of a test keeps its sentence", arguments: ["check", "stats"])
  func situationOfTest(command: String) throws {
    let outcome = try Sandbox().run(
      "raft-trace \(command) --json Tests/Fixtures/Released/converted-test.ndjson")
    #expect(outcome.output.contains(#""says": "The last known leader is server 2 (term 1).""#))
  }

  /// The paths of the keys that a value has lost; lists are compared by their first elements.
  private func lostKeys(of old: JSONValue?, in new: JSONValue?) -> [String] {
    switch (old, new) {
    case (.object(let old)?, .object(let new)?):
      old.flatMap { key, value in
        new[key] == nil ? [key] : lostKeys(of: value, in: new[key]).map { "\(key).\($0)" }
      }
    case (.array(let old)?, .array(let new)?): lostKeys(of: old.first, in: new.first)
    default: []
    }
  }

  /// Whether a value is unchanged, except that its objects may have further keys.
  private func keeps(_ old: JSONValue?, in new: JSONValue?) -> Bool {
    switch (old, new) {
    case (.object(let members)?, .object?): members.allSatisfy { keeps($0.value, in: new?[$0.key]) }
    case (.array(let old)?, .array(let new)?):
      old.count == new.count && zip(old, new).allSatisfy { keeps($0, in: $1) }
    default: old != nil && old == new
    }
  }

  private func violated(in report: JSONValue) -> Set<String> {
    guard case .array(let violations) = report["violations"] else { return [] }
    return Set(violations.map { "\($0["property"] ?? .null)" })
  }
}
