import RaftTraceTestSupport
import Testing

@Suite("The first screen shows what a verdict assumes or leaves open", .long)
struct StatedAssumptionTests {
  private func check(_ lines: [String], _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace check \(options) run.log")
  }

  @Test(arguments: [true, false])
  func `A printed vote before a restart is assumed to be sent`(restarts: Bool) throws {
    let restart = restarts ? ["n2 crashed", "n2 started on :8000"] : []
    let first = ["n1 became candidate in term 1", "n2 granted vote to n1 in term 1"]
    let second = [
      "n3 became candidate in term 1", "n2 granted vote to n3 in term 1", "n3 became leader in term 1",
    ]
    let outcome = try check(first + restart + second, "--trust-guess")
    #expect(outcome.status == 1)
    #expect(outcome.words.contains("This assumes that the first vote was sent") == restarts)
  }

  @Test(arguments: [2, 4])
  func `A complete trace that skips an index gets a remark`(index: Int) throws {
    let outcome = try check(
      [
        #"{"event":"roleChanged","server":"a","role":"leader","after":{"currentTerm":1}}"#,
        #"{"event":"entriesAppended","server":"a","entries":[{"index":1,"term":1},{"index":2,"term":1}]}"#,
        #"{"event":"entriesAppended","server":"b","entries":[{"index":1,"term":1}]}"#,
        #"{"event":"entriesAppended","server":"b","entries":[{"index":\#(index),"term":1}]}"#,
      ], "--complete")
    #expect(outcome.words.contains("b has an entry that no line appended (run.log:4)") == (index == 4))
  }

  @Test(arguments: ["1", "9"])
  func `A read of a value that nobody wrote is not passed over`(value: String) throws {
    let client = #""server":"(clients)","client":"a""#
    let outcome = try check([
      #"{"event":"roleChanged","server":"a","role":"leader","after":{"currentTerm":1}}"#,
      #"{"event":"roleChanged","server":"b","role":"leader","after":{"currentTerm":2}}"#,
      #"{"event":"clientCalled",\#(client),"request":1,"action":"write","key":"x","value":"1"}"#,
      #"{"event":"clientReturned",\#(client),"request":1,"outcome":"succeeded"}"#,
      #"{"event":"clientCalled",\#(client),"request":2,"action":"read","key":"x"}"#,
      #"{"event":"clientReturned",\#(client),"request":2,"outcome":"succeeded","value":"\#(value)"}"#,
    ])
    let remark = "Linearizability was not decided: no event shows the write of every value that is read."
    #expect(outcome.words.contains(remark) == (value == "9"))
  }
}
