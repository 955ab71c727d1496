import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A converted trace gets the verdict of its input")
struct ConversionTests {
  /// Everything that a report concludes, with the original lines that it names.
  private func conclusions(_ result: CheckResult) -> [String] {
    let properties = result.report.properties.map { "\($0.kind) \($0.status) \($0.facts) \($0.missing)" }
    let replay = result.report.conformance.map { "\($0.status)" } ?? ""
    return ["\(result.verdict) \(result.wasReadToEnd) \(replay) \(result.servers)"] + properties
      + result.violations.map { "\($0)" }
  }

  @discardableResult
  private func expectSameVerdict(_ files: TextFiles, _ comment: Comment) throws -> Verdict {
    let original = try files.check()
    let converted = try files.converted()
    #expect(conclusions(try converted.check()) == conclusions(original), comment)
    if original.wasReadToEnd {
      #expect(try converted.converted().files[0].text == converted.files[0].text, comment)
    }
    return original.verdict
  }

  private func files(_ paths: String...) throws -> TextFiles {
    TextFiles(try paths.map { ($0, try PackageFile.text($0)) })
  }

  /// Cuts, removes and moves lines, as a crash or a careless paste does.
  private func damaged(_ files: TextFiles, seed: UInt64) -> TextFiles {
    var files = files
    var random = SeededRandom(seed: seed)
    for _ in 0..<Int.random(in: 1...4, using: &random) {
      let file = Int.random(in: files.files.indices, using: &random)
      var lines = files.files[file].text.split(separator: "\n")
      let line = Int.random(in: 1..<lines.count, using: &random)
      switch Int.random(in: 0..<5, using: &random) {
      case 0: lines.remove(at: line)
      case 1: lines = [lines[0]] + lines[line...] + lines[1..<line]
      default: lines[line] = lines[line].prefix(lines[line].count * 2 / 3)
      }
      files.files[file].text = lines.map { $0 + "\n" }.joined()
    }
    files.options.skipsBadLines = seed % 4 != 0
    return files
  }

  @Test("A truncated line that may have been a restart stays a gap")
  func gap() throws {
    let log = try files("Tests/Fixtures/Input/UnreadableLines/n2.log")
    #expect(try expectSameVerdict(log, "the cut line") == .conforms)
    var withoutGap = try log.converted()
    withoutGap.files[0].text = withoutGap.files[0].text.split(separator: "\n").filter {
      !$0.contains(#""gap""#)
    }
    .joined(separator: "\n")
    #expect(try withoutGap.check().verdict == .violates)
  }

  @Test("A compare-and-swap keeps the value that it expects")
  func expectedValue() throws {
    #expect(
      try expectSameVerdict(try files("Tests/Fixtures/Verdict/ClientHistories/two-swaps.edn"), "two swaps")
        == .violates)
  }

  @Test(
    "Damaged logs of servers", .long,
    arguments: TestScale.sample(["samples/etcd-two-leaders", "samples/nats-double-vote"]),
    TestScale.sample(1...UInt64(6)))
  func logs(sample: String, seed: UInt64) throws {
    let logs = try files("\(sample)/n1.log", "\(sample)/n2.log", "\(sample)/n3.log")
    try expectSameVerdict(damaged(logs, seed: seed), "seed \(seed)")
  }

  @Test(
    "Damaged complete traces, alone and beside a history with another dialect",
    arguments: TestScale.sample(1...UInt64(24)))
  func traces(seed: UInt64) throws {
    var trace = try files("Tests/Fixtures/Released/\(seed % 3 == 0 ? "minimized" : "simulated").ndjson")
    if seed % 2 == 1 {
      trace.files.append(("history.edn", RandomHistory(seed: seed, length: 12, hasAppends: false).text))
    }
    try expectSameVerdict(seed < 5 ? trace : damaged(trace, seed: seed), "seed \(seed)")
  }

  @Test("Random histories, whole and damaged", arguments: TestScale.sample([false, true]))
  func histories(hasAppends: Bool) throws {
    var verdicts: Set<Verdict> = []
    for seed in TestScale.seeds(quick: 10, full: 100) {
      var history = TextFiles(RandomHistory(seed: seed, length: 16, hasAppends: hasAppends).text)
      history.options.format = .jepsen
      verdicts.insert(try expectSameVerdict(history, "seed \(seed)"))
      verdicts.insert(try expectSameVerdict(damaged(history, seed: seed), "seed \(seed), damaged"))
    }
    #expect(verdicts.count == 3)
  }

  @Test("Short commands stay text, long ones are shortened, and both keep their digests")
  func commands() throws {
    let long = String(repeating: "é", count: 500)
    let trace = TextFiles(
      """
      {"event":"applied","server":"a","index":1,"term":1,"payload":"x=1"}
      {"event":"applied","server":"b","index":1,"term":1,"payload":"\(long)"}

      """, name: "t.ndjson")
    let converted = try trace.converted()
    #expect(converted.files[0].text.contains(#""payload":"x=1""#))
    #expect(converted.files[0].text.utf8.count < 600)
    let result = try converted.check()
    #expect(result.report.violations.map(\.values) == (try trace.check().report.violations.map(\.values)))
    let bytes = Array(long.utf8)
    #expect(result.symbols.text(of: PayloadHash(of: bytes.span)) == long.prefix(14) + "…" + long.prefix(14))
  }

  @Test("The header has the latest version, whatever the trace needs")
  func version() throws {
    let converted = try TextFiles(#"{"event":"start","server":"a"}"#).converted(header: .undeclared)
    #expect(converted.files[0].text.hasPrefix(#"{"format":"raft-trace","version":10,"#))
  }
}
