import RaftTraceTestSupport
import Testing

@Suite("check --each and --follow", .long)
struct CheckEachAndFollowTests {
  private static let header = #"{"format":"raft-trace","version":1}"# + "\n"

  private static func leads(_ server: String) -> String {
    #"{"event":"roleChanged","server":"\#(server)","role":"leader","after":{"currentTerm":2}}"# + "\n"
  }

  @Test("In Tests/Goldens/Command", arguments: ["each", "follow"])
  func transcript(name: String) throws { try expectTranscript("Tests/Goldens/Command/\(name).txt") }

  @Test("Many runs fit on one screen, and the number of jobs changes no byte")
  func manyRuns() throws {
    let sandbox = try Sandbox()
    for run in 1...30 {
      try sandbox.write(
        Self.header + Self.leads("n1") + Self.leads(run % 12 == 0 ? "n2" : "n1"), to: "run\(run)")
    }
    let table = try sandbox.run("raft-trace check --each run*")
    #expect(table.status == 1)
    #expect(table.output.hasPrefix("VIOLATES – 30 clusters: 2 violate Raft, 28 conform\n"))
    #expect(table.output.hasSuffix("Next: raft-trace check run12\n"))
    #expect(table.output.count { $0 == "\n" } == 24)
    let json = try [1, 8].map { try sandbox.run("raft-trace check --each --output json --jobs \($0) run*") }
    #expect(json[0] == json[1])
    #expect(json[0].output.split(separator: "\n").count == 30)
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

  @Test("The table says that a violating cluster was not read to its end, and why --strict fails")
  func reasons() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "good")
    try sandbox.write(Self.header + Self.leads("n1") + Self.leads("n2") + "{oops\n", to: "cut")
    let cut = try sandbox.run("raft-trace check --each cut | tr -s ' \\n' ' '")
    #expect(cut.output.contains("in term 2. Not all input could be read"))
    let strict = try sandbox.run("raft-trace check --each --strict good")
    #expect(strict.status == 2 && strict.output.contains("fails because of --strict"))
  }

  @Test("Compressed data in a pipe is refused")
  func compressedPipe() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.header + Self.leads("n1"), to: "trace")
    let outcome = try sandbox.run("gzip <trace | raft-trace check --follow - 2>&1")
    #expect(outcome.status == 66 && outcome.output.contains("cannot be followed while it is written"))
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
