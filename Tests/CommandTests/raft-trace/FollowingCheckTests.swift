import RaftTraceTestSupport
import Testing

@Suite("check --follow", .long)
struct FollowingCheckTests {
  private static let header = #"{"format":"raft-trace","version":1}"# + "\n"

  private static func leads(_ server: String) -> String {
    #"{"event":"roleChanged","server":"\#(server)","role":"leader","after":{"currentTerm":2}}"# + "\n"
  }

  @Test("A violation that is appended after a rotation is printed before Ctrl-C, although a pipe is quiet")
  func rotation() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "a.log")
    try sandbox.write(Self.leads("n2"), to: "next")
    let outcome = try sandbox.run(
      """
      mkfifo quiet
      raft-trace check --follow a.log quiet >out 2>err &
      until grep -qs 'reading a.log' err; do sleep 0.05; done
      mv a.log a.log.1 && cat next >a.log
      until grep -q 'a.log:1' out; do sleep 0.05; done
      cat out
      kill -INT $!
      wait $!
      """)
    #expect(
      outcome.output == """
        VIOLATES ElectionSafety – n1 and n2 were both elected leader in term 2
          a.log.1:2  n1 becomes leader in term 2
          a.log:1    n2 becomes leader in term 2


        """)
    #expect(outcome.status == 1)
    #expect(try sandbox.text(of: "out").contains("\nNext: "))
  }

  @Test("Compressed data in a pipe is refused")
  func compressedPipe() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "trace")
    let outcome = try sandbox.run("gzip <trace | raft-trace check --follow - 2>&1")
    #expect(outcome.status == 66 && outcome.output.contains("cannot be followed while it is written"))
  }
}
