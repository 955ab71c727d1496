import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Checking on other threads changes no result")
struct ThreadedCheckTests {
  private func check(_ bytes: [UInt8], usesThreads: Bool) throws -> CheckResult {
    var options = CheckOptions()
    options.usesThreads = usesThreads
    return try TraceChecker.check(sources: [ByteSource(bytes: bytes, name: "t.ndjson")], options: options)
  }

  private func trace(of model: RaftModel, steps: Int) -> [UInt8] {
    var options = SimulationOptions()
    options.stepMaximum = steps
    options.stopsAtViolation = false
    var simulator = Simulator(model, options)
    let symbols = TraceSymbols()
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(simulator.state)
    while let step = simulator.next() { trace.record(step) }
    var writer = NativeTraceWriter(symbols: symbols, dialect: BehaviorTrace.dialect)
    for event in trace.events { writer.write(event) }
    return writer.takeBytes()
  }

  @Test(
    "Long runs of faulty rules", .long, arguments: ["vote-twice", "commit-no-quorum", "vote-for-old-term"])
  func longRun(mutation: String) throws {
    let bytes = trace(of: try #require(MutationCatalogue.named(mutation)).model, steps: 5000)
    let one = try check(bytes, usesThreads: false)
    let several = try check(bytes, usesThreads: true)
    #expect(one.report.events > 5000)
    #expect(one.verdict == .violates)
    #expect("\(several.report.properties)" == "\(one.report.properties)")
    #expect(several.report.conformance?.facts == one.report.conformance?.facts)
    #expect(several.report.conformance?.refutationCount == one.report.conformance?.refutationCount)
    #expect(several.violations == one.violations)
    #expect(several.diagnosis.warnings == one.diagnosis.warnings)
    #expect(
      several.diagnosis.statistics?.groups.map(\.history.leaderships)
        == one.diagnosis.statistics?.groups.map(\.history.leaderships))
  }

  @Test(arguments: [false, true])
  func `Sequels run in order, before the symbols change`(usesThreads: Bool) throws {
    let lines =
      [#"{"format":"raft-trace","version":1,"dialect":{"isComplete":true}}"#]
      + (0..<12_000).map { #"{"event":"observed","server":"n\#($0 / 5000)"}"# }
    let symbols = TraceSymbols()
    let source = ByteSource(bytes: Array(lines.joined(separator: "\n").utf8))
    var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
    var staged: [[Int]] = []
    var continued: [[Int]] = []
    func stage(_ events: [TraceEvent], _: TraceInput.Batch) -> TraceInput.Sequel {
      let line = Int(events.last?.position.line ?? 0)
      staged.append([line, symbols.servers.count])
      return { continued.append([line, symbols.servers.count]) }
    }
    input.forEachBatch(passTo: [], and: stage, usesThreads: usesThreads)
    #expect(staged.contains([12_001, 3]))
    #expect(continued == staged)
  }

  @Test("Each analysis sees every batch in order, with the symbols of that moment")
  func symbolsOfTheMoment() throws {
    // The events of a complete trace do not wait for their lifetimes.
    let lines =
      [#"{"format":"raft-trace","version":1,"dialect":{"isComplete":true}}"#]
      + (0..<20_000).map { #"{"event":"observed","server":"n\#($0 / 3000)"}"# }
    func seen(usesThreads: Bool) throws -> [[[Int]]] {
      let symbols = TraceSymbols()
      let source = ByteSource(bytes: Array(lines.joined(separator: "\n").utf8))
      var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
      var first: [[Int]] = []
      var second: [[Int]] = []
      func note(_ events: [TraceEvent]) -> [Int] {
        [Int(events.last?.position.line ?? 0), symbols.servers.count]
      }
      input.forEachBatch(
        passTo: [{ events, _ in first.append(note(events)) }, { events, _ in second.append(note(events)) }],
        usesThreads: usesThreads)
      return [first, second]
    }
    let expected = try seen(usesThreads: false)
    #expect(expected[0].first == [257, 1] && expected[0].last == [20_001, 7])
    #expect(try seen(usesThreads: true) == expected)
  }

  @Test func `An analysis sees the changes of links before its event`() throws {
    let event = #"{"event":"observed","server":"n1"}"#
    let period = ["down", "up"].flatMap { state in
      [#"{"directive":"link","server":"n1","other":"n2","state":"\#(state)"}"#]
        + Array(repeating: event, count: 10)
    }
    let header = #"{"format":"raft-trace","version":4,"dialect":{"isComplete":true}}"#
    let lines = [header, event] + Array(repeating: period, count: 200).joined()
    let symbols = TraceSymbols()
    let source = ByteSource(bytes: Array(lines.joined(separator: "\n").utf8))
    var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
    var counts: [Int] = []
    var test = TestNotes()
    func analyze(_ events: [TraceEvent], _ batch: TraceInput.Batch) {
      for case .note(let note) in batch.items { test.add(note) }
      for event in events { counts.append(test.changeCount(before: event.position, from: counts.last ?? 0)) }
    }
    input.forEachBatch(passTo: [analyze], usesThreads: true)
    #expect(counts == [0] + (1...400).flatMap { Array(repeating: $0, count: 10) })

  }

  @Test func `An event that cites a later line does not see a change of links that follows it`() throws {
    let lines = [
      #"{"format":"raft-trace","version":4,"dialect":{"isComplete":true}}"#,
      #"{"event":"observed","server":"n1","at":"x:1"}"#,
      #"{"directive":"link","server":"n1","other":"n2","state":"down"}"#,
      #"{"event":"observed","server":"n1","at":"x:50"}"#,
      #"{"event":"observed","server":"n1","at":"x:10"}"#,
      #"{"directive":"link","server":"n1","other":"n2","state":"up"}"#,
    ]
    let symbols = TraceSymbols()
    let source = ByteSource(bytes: Array(lines.joined(separator: "\n").utf8))
    var input = try TraceInput(sources: [source], options: ReadingOptions(), symbols: symbols)
    var counts: [Int] = []
    var test = TestNotes()
    func analyze(_ events: [TraceEvent], _ batch: TraceInput.Batch) {
      for case .note(let note) in batch.items { test.add(note) }
      counts += events.map { test.changeCount(before: $0.position, from: 0) }
    }
    input.forEachBatch(passTo: [analyze], usesThreads: true)
    #expect(counts == [0, 1, 1])
  }

  @Test("A violation keeps the text of its commands, however many follow", .long)
  func textOfCommands() throws {
    func applied(_ server: String, _ index: Int, _ command: String) -> String {
      #"{"event":"applied","server":"\#(server)","index":\#(index),"payload":"\#(command)"}"# + "\n"
    }
    let later = (2..<140_000).map { applied("n1", $0, "c\($0)") }.joined()
    let result = try check(
      Array((applied("n1", 1, "x=1") + applied("n2", 1, "x=2") + later).utf8), usesThreads: true)
    #expect(result.violations.map(\.name) == ["StateMachineSafety"])
    #expect(result.symbols.text(of: PayloadHash(of: Array("x=2".utf8).span)) == "x=2")
  }
}
