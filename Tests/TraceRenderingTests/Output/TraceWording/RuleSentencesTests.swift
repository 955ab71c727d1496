import Testing
import TraceFormat
import TraceRendering

@testable import RaftTraceChecker

@Suite("Sentences of rules")
struct RuleSentencesTests {
  private static let line = SourcePosition(file: FileID(0), line: 1)

  private func words(
    _ rule: Rule, _ expected: ReplayValue? = nil, _ found: ReplayValue? = nil,
    _ shown: Statement = .stopped
  ) -> RuleSentences {
    var finding = Finding(
      group: GroupID(0), step: Witness(position: Self.line, server: Cast.n2, statement: shown),
      values: Values.breaks(rule, expected: expected, found: found), causes: [])
    // The replay gives a second vote values of its own.
    if [.voteIsKept, .grantNeedsVote].contains(rule), case .server(let first?)? = expected,
      case .server(let second?)? = found
    {
      finding.values = .votesTwice(first: first, second: second)
      finding.listedRule = rule
      finding = finding.taken(by: Cast.n2, in: Term(2))
    }
    return Cast().sentences.explanation(of: finding)
  }

  private func expectWhole(_ words: RuleSentences) {
    #expect(words.headline.last != "." && words.headline.count <= 75)
    #expect(words.rule.first?.isUppercase == true && words.rule.hasSuffix(")."))
    if let cause = words.cause { #expect(cause.last == "." && cause != words.headline + ".") }
    let text = words.headline + (words.cause ?? "") + words.rule
    for fragment in ["does not allow", "keep to", "expected", "found", "[", "Optional"] {
      #expect(!text.contains(fragment))
    }
  }

  @Test("every rule has a headline, a cause with its values, and a reference", arguments: Rule.allCases)
  func rule(rule: Rule) {
    let entry = ReplayValue.position(LogPosition(term: Term(3), index: LogIndex(7)))
    let values: [(ReplayValue, ReplayValue)] = [
      (.term(Term(4)), .term(Term(3))), (.index(LogIndex(4)), .index(LogIndex(7))), (.term(Term(4)), entry),
      (.role(.leader), .role(.follower)), (.server(Cast.n1), .server(Cast.n3)), (entry, .position(.zero)),
      (.count(2), .servers([Cast.n2])), (.servers([Cast.n1]), .server(Cast.n2)),
      (.configuration(ConfigurationID(0)), .configuration(ConfigurationID(0))),
    ]
    let all = values.map { words(rule, $0, $1, .countedVote(voter: Cast.n1, Term(4))) }
    #expect(all.contains { $0.cause != nil })
    for words in all {
      expectWhole(words)
      #expect(words.headline.starts(with: /n2('s)?\s/) && words.cause?.hasPrefix("n2") != false)
    }
  }

  @Test("no two rules have the same headline")
  func distinct() {
    #expect(Set(Rule.allCases.map { words($0).headline }).count == Rule.allCases.count)
  }

  @Test("every contradiction has whole sentences", arguments: ValueSample.all)
  func value(sample: ValueSample) {
    expectWhole(Cast().sentences.explanation(of: sample.violation))
  }

  @Test("the headline follows the way in which a rule is broken")
  func forms() {
    let n1 = ReplayValue.server(Cast.n1)
    let n3 = ReplayValue.server(Cast.n3)
    let term = Term(2)
    #expect(
      words(.voteIsKept, n1, n3, .voted(candidate: Cast.n3, term)).headline == "n2 voted twice in term 2")
    #expect(
      words(.voteIsKept, n1, .server(nil), .votedForNobody(term)).headline == "n2 forgot its vote in term 2")
    #expect(words(.restartKeepsVote, n1, .server(nil)).headline == "n2 forgot its vote when it restarted")
    #expect(words(.restartKeepsVote, .server(nil), n1).headline == "n2 restarted with a different vote")
    #expect(words(.restartKeepsTerm, .term(term), .term(Term(3))).headline == "n2 restarted in a later term")
  }

  @Test("votes that no line shows are an upper bound")
  func votes() {
    #expect(words(.leaderHasVotes, .count(2), .servers([Cast.n2])).cause == "n2 had 1 vote and needed 2.")
    #expect(
      words(.leaderHasVotes, .count(3), .servers([Cast.n1, Cast.n2])).cause
        == "n2 had at most 2 votes and needed 3.")
  }

  @Test("a malformed request is blamed on its sender, also on the receiver's line")
  func malformedRequest() {
    let request = Message(
      source: Cast.n1, destination: .known(Cast.n2), term: .known(Term(1)),
      body: .appendEntriesRequest(AppendEntriesRequest()))
    let violation = Finding(
      property: .logWellFormed, group: GroupID(0),
      values: .entryTermAheadOfServer(Cast.n2, entryTerm: Term(2), currentTerm: Term(1)),
      witnesses: [Witness(position: Self.line, server: Cast.n2, statement: .received(request))])
    #expect(
      Cast().sentences.explanation(of: violation).cause
        == "n1 sent an entry of term 2 in a request of term 1.")
  }
}
