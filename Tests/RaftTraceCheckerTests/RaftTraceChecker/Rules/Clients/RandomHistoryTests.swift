import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Random histories, against a check that tries every order")
struct RandomHistoryTests {
  private static func history(_ seed: UInt64, _ hasAppends: Bool) -> (RandomHistory, TextFiles) {
    let history = RandomHistory(seed: seed, length: 6 + Int(seed % 9), hasAppends: hasAppends)
    var files = TextFiles(history.text)
    files.options.format = .jepsen
    return (history, files)
  }

  @Test(
    "Both checks agree, unless a value was read that no client wrote",
    arguments: TestScale.sample([false, true]))
  func agree(hasAppends: Bool) throws {
    var counts: [Verdict: Int] = [:]
    for seed in TestScale.seeds(quick: 60, full: 600) {
      let (history, files) = Self.history(seed, hasAppends)
      let report = try files.check().report
      counts[report.verdict, default: 0] += 1
      if report.verdict == .inconclusive {
        #expect(report.properties.allSatisfy { $0.gaveUp == nil }, "seed \(seed)")
      } else {
        #expect((report.verdict == .conforms) == history.isLinearizable(), "seed \(seed)\n\(history.text)")
      }
    }
    #expect(counts[.violates, default: 0] > TestScale.value(quick: 0, full: 30))
    #expect(counts[.conforms, default: 0] > TestScale.value(quick: 30, full: 300), "\(counts)")
  }

  @Test(
    "The original is not linearizable up to the last answer that minimize keeps", .long,
    arguments: [false, true])
  func minimizedPrefix(hasAppends: Bool) throws {
    var count = 0
    for seed in 1...UInt64(600) {
      let (history, files) = Self.history(seed, hasAppends)
      guard let minimization = try files.minimized() else { continue }
      count += 1
      let answers = minimization.result.lines.filter {
        if case .clientReturned = $0.event.kind { true } else { false }
      }
      let last = try #require(answers.map { Int($0.event.position.line) }.max())
      #expect(!history.isLinearizable(throughLine: last), "seed \(seed), line \(last)\n\(history.text)")
      #expect(minimization.report.violated == [.linearizability], "seed \(seed)")
      #expect(minimization.isOneMinimal, "seed \(seed)")
    }
    #expect(count > 30)
  }

  @Test(
    "A line that cannot be read never makes a linearizable history violate", .long, arguments: [false, true])
  func damage(hasAppends: Bool) throws {
    var count = 0
    for seed in 1...UInt64(300) {
      var (history, files) = Self.history(seed, hasAppends)
      guard history.isLinearizable() else { continue }
      count += 1
      var lines = history.lines
      lines[Int(seed) % lines.count] = "{:process}"
      files.files[0].text = lines.map { $0 + "\n" }.joined()
      #expect(try files.check().verdict != .violates, "seed \(seed)")
    }
    #expect(count > 30)
  }
}
