import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Mappings drafted from real logs, used as they are")
struct RealDraftTests {
  /// How many terms have a leader, by the words of the log alone; dqlite names no term there.
  @Test(
    "No false alarm, and the leaders that the log shows", .long,
    arguments: [
      ("etcd-3.5/s2-kill9-leader", 4), ("hashicorp-1.7/s2-kill9-leader", 3),
      ("ovsdb-3.1/s3-partition-leader", 3),
      ("rabbitmq-3.10/s2-kill9-leader", 3), ("pysyncobj/s2-kill9-leader", 4),
      ("nats-2.15/s2-kill9-leader", 3),
      ("dqlite/s2-kill9-leader", 0),
    ])
  func conformingRuns(_ scenario: String, termCount: Int) throws {
    let files = RealCluster(scenario).logs
    let draft = try MappingDraft(fileCount: files.count) { number throws(ReadingError) in
      LineReader(try ByteSource(path: files[number]))
    }
    let mapping = try LogMapping(yaml: Array(draft.text.utf8), file: "draft.yaml")
    let symbols = TraceSymbols()
    // Named, not guessed: the mapping that comes with the package would take more lines.
    var input = try TraceInput(
      sources: files.map { try ByteSource(path: $0) }, format: .mapped(mapping), table: FormatTable(),
      symbols: symbols)
    var checker = TraceChecker(symbols: symbols)
    var terms: Set<Term> = []
    input.forEachBatch { events, batch in
      checker.consider(events, in: batch)
      terms.formUnion(
        events.filter { $0.kind == .roleChanged(.leader) }.compactMap(\.observation.currentTerm.value))
    }
    expectNoAlarm(checker.finish())
    #expect(terms.count == termCount)
  }
}
