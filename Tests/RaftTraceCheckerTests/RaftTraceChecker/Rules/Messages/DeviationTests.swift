import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Steps that differ from the paper but cannot break safety")
struct DeviationTests {
  /// A rule that can be broken in both ways.
  struct Forms: Sendable, CustomStringConvertible {
    let description: String
    var dialect: Divergence?
    /// Writes the harmless form, or the harmful one.
    let write: @Sendable (inout ServerStory, _ isHarmless: Bool) -> Void
  }

  private static let rejection = MessageBody.appendEntriesResponse(
    AppendEntriesResponse(success: .known(false), matchIndex: .unknown))

  static let forms = [
    Forms(description: "higherTermIsAdopted", dialect: .mayIgnoreAnswers) { story, isHarmless in
      story.start("n1")
      story.get("n1", from: "n2", term: 1, isHarmless ? rejection : .entries())
      story.emit("n1", .campaignStarted)
    },
    Forms(description: "candidateRaisesTerm", dialect: .untracedMessages) { story, isHarmless in
      story.start("n1") { $0.term = 1 }
      story.campaign("n1", term: isHarmless ? 3 : 1)
    },
    Forms(description: "requestShowsOwnLog", dialect: .comparesCommittableLogs) { story, isHarmless in
      story.start("n1") {
        $0.term = 1
        $0.last = (2, 1)
      }
      story.campaign("n1")
      story.send("n1", to: "n2", term: 2, .askForVote(isHarmless ? 1 : 3, 1))
    },
    Forms(description: "messageOfCurrentTerm") { story, isHarmless in
      story.start("n1")
      story.campaign("n1")
      story.campaign("n1")
      story.send("n1", to: "n2", term: isHarmless ? 1 : 3, .askForVote())
    },
    Forms(description: "truncateOnlyOnConflict") { story, isHarmless in
      story.start("n1") {
        $0.term = 2
        $0.last = (1, 1)
      }
      story.get("n1", from: "n2", term: 2, .entries(after: 1, isHarmless ? 2 : 1))
      story.emit("n1", .logTruncated(from: LogIndex(1))) { $0.last = (0, 0) }
    },
    Forms(description: "changeWaitsForCommit") { story, isHarmless in
      story.leadAloneWithCommit("n1")
      story.addSecond("n1")
      let configuration =
        isHarmless
        ? story.configuration(["n1", "n2"], learners: ["n3"]) : story.configuration(["n1", "n2", "n3"])
      let change = ConfigurationChange(configuration: configuration, index: .known(LogIndex(3)))
      story.emit("n1", .configurationProposed(change))
    },
    Forms(description: "restartKeepsTerm", dialect: .untracedMessages) { story, isHarmless in
      story.start("n1") { $0.term = 2 }
      story.campaign("n1")
      story.start("n1") {
        $0.term = isHarmless ? 7 : 1
        $0.role = .follower
        $0.vote = nil
      }
    },
  ]

  private func replay(_ story: ServerStory, accepting divergence: Divergence? = nil) throws
    -> ConformanceResult
  {
    var checker = TraceChecker(symbols: story.trace.symbols)
    var dialect = story.trace.dialect
    dialect.durability = .atOnce
    if let divergence { dialect.divergences[divergence] = true }
    for event in story.trace.events { checker.consider(event, dialect: dialect) }
    return try #require(checker.finish().conformance)
  }

  private func violated(_ result: ConformanceResult) -> [String] {
    result.refutations.map { $0.name }
  }

  @Test(
    "Only the harmless form of a rule is a deviation, and its dialect parameter accepts it", arguments: forms)
  func bothForms(_ forms: Forms) throws {
    var harmless = ServerStory()
    var harmful = ServerStory()
    forms.write(&harmless, true)
    forms.write(&harmful, false)
    let result = try replay(harmless)
    #expect(result.status == .conforms && result.deviations.map(\.rule.name) == [forms.description])
    #expect(result.deviations.first?.dialect == forms.dialect.map { "\($0.rawValue)=true" })
    if let dialect = forms.dialect { #expect(try replay(harmless, accepting: dialect).departures == []) }
    #expect(violated(try replay(harmful)) == [forms.description])
  }

  @Test("A leader that ignores the term of a response is still checked as the leader of its term")
  func afterIgnoredResponse() throws {
    var story = ServerStory()
    story.leadOfThree("n1")
    story.append("n1", [story.entry(1, 1), story.entry(2, 1)])
    story.get("n1", from: "n2", term: 1, .acknowledgement(1))
    story.get("n1", from: "n3", term: 2, .acknowledgement(2))
    story.commit("n1", 1)
    let result = try replay(story)
    #expect(violated(result) == [] && result.deviations.map(\.rule.name) == ["higherTermIsAdopted"])
    // mayIgnoreAnswers does not cover a leader.
    #expect(result.deviations.first?.dialect == nil)
    story.commit("n1", 2)
    #expect(violated(try replay(story)) == ["commitNeedsQuorum"])
  }

  @Test("A restart in a later term is not harmless for a leader, whom nobody has elected in it")
  func leaderOfLaterTerm() throws {
    var story = ServerStory()
    story.start("n1") { $0.term = 2 }
    story.campaign("n1")
    story.start("n1") {
      $0.term = 7
      $0.role = .leader
    }
    #expect(violated(try replay(story)) == ["restartKeepsTerm"])
  }

  @Test("A deviation does not hide a violation in the same line")
  func sameLine() throws {
    var story = ServerStory()
    story.start("n1") { $0.term = 2 }
    story.send("n1", to: "n2", term: 2, .askForVote(5, 1))
    let result = try replay(story)
    #expect(violated(result) == ["requestShowsOwnLog"])
    #expect(result.deviations.map(\.rule.name) == ["senderIsCandidate"])
  }

  @Test("A learner may campaign, but its own vote does not elect it")
  func learner() throws {
    var story = ServerStory()
    story.start("n3") {
      $0.voters = ["n1"]
      $0.learners = ["n3"]
    }
    story.campaign("n3")
    story.lead("n3")
    let result = try replay(story)
    #expect(violated(result) == ["leaderHasVotes"])
    #expect(result.deviations.map(\.rule.name) == ["campaignerIsVoter"])
  }

  @Test("All lines are counted and the first are kept, and they leave capacity for a violation")
  func bounded() throws {
    var story = ServerStory()
    story.start("n1")
    for term in 1...UInt64(50) { story.campaign("n1", term: 2 * term) }
    story.lead("n1")
    let result = try replay(story)
    #expect(result.deviations.map(\.count) == [50])
    #expect(result.deviations.map(\.lines.count) == [ReplayDeviation.lineMaximum])
    #expect(violated(result) == ["leaderHasVotes"])
  }
}
