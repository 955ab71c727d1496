import RaftTraceTestSupport
import Testing

@testable import TraceFormat

@Suite("Native format: the log in an observation")
struct ObservedLogTests {
  private func line(_ members: String) -> String {
    #"{"event":"observed","server":"n1","after":{\#(members)}}"#
  }

  private func read(_ states: [String]) -> NativeReading {
    NativeReading(NativeReading.header + "\n" + states.map { line($0) + "\n" }.joined())
  }

  private func writer(for reading: NativeReading) -> NativeTraceWriter {
    NativeTraceWriter(symbols: reading.symbols, dialect: reading.dialect, fileName: NativeReading.name)
  }

  @Test(arguments: [
    (#""log":[1, 1, 2]"#, #""lastLogIndex":3,"lastLogTerm":2,"snapshotIndex":0,"log":[1,1,2]"#),
    (#""log":[]"#, #""lastLogIndex":0,"lastLogTerm":0,"snapshotIndex":0,"log":[]"#),
    (#""log":[],"snapshotIndex":4"#, #""lastLogIndex":4,"snapshotIndex":4,"log":[]"#),
    (
      #""log":[{"term":3,"payload":"x"}],"snapshotTerm":2,"snapshotIndex":4"#,
      #""lastLogIndex":5,"lastLogTerm":3,"snapshotIndex":4,"snapshotTerm":2,"log":[{"index":5,"term":3,"payload":"x"}]"#
    ),
    (#""log":[{"index":7,"term":3}]"#, #""lastLogIndex":7,"lastLogTerm":3,"log":[{"index":7,"term":3}]"#),
  ])
  func isCompletedAndWritten(given: String, canonical: String) throws {
    let reading = read([given])
    var output = writer(for: reading)
    output.write(reading.events)
    let text = String(decoding: output.takeBytes(), as: UTF8.self)
    #expect(text.hasPrefix(#"{"format":"raft-trace","version":10"#))
    #expect(text.hasSuffix(line(canonical) + "\n"), "\(text)")
    #expect(NativeReading(text).events == reading.events)
    let schema = try JSONSchema(try PackageFile.text("Documentation/trace-format.schema.json"))
    #expect(schema.accepts(try JSONValue(line(given))))
  }

  @Test func survivesTheCachesAndATakenHeader() {
    let end = #""lastLogIndex":2,"lastLogTerm":2,"snapshotIndex":0"#
    let reading = read([end, #""log":[1,2]"#, #""log":[1,2]"#, #""log":[2,2]"#, end])
    let firstTerms: [UInt64?] = reading.events.map { $0.observedLog?.entries.first?.term.value?.rawValue }
    #expect(firstTerms == [nil, 1, 1, 2, nil])
    var output = writer(for: reading)
    var bytes = output.takeBytes()
    output.write(reading.events)
    bytes += output.takeBytes()
    #expect(NativeReading(bytes).events == reading.events)
  }

  @Test func isIndependentOfTheVolatileState() throws {
    let original = try #require(read([#""log":[1]"#]).events.first)
    var event = original
    event.volatileState = VolatileState(progress: [])
    #expect(event.observedLog == original.observedLog)
    event.observedLog = nil
    #expect(event.volatileState != nil)
  }

  @Test(arguments: [
    (#""log":[1],"lastLogIndex":2"#, #"t.ndjson:2:50: found a "log" that ends at index 1, expected index 2"#),
    (#""log":[1],"lastLogTerm":2"#, "ends in term 1, expected term 2"),
    (#""log":[1,{"index":3}]"#, #"t.ndjson:2:53: found the index 3 in "log", expected 2"#),
    (#""log":[{"index":0}]"#, "indices begin at 1"),
    (#""log":[{"index":7}],"snapshotIndex":4"#, "expected 5, because the list begins after"),
    (#""log":[2],"snapshotTerm":1"#, "without a snapshot"),
    (#""log":[1],"snapshotIndex":18446744073709551615"#, "an entry after the index"),
  ])
  func aContradictionIsNamed(members: String, expected: String) throws {
    let complaint = try #require(NativeReading.complaint(line(members)))
    #expect(complaint.contains(expected), "\(complaint)")
  }
}
