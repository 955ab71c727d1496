import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Torn lines make no recording violate, and pasted passages and collectors change no state")
struct DamagedRecordingTests {
  private typealias Logs = [(name: String, lines: [String])]

  private static let folder = "Tests/Clusters/Recordings"
  private static let recordings = PackageFile.names(in: folder) { !$0.hasSuffix(".md") }
  private static let seeds: ClosedRange<UInt64> = 1...4

  private func logs(_ recording: String) throws -> Logs {
    try PackageFile.names(in: "\(Self.folder)/\(recording)") { $0.hasSuffix(".log.gz") }.map { file in
      let text = try PackageFile.text("\(Self.folder)/\(recording)/\(file)")
      return (String(file.prefix { $0 != "." }), text.split(separator: "\n").map(String.init))
    }
  }

  private func check(_ logs: Logs) throws -> CheckResult {
    let sources = logs.map {
      ByteSource(bytes: Array($0.lines.map { $0 + "\n" }.joined().utf8), name: "\($0.name).log")
    }
    return try TraceChecker.check(sources: sources, options: CheckOptions())
  }

  private func outcome(_ logs: Logs) throws -> String {
    let result = try check(logs)
    return "violates: \(result.verdict == .violates), \(String(describing: result.course?.phase.state))"
  }

  private static let clientErrors = [
    "etcd": [
      #"{"level":"warn","ts":"TIME","caller":"etcdserver/v3_server.go:463","msg":"invalid authentication was requested","user":"app","error":"auth: authentication failed, invalid user ID or password"}"#,
      #"{"level":"warn","ts":"TIME","caller":"embed/config_logging.go:177","msg":"rejected connection on client endpoint","remote-addr":"10.9.9.9:37590","error":"tls: failed to verify certificate: x509: certificate has expired or is not yet valid"}"#,
    ],
    "consul": [
      #"TIME [ERROR] agent.http: Request error: method=PUT url=/v1/kv/a from=10.9.9.9:50012 error="ACL not found""#
    ],
    "vault": [
      "TIME [INFO]  http: TLS handshake error from 10.9.9.9:50012: remote error: tls: bad certificate"
    ],
    "rabbitmq": ["TIME [error] <0.912.0> PLAIN login refused: user 'app' - invalid credentials"],
  ]

  @Test(arguments: TestScale.sample(recordings.filter { $0.hasSuffix("healthy") }, quick: 1), [10, 20, 50])
  func theTailOfAHealthyLogHasNoFault(recording: String, lineCount: Int) throws {
    let errors = Self.clientErrors[String(recording.prefix { $0 != "-" }), default: []]
    let tails = try logs(recording).map { log in
      let time = log.lines.reversed().lazy.compactMap {
        $0.firstMatch(of: /\d{4}-\d\d-\d\d[T ][\d:.+]+Z?/)?.0
      }.first
      let added = errors.flatMap { repeatElement($0.replacing("TIME", with: time ?? ""), count: 3) }
      return (name: log.name, lines: Array((log.lines + added).suffix(lineCount)))
    }
    for logs in [tails] + tails.map({ [$0] }) {
      let state = try check(logs).course?.phase.state
      #expect(state == nil || state == .noFault, "\(logs.map(\.name))")
    }
  }

  @Test(.long, arguments: recordings)
  func aLineThatIsTornInsideANumberProvesNothing(recording: String) throws {
    let whole = try logs(recording)
    guard try check(whole).verdict != .violates else { return }
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed)
      let torn = whole.map { log in
        var lines: [String] = []
        var start = ""
        for line in log.lines {
          let numbers = line.matches(of: /[tT]erm\W{1,3}\d|index\W{1,3}\d/)
          if start.isEmpty, !numbers.isEmpty, random.isOnce(in: 4) {
            start = String(line[..<random.element(of: numbers).range.upperBound])
          } else {
            lines.append(start + line)
            start = ""
          }
        }
        return (log.name, lines)
      }
      #expect(try check(torn).verdict != .violates, "seed \(seed)")
    }
  }

  @Test(.long, arguments: recordings)
  func aLineThatIsWrappedProvesNothing(recording: String) throws {
    let whole = try logs(recording)
    guard try check(whole).verdict != .violates else { return }
    // The widths that split a number are the dangerous ones.
    let splits = whole.flatMap(\.lines).prefix(600).flatMap { line in
      line.matches(of: /(?:erm|ndex)\W{1,3}\d(?=\d)/).map { line[..<$0.range.upperBound].count }
    }.filter((80...132).contains)
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed)
      let width = random.element(of: splits.isEmpty || seed == 1 ? Array(80...132) : splits)
      let wrapped = whole.map { log in
        let lines = log.lines.flatMap { line in
          stride(from: 0, to: line.count, by: width).map { String(line.dropFirst($0).prefix(width)) }
        }
        return (name: log.name, lines: lines)
      }
      // Wrapped JSON may be refused, which accuses nobody.
      #expect((try? check(wrapped))?.verdict != .violates, "\(width) columns")
    }
  }

  @Test(.long, arguments: TestScale.sample(recordings))
  func aPassageOfAnotherLogCountsOnce(recording: String) throws {
    let whole = try logs(recording)
    let expected = try outcome(whole)
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed)
      let pair = whole.indices.shuffled(using: &random)
      let source = whole[pair[1]].lines
      let passage = source[random.element(of: Array(source.indices.dropLast(min(10, source.count / 2))))...]
        .prefix(40)
      var logs = whole
      let place = random.element(of: Array(0...whole[pair[0]].lines.count))
      logs[pair[0]].lines.insert(contentsOf: passage, at: place)
      #expect(
        try outcome(logs) == expected,
        "\(whole[pair[1]].name):\(passage.indices) at \(whole[pair[0]].name):\(place)")
    }
  }

  @Test(.long, arguments: recordings)
  func aCollectorChangesNothing(recording: String) throws {
    let whole = try logs(recording)
    let expected = try outcome(whole)
    let wrappers: [(name: String, wrap: (_ server: String, _ line: String) -> String)] = [
      ("kubectl logs --prefix", { "[pod/\($0)/server] \($1)" }),
      ("docker compose logs", { "\($0)-1  | \($1)" }),
    ]
    for (name, wrap) in wrappers {
      let wrapped = whole.map { log in (name: log.name, lines: log.lines.map { wrap(log.name, $0) }) }
      #expect(try outcome(wrapped) == expected, "\(name)")
      #expect(try outcome([("all", wrapped.flatMap(\.lines))]) == expected, "\(name), in one file")
    }
  }
}
