import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@testable import TraceStatistics

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

@Suite("The words of facts, warnings and rules")
struct FactWordsTests {
  /// The types that the sources declare to conform to one of the protocols.
  private static func types(conformingTo protocols: Set<Substring>) throws -> Set<Substring> {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: "\(PackageFile.root)/Sources")
    let declaration = /(?:struct|enum|class|extension) (?:\w+\.)*(\w+): ([\w, ]+)/
    var types: Set<Substring> = []
    for path in paths where path.hasSuffix(".swift") {
      for line in try PackageFile.text("Sources/\(path)").split(separator: "\n") where line.contains("Fact") {
        guard let match = line.firstMatch(of: declaration) else { continue }
        if !protocols.isDisjoint(with: match.2.split { !$0.isLetter }) { types.insert(match.1) }
      }
    }
    return types
  }

  @Test(.long) func everyFactHasASentence() throws {
    let facts = try Self.types(conformingTo: ["Fact", "ServerFact"])
    #expect(facts.isSuperset(of: ["Outage", "Isolation", "StatedClaim"]))
    #expect(try facts.symmetricDifference(Self.types(conformingTo: ["WordedFact"])) == [])
  }

  @Test func everyRuleIsExplained() {
    #expect(DiagnosisRule.all.filter { $0.summary.isEmpty || $0.meaning.isEmpty }.map(\.name) == [])
  }

  @Test(arguments: WarningKind.all) func everyWarningIsExplained(_ kind: WarningKind) {
    for text in [kind.meaning, kind.causes, kind.remedy] { #expect(text.hasSuffix(".")) }
  }

  @Test(arguments: WarningKind.all) func aTestGetsNoAdviceForOperators(_ kind: WarningKind) {
    let text = "\(kind.background(isTest: true)) \(kind.advice(isTest: true))"
    #expect(!text.contains(/\b(host|port|disk|firewall|kernel|volume|director|NTP)/), "\(text)")
    #expect(kind.background(isTest: true).hasSuffix(".") && kind.advice(isTest: true).hasSuffix("."))
  }

  @Test func anOperatorGetsAdviceAboutTheDeployment() {
    #expect(WarningKind.noQuorum.advice(isTest: false).contains("peer ports"))
  }

  @Test func aWarningIsASentenceThatKeepsTheSpellingOfNames() throws {
    let trace = SimulatedCluster.run(seed: 1)
    let words = StatisticsSentences(ReportContext(symbols: trace.symbols, inputs: []))
    let servers = trace.lines.map(\.event.server).uniqued
    try #require(servers.count > 1)
    let name = words.name(servers[0])
    let delays = [
      LongDelay(server: servers[0], trouble: .slowDisk, length: .nanoseconds(2), timeout: .nanoseconds(1)),
      LongDelay(server: servers[1], trouble: .stalled, length: .nanoseconds(2), timeout: .nanoseconds(1)),
    ]
    func sentence(_ kind: WarningKind) -> String {
      ClusterWarning(kind, group: TraceSymbols.defaultGroup, facts: delays).sentence(words)
    }
    #expect(sentence(.slowServer) == "\(name) had slow disk writes.")
    #expect(sentence(.leaderChurn) == "The leader kept changing.")
    for text in WarningKind.all.filter({ $0 != .disruptiveServer }).map(sentence) {
      #expect(
        text.first?.isUppercase == true || servers.contains { text.hasPrefix(words.name($0)) }, "\(text)")
    }
  }
}
