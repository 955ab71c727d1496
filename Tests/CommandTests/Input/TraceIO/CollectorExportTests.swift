import RaftTraceTestSupport
import Testing

@Suite("Commands show the entries of an export that is one line", .long)
struct CollectorExportTests {
  /// Writes the sample trace as a JSON array on one line.
  private static let export = "printf '[%s]' \"$(paste -sd, samples/vote-forgotten/trace.ndjson)\" > all.json"

  @Test func `The report cites entries by their position in the line`() throws {
    let outcome = try Sandbox().run("\(Self.export); raft-trace check all.json")
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("all.json:1#"))
  }

  @Test func `The viewer has the text of each entry`() throws {
    let outcome = try Sandbox().run("\(Self.export); raft-trace view -o page.html all.json; cat page.html")
    #expect(outcome.output.contains(#","{\"event\":\"start\",\"server\":\"n1\""#))
  }
}
