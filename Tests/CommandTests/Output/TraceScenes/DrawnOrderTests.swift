import RaftTraceTestSupport
import Testing

/// The servers of a recorded run shared one clock, so its timestamps are the truth about the order.
@Suite("The order and the arrows of a recorded run are true", .long, .serialized)
struct DrawnOrderTests {
  /// How far two processes' timestamps may be out of order, in microseconds.
  private static let tolerance = 50_000
  private static let second = 1_000_000

  @Test(
    "No event is drawn before an earlier one, and every arrow joins one message", arguments: RecordedRun.all)
  func order(_ recorded: RecordedRun) throws {
    let data = try ViewerPageData(
      page: try Sandbox().run("raft-trace view -o - \(recorded.arguments)").output)
    for run in data.trace.list("runs") {
      let lanes = run["steps"]?.list("lane").map(\.number) ?? []
      let times = run["steps"]?.list("time").map(\.number) ?? []
      var latest: [Int?: (time: Int, step: Int)] = [:]
      for case (let step, let time?) in times.enumerated() {
        // A timestamp without a fraction stands for any moment of its second.
        let limit = time + Self.tolerance + (time % Self.second == 0 ? Self.second : 0)
        for (lane, other) in latest where lane != lanes[step] && other.time > limit {
          Issue.record(
            "\(data.describe(other.step, of: run)) is drawn before \(data.describe(step, of: run))")
        }
        latest[lanes[step]] = (time, step)
      }
      checkArrows(of: run, lanes: lanes, data)
    }
  }

  private func checkArrows(of run: JSONValue, lanes: [Int?], _ data: ViewerPageData) {
    var sendings = Set<[Int]>()
    var arrivals = Set<Int>()
    for message in run.list("messages") {
      let cells = message.items.map { $0.number ?? -1 }
      let from = cells[0]
      let to = cells[1]
      let sent = cells[2]
      let ended = cells[3]
      let isReply = cells[5]
      let ends = [sent, ended].filter { $0 >= 0 }.map { data.describe($0, of: run) }
      #expect(sent < 0 || sendings.insert([sent, to, isReply]).inserted, "sent twice: \(ends)")
      #expect(ended < 0 || arrivals.insert(ended).inserted, "arrives twice: \(ends)")
      guard sent >= 0, ended >= 0 else { continue }
      #expect(sent < ended && lanes[sent] == from && lanes[ended] == to, "\(ends)")
      let isPreVote = ends.map { $0.contains(/(?i)pre-?vote/) }
      let terms = ends.compactMap { $0.firstMatch(of: /(?:for|in) term (\d+)/)?.1 }
      #expect(isPreVote[0] == isPreVote[1], "\(ends)")
      // A voter logs a pre-vote or a refusal with its own term.
      #expect(isPreVote[0] || ends[1].contains("refuses") || Set(terms).count <= 1, "\(ends)")
    }
  }
}
