import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

/// The keyword searches must never change which lines and mappings are recognized.
@Suite struct MappingDetectionTests {
  static func fixture(_ name: String) throws -> [UInt8] {
    Array(try PackageFile.text("Tests/Fixtures/Input/MappedLogs/\(name).log").utf8)
  }

  @Test("Detection by keywords chooses each fixture's own mapping", arguments: LogMappings.names)
  func fixtures(name: String) throws {
    #expect(MappingDetection.mapping(for: try Self.fixture(name))?.name == name)
  }

  @Test("Neither keywords nor filter reject a line that matches a rule", arguments: LogMappings.names.indices)
  func noLineIsLost(number: Int) throws {
    let mapping = LogMappings.mapping(at: number)
    var matcher = LineMatcher(mapping)
    var count = 0
    for line in try Self.fixture(mapping.name).nonEmptyLines where matcher.follows(line.span) {
      count += 1
      let hits = MappingKeywords.builtIn.hits(in: line.span)
      let isRejected = mapping.filter?.rejects(line.span) ?? false
      #expect(hits.any >> number & 1 == 1 && !isRejected, "\(String(decoding: line, as: UTF8.self))")
    }
    #expect(count > 0)
  }

  @Test(
    "The scan of a mapping's text finds the keyword of every template", arguments: LogMappings.names.indices)
  func keywordsAreInStep(number: Int) {
    for template in LogMappings.mapping(at: number).patterns.map(\.template) {
      guard let keyword = template.keyword, keyword.count > 8 else { continue }
      let text = template.literals
      let hits = MappingKeywords.builtIn.hits(in: text.span)
      #expect(hits.long >> number & 1 == 1, "\(String(decoding: text, as: UTF8.self))")
    }
  }

  @Test("The filter rejects other subsystems' lines, but not a truncated JSON object")
  func filter() throws {
    func rejects(_ name: String, _ line: String) -> Bool? {
      let bytes = Array(line.utf8)
      return LogMappings.mapping(named: name)?.filter?.rejects(bytes.span)
    }
    #expect(rejects("nats", "[7] 2026/11/23 07:10:35.747096 [TRC] SYSTEM - <<- [SUB x 2]") == true)
    #expect(rejects("hashicorp", "2026-11-23T07:10:35Z [DEBUG] agent.http: Request finished") == true)
    #expect(rejects("etcd", #"{"level":"debug","msg":"request stats"}"#) == true)
    #expect(rejects("etcd", #"{"level":"debug","ms{"level":"debug","msg":"x"}"#) == false)
    #expect(rejects("etcd", #"{"level":"debug","ms"#) == false)
    #expect(rejects("etcd", #"{"msg":"x","local-member-id":"2a"}"#) == false)
  }

  @Test(
    "The keyword search agrees with a plain search", arguments: TestScale.sample([4, 5, 7, 12]),
    TestScale.sample([false, true]))
  func search(shortest: Int, isTuned: Bool) {
    var random = SeededRandom(seed: 29)
    func text(_ count: Int) -> [UInt8] { (0..<count).map { _ in random.element(of: Array("ab Z".utf8)) } }
    let keywords = (0..<30).map { text(shortest + $0 % 4) }
    var sample = KeywordSearch.Sample()
    sample.add(text(100).span)
    let search = KeywordSearch(keywords.map { $0[...] }, sample: isTuned ? sample : nil)
    for length in 0..<400 {
      let line = text(length % 41) + (length % 3 == 0 ? [] : random.element(of: keywords)) + text(length % 7)
      var found: Set<Int> = []
      search.search(line.span) { keyword in
        found.insert(keyword)
        return false
      }
      let expected = keywords.indices.filter { k in
        line.indices.contains { line[$0...].starts(with: keywords[k]) }
      }
      #expect(found.sorted() == expected)
    }
  }
}
