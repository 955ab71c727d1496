import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("Histories of clients")
struct HistoryTests {
  private func fixture(_ name: String) throws -> TextFiles {
    TextFiles(try PackageFile.text("Tests/Fixtures/Verdict/ClientHistories/\(name)"), name: name)
  }

  /// A history in Jepsen's console format, from lines such as `0 :invoke :write 1`.
  private func console(_ lines: String...) -> TextFiles {
    TextFiles(lines.map { "INFO  jepsen.util - \($0)\n" }.joined(), name: "jepsen.log")
  }

  @Test("A minimized history blames the stale read, not a read whose write was removed")
  func staleRead() throws {
    let minimization = try #require(try fixture("stale-read.edn").minimized())
    #expect(minimization.result.lines.map(\.event.position.line).suffix(4) == [19, 20, 21, 22])
    #expect(minimization.after.events == 6)
  }

  @Test("Twenty-five open writes are decided", .long)
  func manyOpenWrites() throws { #expect(try fixture("many-open-writes.jsonl").check().verdict == .violates) }

  @Test("Jepsen's console output is read among other lines, with any prefix")
  func consoleFormat() throws {
    let log = """
      INFO  jepsen.core - Worker 0 starting
      2024-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1
      INFO [2024-01-02 10:00:00,002] jepsen worker 0 - jepsen.util 0\t:ok\t:write\t1
      INFO  jepsen.util - :nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"
      1\t:invoke\t:cas\t[1 2]
      1\t:ok\t:cas\t[1 2]
      INFO  jepsen.util - 2   :invoke :write  3
      INFO  jepsen.util - 2   :info   :write  :timed-out
      INFO  jepsen.util - 3   :invoke :read   nil
      INFO  jepsen.util - 3   :ok     :read   1
      {:op {:process 3 :type :ok :f :read :value 1}}

      """
    let result = try TextFiles(log, name: "jepsen.log").check()
    #expect(result.readErrors == [])
    #expect(result.violations.map(\.locations) == [["jepsen.log:3", "jepsen.log:6", "jepsen.log:10"]])
  }

  @Test("A damaged operation in the console output is an error, and a violation before it still counts")
  func damagedConsoleLine() throws {
    let result = try console(
      "0 :invoke :write 1", "0 :ok :write 1", "0 :invoke :read nil", "0 :ok :read nil", "1 :invoke :wr"
    ).check()
    #expect(result.readErrors.map(\.line) == [5])
    #expect(result.verdict == .violates)
  }

  @Test("A console line that lost its end or its newline proves nothing")
  func cutConsoleLines() throws {
    let writes = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 12\n0 :ok :write 12"
    let read = "0 :invoke :read nil\n0 :ok :read 1"
    #expect(try TextFiles("\(writes)\n\(read)\n").check().verdict == .violates)
    let cut = try TextFiles("\(writes)\n\(read)").check()
    #expect(cut.verdict == .inconclusive && cut.files[0].tally.cutLines == 1)
    let joined = try TextFiles("\(writes) 2 :invoke :write 1\n\(read)\n").check()
    #expect(joined.verdict == .inconclusive && joined.readErrors.map(\.line) == [4])
  }

  @Test("Two converted histories are not ordered against each other, even if their files had one name")
  func namesakes() throws {
    let first = console("0 :invoke :write 1", "0 :ok :write 1", "0 :invoke :write 2", "0 :ok :write 2")
    let second = console("1 :invoke :read nil", "1 :ok :read 1")
    let both = TextFiles([
      ("a", try first.converted().files[0].text), ("b", try second.converted().files[0].text),
    ])
    #expect(try both.check().verdict == .inconclusive)
  }

  @Test("A write whose call is missing may have taken effect at any earlier time")
  func missingCall() throws {
    let history = console(
      "0 :invoke :write 1", "0 :ok :write 1", "0 :invoke :write 2", "0 :ok :write 2", "0 :invoke :read nil",
      "0 :ok :read 1", "7 :ok :write 1")
    #expect(try history.check().verdict == .conforms)
  }

  @Test(
    "A read must show each acknowledged append once and in order",
    arguments: [
      ("ab", Verdict.conforms), ("a", .violates), ("ba", .violates), ("abb", .violates),
      ("a?", .inconclusive),
    ])
  func appends(value: String, verdict: RaftTraceChecker.Verdict) throws {
    let history = console(
      #"0 :invoke :append "a""#, #"0 :ok :append "a""#, #"0 :invoke :append "b""#, #"0 :ok :append "b""#,
      "1 :invoke :get nil", "1 :ok :get \"\(value)\"")
    #expect(try history.check().verdict == verdict)
    #expect(try history.converted().check().verdict == verdict)
  }

  @Test("Appends to a list are not treated as appends to a string")
  func listAppends() throws {
    let history = console("0 :invoke :append 1", "0 :ok :append 1", "1 :invoke :read nil", "1 :ok :read [1]")
    #expect(try history.check().verdict == .inconclusive)
  }

  @Test("The property does not hold while the reads of one key are unchecked")
  func uncheckedKey() throws {
    let lines = [
      "0 :invoke :write [1 5]", "0 :ok :write [1 5]", "0 :invoke :read [1 nil]", "0 :ok :read [1 5]",
    ]
    #expect(try console(lines[0], lines[1], lines[2], lines[3]).check().verdict == .conforms)
    let history = console(
      lines[0], lines[1], lines[2], lines[3], "0 :invoke :write [2 5]", "0 :ok :write [2 5]",
      "0 :invoke :read [2 nil]",
      "0 :ok :read [2 9]")
    #expect(try history.check().verdict == .inconclusive)
  }

  @Test("A search that runs out of steps says so instead of giving a verdict")
  func budget() {
    let calls = (0..<10).map { i in
      ClientCall(
        effect: i % 2 == 0 ? .write(PayloadHash(1)) : .read(PayloadHash(1)), called: 2 * i,
        returned: 2 * i + 1,
        operation: ClientOperation(client: NameID(0), request: UInt64(i)),
        position: SourcePosition(file: FileID(0), line: 1))
    }
    var enough = 100
    var few = 3
    #expect(Register(calls).verdict(budget: &enough) == .linearizable)
    #expect(Register(calls).verdict(budget: &few) == .gaveUp(after: 5))
  }
}
