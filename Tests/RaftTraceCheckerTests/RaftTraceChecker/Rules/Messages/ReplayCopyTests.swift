import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A copy of a checker goes on independently")
struct ReplayCopyTests {
  @Test(arguments: TestScale.sample(ModelOracleTests.known.keys.sorted(), quick: 3))
  func `A check that is copied at each event ends as one that is not`(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    let lines = try #require(ModelOracleTests.known[name])
    let recording = MessageRecording(
      try Scenario(lines, in: model).steps, of: model, showsState: true, followsGuide: true)
    var plain = TraceChecker(symbols: recording.symbols)
    var copied = plain
    for event in recording.events {
      plain.consider(event, dialect: recording.dialect)
      var other = copied
      copied.consider(event, dialect: recording.dialect)
      // Whatever this one shares with the other would take in the event twice.
      other.consider(event, dialect: recording.dialect)
    }
    let expected = plain.finish()
    let report = copied.finish()
    #expect(report.findings == expected.findings)
    #expect(report.conformance?.facts == expected.conformance?.facts)
  }
}
