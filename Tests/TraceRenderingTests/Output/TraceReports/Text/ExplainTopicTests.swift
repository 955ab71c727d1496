import Foundation
import RaftModel
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker
@testable import TraceDiagrams
@testable import TraceEvents
@testable import TraceRendering
@testable import TraceReports
@testable import TraceScenes
@testable import TraceStatistics

@Suite("explain knows every name that a command prints")
struct ExplainTopicTests {
  private static func names<Name: CaseIterable & RawRepresentable<String>>(_: Name.Type) -> [String] {
    Name.allCases.map(\.rawValue)
  }

  private static let catalogues: [[String]] = [
    PropertyKind.all.map(\.name), Rule.allCases.map(\.displayName), RaftStep.allCases.map(\.rawValue),
    ValueSample.all.map(\.values.name),
    names(CheckLayer.self), InvariantCatalogue.all.map { $0.name }, MutationCatalogue.all.map { $0.name },
    names(SometimesCondition.self), names(ModelFeature.self), names(TutorialProperty.self),
    TutorialAction.allCases.map(\.name), TutorialModel(.replication).sometimes,
    names(StatisticsQuestion.self), names(FindingKind.self), names(FindingReason.self),
    names(EventName.self),
    names(MessageType.self), Diagnostic.Topic.allCases.map(\.word), FormatTable().formats.map(\.name),
    [
      "killed", "fatalError", "shutdown", "removed", "stalled", "silent", "up", "down", "unreachable",
      "added",
      "addedAsLearner", "promoted", "demoted", "membershipChange", "voterShortage",
    ],
    SourceDialect.parameterHelp.map { String($0.prefix { $0 != "=" }) },
  ]

  private func text(_ name: String) -> String {
    ExplainTopic.named(name).map { ExplainText().text($0) }.joined()
  }

  @Test("Every name of every catalogue has an explanation", arguments: catalogues.indices)
  func catalogue(_ number: Int) {
    #expect(!Self.catalogues[number].isEmpty)
    for name in Self.catalogues[number] {
      #expect(text(name).lowercased().hasPrefix(name.lowercased() + " –"), "\(name)")
    }
  }

  @Test("Every explanation fits the page and names sources that exist")
  func sources() {
    for topic in ExplainTopic.all {
      let text = ExplainText().text(topic)
      #expect(text.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(topic.name)")
      guard case .other(let explanation) = topic else { continue }
      #expect(FileManager.default.fileExists(atPath: "\(PackageFile.root)/\(explanation.source)"), "\(text)")
    }
  }

  @Test("A requirement names the files that check it", arguments: Rule.allCases)
  func requirementSource(_ rule: Rule) throws {
    let files = try Set(Rule.allCases.map(\.sourceFile)).filter {
      try PackageFile.text($0).replacing("recorder.credit(.", with: "").contains(".\(rule.name)")
    }
    #expect(files == [rule.sourceFile])
    #expect(try PackageFile.text(rule.step.sourceFile).contains(" func "))
    if let shared = rule.sharedCondition {
      #expect(try PackageFile.text(shared.file).contains(" func \(shared.function)"))
    }
  }

  @Test("An invariant is explained with its sentence and the mutants that violate it")
  func invariant() {
    let words = text("ReadIndexRule").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains(ReadIndexRule.sentence))
    #expect(words.contains("read-without-heartbeat"))
  }

  @Test("Each spelling of a name finds its one topic")
  func spelling() {
    #expect(ExplainTopic.named("followerCommitBound") == [.property(.followerCommitBound)])
    #expect(ExplainTopic.named("FollowerCommitBound") == [.property(.followerCommitBound)])
    #expect(ExplainTopic.named("followercommitbound") == [.property(.followerCommitBound)])
    #expect(ExplainTopic.named("Raft") == [.conformance])
    #expect(ExplainTopic.named("VoteTwice").map(\.name) == ["vote-twice"])
    #expect(ExplainTopic.named("VoteDurably").isEmpty)
    #expect(ExplainTopic.names(similarTo: "VoteDurably") == ["VoteDurable"])
  }

  @Test("Both spellings of a rule give one page, which has its formula", arguments: Rule.allCases)
  func onePage(_ rule: Rule) {
    let words = text(rule.name).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text(rule.name) == text(rule.displayName))
    #expect(words.hasPrefix("\(rule.displayName) – "))
    #expect(words.contains("requires \(rule.formula) "))
  }
}
