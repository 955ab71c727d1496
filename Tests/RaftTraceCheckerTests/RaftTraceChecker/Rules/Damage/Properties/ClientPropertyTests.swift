import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("AckedSurvives and Linearizability, Raft §8")
struct ClientPropertyTests {
  private func check(_ histories: String...) throws -> CheckReport {
    let sources = histories.enumerated().map { ByteSource(bytes: Array($1.utf8), name: "h\($0)") }
    return try TestTrace(sources: sources).check()
  }

  private func status(_ name: PropertyKind, _ report: CheckReport) -> PropertyStatus? {
    report.properties.first { $0.kind == name }?.status
  }

  private func expectHeld(_ name: PropertyKind, _ report: CheckReport) {
    #expect(status(name, report) == .held && report.verdict == .conforms)
  }

  private func expectNotObservable(_ name: PropertyKind, _ report: CheckReport) {
    #expect(status(name, report) == .notObservable)
    expectNoAlarm(report)
  }

  private func write(
    _ key: String, from call: Int, to done: Int, index: Int, _ more: String = ""
  ) -> String {
    #"{"client":1,"f":"put","k":"\#(key)","v":"\#(key)","invoke":\#(call),"done":\#(done),"ok":true,"index":\#(index)\#(more)}"#
      + "\n"
  }

  @Test("A later write at the place of an acknowledged one violates AckedSurvives, once a loss")
  func lostWrite() throws {
    let report = try check(
      write("a", from: 1, to: 2, index: 5) + write("b", from: 3, to: 4, index: 5)
        + write("c", from: 5, to: 6, index: 6))
    expectViolations([.ackedSurvives], report)
    #expect(report.violations.count == 1)
    #expect(report.violations[0].witnesses.map(\.position.line) == [1, 2])
    #expect(report.servers.isEmpty)
  }

  @Test("Writes that overlap, of other logs or repeated, may have any place")
  func noLoss() throws {
    let overlapping = write("a", from: 1, to: 4, index: 5) + write("b", from: 3, to: 5, index: 4)
    let repeated = write("a", from: 1, to: 2, index: 5) + write("a", from: 3, to: 4, index: 5)
    let otherLog =
      write("a", from: 1, to: 2, index: 5) + write("b", from: 3, to: 4, index: 1, #","stream":"s""#)
    for history in [overlapping, repeated, otherLog] {
      let report = try check(history)
      expectNoAlarm(report)
    }
    let later = try check(write("a", from: 1, to: 2, index: 5) + write("b", from: 3, to: 4, index: 6))
    expectHeld(.ackedSurvives, later)
    let files = try check(write("a", from: 1, to: 2, index: 5), write("b", from: 3, to: 4, index: 5))
    expectNotObservable(.ackedSurvives, files)
  }

  /// A server's lines on the first requests of clients: event, client, action and value.
  private func server(_ isOrdered: Bool, _ lines: String...) -> String {
    let header =
      #"{"format":"raft-trace","version":1,"dialect":{"isOrdered":\#(isOrdered),"isComplete":true}}"#
    let events = lines.map { line in
      let words = line.split(separator: " ")
      let outcome = words[0] == "clientReturned" ? #","outcome":"succeeded""# : ""
      return
        #"{"event":"\#(words[0])","server":"n1","client":"\#(words[1])","request":1,"action":"\#(words[2])","key":"x","value":"\#(words[3])"\#(outcome)}"#
    }
    return ([header] + events).joined(separator: "\n") + "\n"
  }

  @Test("Calls in servers' lines are checked if all are present, in one order")
  func callsOfServers() throws {
    let writes = [
      "clientCalled a write 1", "clientCalled b write 2", "clientReturned a write 1",
      "clientReturned b write 2",
    ]
    func trace(_ isOrdered: Bool, _ found: String) -> String {
      server(
        isOrdered, writes[0], writes[2], writes[1], writes[3], "clientCalled c read \(found)",
        "clientReturned c read \(found)")
    }
    expectViolations([.linearizability], try check(trace(true, "1")))
    expectHeld(.linearizability, try check(trace(true, "2")))
    // The lines of one server are always in order, and those of two are not.
    expectViolations([.linearizability], try check(trace(false, "1")))
    let elsewhere = trace(false, "1").replacing(#""n1","client":"c""#, with: #""n2","client":"c""#)
    expectNotObservable(.linearizability, try check(elsewhere))
    let overlapping = server(
      true, writes[0], writes[1], writes[2], writes[3], "clientCalled c read 1", "clientReturned c read 1")
    expectHeld(.linearizability, try check(overlapping))
  }

  @Test("A client that retries with the same number gets the result of the first request")
  func repeatedRequests() throws {
    let write = "clientCalled a write 1"
    let done = "clientReturned a write 1"
    let other = "clientCalled b write 2"
    let otherDone = "clientReturned b write 2"
    let open = server(true, write, "clientCalled c read 1", "clientReturned c read 1", write, done)
    expectHeld(.linearizability, try check(open))
    let answered = server(
      true, write, done, other, otherDone, write, done, "clientCalled c read 2", "clientReturned c read 2")
    expectHeld(.linearizability, try check(answered))
    // Where entries have indices, the old answer has the old one.
    let indexed = answered.replacing(#""value":"1","outcome""#, with: #""value":"1","index":5,"outcome""#)
      .replacing(#""value":"2","outcome""#, with: #""value":"2","index":6,"outcome""#)
    #expect(status(.ackedSurvives, try check(indexed)) == .held)
  }

  private func jepsen(_ operations: [String]) -> String {
    operations.map { operation in
      let words = operation.split(separator: " ").map(String.init)
      return
        "{:process \(words[0]), :type :\(words[1]), :f :\(words[2]), :value \(words[3...].joined(separator: " "))}\n"
    }.joined()
  }

  @Test("A read that finds an older value violates Linearizability; only what proves it is shown")
  func staleRead() throws {
    let report = try check(
      jepsen([
        "0 invoke write 1", "0 ok write 1", "1 invoke read nil", "1 ok read 1", "0 invoke write 2",
        "0 ok write 2", "2 invoke read nil", "2 ok read 1", "1 invoke read nil", "1 ok read 2",
      ]))
    expectViolations([.linearizability], report)
    #expect(report.violations.map { $0.witnesses.map(\.position.line) } == [[2, 6, 8]])
  }

  @Test(
    "A write whose outcome is unknown may be found at any time later, or never; one that failed may not be")
  func unknownOutcome() throws {
    let begin = ["0 invoke write 1", "0 ok write 1", "1 invoke write 2", "1 info write 2"]
    let never = begin + ["0 invoke read nil", "0 ok read 1"]
    let late = never + ["0 invoke read nil", "0 ok read 2"]
    for history in [never, late] {
      try expectHeld(.linearizability, check(jepsen(history)))
    }
    let back = late + ["0 invoke read nil", "0 ok read 1"]
    try expectViolations([.linearizability], check(jepsen(back)))
  }

  @Test("A key that another writer changes, or of another kind, is not checked")
  func strangers() throws {
    let begin = ["0 invoke write 1", "0 ok write 1"]
    let foreign = begin + ["0 invoke read nil", "0 ok read 9"]
    let added = begin + ["1 invoke add 3", "1 ok add 3", "0 invoke read nil", "0 ok read 4"]
    for history in [foreign, added] {
      try expectNotObservable(.linearizability, check(jepsen(history)))
    }
    let stale = begin + ["0 invoke write 2", "0 ok write 2", "0 invoke read nil", "0 ok read 1"]
    try expectNotObservable(.linearizability, check(jepsen(stale), jepsen(begin)))
  }

  @Test("A key that vanishes after a write violates Linearizability")
  func vanished() throws {
    let history = ["0 invoke write 1", "0 ok write 1", "0 invoke read nil", "0 ok read nil"]
    try expectViolations([.linearizability], check(jepsen(history)))
  }

  @Test("Seventy open writes are decided")
  func manyOpenWrites() throws {
    var history: [String] = []
    for i in 0..<70 { history += ["\(i) invoke write \(i)"] }
    for i in 0..<70 { history += ["\(i) ok write \(i)"] }
    history += ["0 invoke read nil", "0 ok read 3"]
    let report = try check(jepsen(history))
    let result = report.properties.first { $0.kind == .linearizability }
    #expect(result?.status == .held)
  }
}
