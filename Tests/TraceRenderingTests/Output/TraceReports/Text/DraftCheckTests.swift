import RaftTraceChecker
import Testing
import TraceFormat
import TraceRendering

@Suite("A drafted mapping accuses no correct run, and still shows what lines say in plain words")
struct DraftCheckTests {
  /// Drafts a mapping for one log, and checks the log by it as it is.
  private func violated(_ log: String) throws -> (properties: [PropertyKind], draft: MappingDraft) {
    let source = { ByteSource(bytes: Array(log.utf8), name: "lab.log") }
    let draft = try MappingDraft(fileCount: 1, judge: { DraftCheck($0) }) { _ throws(ReadingError) in
      LineReader(source())
    }
    let mapping = try LogMapping(yaml: Array(draft.text.utf8), file: "draft.yaml")
    let result = try TraceChecker.check(
      sources: [source()], options: CheckOptions(reading: ReadingOptions(format: .mapped(mapping))))
    return (result.report.properties.filter { $0.status == .violated }.map(\.kind), draft)
  }

  /// An election of five servers, of which `leader` wins the term.
  private func election(_ term: Int, _ leader: Int, _ end: String = "") -> String {
    let voter = leader + 2
    return """
      05:06:07 [\(leader)] starting election for term \(term)
      05:06:07 [\(voter)] Granting Vote to \(leader) at term \(term)
      05:06:07 [\(leader)] <- \(voter) Got vote
      05:06:07 [\(leader)] became leader in term \(term)\(end)

      """
  }

  private let start = (0..<5).map { "05:06:06 [\($0)] Started with term 0\n" }.joined()

  @Test("Two leaders of a term are reported, and the draft says so")
  func leaders() throws {
    let (properties, draft) = try violated(start + election(1, 0) + election(2, 1) + election(2, 2))
    #expect(properties.contains(.electionSafety))
    #expect(
      draft.text.contains(
        "ElectionSafety: server 1 and server 2 were both elected leader in term 2 (lab.log:"))
  }

  @Test("Leaders that may be of two groups are reported, and the draft says how to separate them")
  func groups() throws {
    let log = start + election(1, 0) + election(2, 1, ", peers p1") + election(2, 2, ", peers p2")
    let (properties, draft) = try violated(log)
    #expect(properties == [.electionSafety])
    #expect(draft.text.contains("capture their IDs with {group}"))
  }

  @Test("Each test of a file has a cluster of its own")
  func tests() throws {
    let log = (0..<3).map { "=== RUN   Test\($0)\n" + start + election(1, $0) }.joined()
    let (properties, draft) = try violated(log)
    #expect(properties.isEmpty)
    #expect(draft.warnings.isEmpty)
  }
}
