import RaftTraceTestSupport
import Testing

@Suite("The progress bar on a terminal", .long)
struct ProgressMeterTests {
  private static let header = #"{"format":"raft-trace","version":1}"# + "\n"

  private static func leads(_ server: String) -> String {
    #"{"event":"roleChanged","server":"\#(server)","role":"leader","after":{"currentTerm":2}}"# + "\n"
  }

  @Test("On a terminal, long work shows a progress bar and erases it")
  func progress() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "trace")
    let outcome = try sandbox.run(
      """
      mkfifo slow
      (cat trace; until grep -qs kB/s terminal; do sleep 0.05; done) >slow &
      script -qfec 'raft-trace check slow >report' terminal
      """, environment: ["TERM": "xterm"])
    #expect(outcome.output.hasPrefix("\r\u{1B}[K0."))
    #expect(outcome.output.hasSuffix("kB/s\r\u{1B}[K"))
    #expect(try sandbox.text(of: "report").hasPrefix("CONFORMS"))
  }

  @Test("The bar of view is erased before its result is printed")
  func progressOfView() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "trace")
    let outcome = try sandbox.run(
      """
      mkfifo slow
      (cat trace; until grep -qs kB/s terminal; do sleep 0.05; done) >slow &
      script -qfec 'raft-trace view --no-open -o page.html slow' terminal
      """, environment: ["TERM": "xterm"])
    #expect(outcome.output.contains("kB/s\r\u{1B}[Kpage.html: "))
  }
}
