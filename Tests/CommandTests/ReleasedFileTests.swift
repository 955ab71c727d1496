import RaftTraceTestSupport
import Testing

@Suite("Files that the first release wrote keep their meaning", .serialized)
struct ReleasedFileTests {
  @Test(
    "They are read whole, and get the verdict and the violated properties that the release reported",
    arguments: [
      ("converted-logs", "converted-logs.ndjson"), ("converted-history", "converted-history.ndjson"),
      ("minimized", "minimized.ndjson"), ("simulated", "simulated.ndjson"),
      ("drafted", "--mapping drafted.yaml ../../../Documentation/Mappings/n[123].log"),
    ])
  func sameVerdict(name: String, arguments: String) throws {
    let outcome = try Sandbox().run(
      "cd -P Tests/Fixtures/Released && raft-trace check --output json \(arguments)")
    let now = try JSONValue(outcome.output)
    let released = try JSONValue(PackageFile.text("Tests/Fixtures/Released/\(name).json"))
    #expect(outcome.errors == "")
    for key in ["schema", "verdict", "events", "servers", "files"] {
      #expect(released[key] != nil && now[key] == released[key], "\(key)")
    }
    #expect(violated(in: now).isSuperset(of: violated(in: released)))
  }

  private func violated(in report: JSONValue) -> Set<String> {
    guard case .array(let violations) = report["violations"] else { return [] }
    return Set(violations.map { "\($0["property"] ?? .null)" })
  }
}
