import RaftTraceTestSupport
import Testing

@Suite("No command loses data", .serialized)
struct OutputFileTests {
  /// A folder `logs` with two logs that violate ElectionSafety, links to them, and an older output.
  private func sandbox() throws -> Sandbox {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      """
      mkdir logs && cp samples/etcd-two-leaders/n[23].log logs && echo notes > logs/notes.txt && chmod u+w logs/* \
      && cp samples/vote-forgotten/trace.ndjson t.svg && cp Tests/Fixtures/Released/drafted.yaml my.yaml \
      && chmod u+w t.svg my.yaml && ln -s t.svg soft.svg && ln t.svg hard.svg && ln -s logs other && echo old > old.ndjson
      """)
    try #require(outcome.status == 0, "\(outcome.errors)")
    return sandbox
  }

  private func contents(of sandbox: Sandbox) throws -> String {
    try sandbox.run("find . -type f | sort | xargs cksum").output
  }

  @Test(
    "An output that is an input, under any name, is refused",
    arguments: [
      "convert t.svg -o t.svg", "convert t.svg -o soft.svg", "convert soft.svg --to itf -o hard.svg",
      "convert - -o t.svg < t.svg", "convert t.svg >> t.svg", "convert logs -o other/n2.log",
      "convert logs -o logs/notes.txt", "convert t.svg --mapping my.yaml -o my.yaml",
      "render t.svg -o ./hard.svg",
      "stats t.svg --timeline soft.svg", "minimize t.svg -o hard.svg", "minimize logs -o logs/n3.log",
      "minimize logs/n2.log logs/n3.log --to logs -o other/",
    ])
  func refusal(_ command: String) throws {
    let sandbox = try sandbox()
    let before = try contents(of: sandbox)
    let outcome = try sandbox.run("raft-trace \(command)")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("nothing was written"))
    #expect(try contents(of: sandbox) == before)
  }

  @Test(
    "After an error the old file is intact and no other is left",
    arguments: [
      ("raft-trace convert typo.log -o old.ndjson", 66),
      ("(cat t.svg; echo '{\"event\":') | raft-trace convert - -o old.ndjson", 65),
      ("ulimit -f 1; raft-trace convert t.svg -o old.ndjson", 73),
      ("ulimit -f 1; raft-trace simulate --steps 100 -o old.ndjson", 73),
    ] as [(String, Int32)])
  func failure(_ command: String, status: Int32) throws {
    let sandbox = try sandbox()
    let before = try contents(of: sandbox)
    #expect(try sandbox.run(command).status == status)
    #expect(try contents(of: sandbox) == before)
  }

  @Test(
    "After a signal the old file is intact and no other is left", arguments: [("INT", 130), ("TERM", 143)])
  func signal(_ name: String, status: Int) throws {
    let sandbox = try sandbox()
    let before = try contents(of: sandbox)
    // The pipe stays open, so the conversion cannot end before the signal.
    let outcome = try sandbox.run(
      """
      mkfifo pipe; exec 3<>pipe; cat t.svg >&3
      env --default-signal raft-trace convert pipe -o old.ndjson &
      until ls -A | grep -q 'tmp$'; do sleep 0.05; done
      kill -\(name) $!; wait $!; echo $?
      """)
    #expect(outcome.output == "\(status)\n")
    #expect(try contents(of: sandbox) == before)
  }

  @Test("A replaced file keeps its permissions, and a link to it stays a link")
  func replacement() throws {
    let outcome = try sandbox().run(
      """
      chmod 640 old.ndjson; ln -s old.ndjson link; raft-trace convert t.svg -o link
      stat -c '%a' old.ndjson; readlink link; head -c 22 old.ndjson
      """)
    #expect(outcome.output == "640\nold.ndjson\n{\"format\":\"raft-trace\"")
  }

  @Test("Devices are written directly")
  func devices() throws {
    let outcome = try sandbox().run(
      "raft-trace convert t.svg -o /dev/null && raft-trace convert t.svg -o /dev/stdout >> old.ndjson; head -c 5 old.ndjson"
    )
    #expect(outcome.output == "old\n{")
  }

  @Test("A conversion that could not read all of its input does not pass for a whole trace")
  func partialConversion() throws {
    let outcome = try sandbox().run(
      "(head -n 5 t.svg; echo '{'; tail -n +6 t.svg) | raft-trace convert - > part.ndjson; raft-trace check part.ndjson"
    )
    #expect(outcome.status == 65)
    #expect(outcome.errors.contains("the conversion could not read all of its input"))
  }

  @Test("Random commands with random outputs change no input", arguments: 1...UInt64(10))
  func randomCommands(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    let sandbox = try sandbox()
    let (input, paths) = random.element(of: [("t.svg", "t.svg"), ("soft.svg", "t.svg"), ("other", "logs/*")])
    let before = try sandbox.run("cksum \(paths)").output
    for _ in 0..<3 {
      let command = random.element(of: [
        "convert -o", "convert --to shiviz -o", "minimize -o", "minimize --to logs -o", "render --as mmd -o",
        "stats --timeline",
      ])
      let output = random.element(of: ["t.svg", "soft.svg", "hard.svg", "logs/n2.log", "other/", "./"])
      let outcome = try sandbox.run("raft-trace \(command) \(output) \(input)")
      #expect(
        [0, 64, 73].contains(outcome.status), "seed \(seed): \(command) \(output) \(input): \(outcome.errors)"
      )
      #expect(
        try sandbox.run("cksum \(paths)").output == before, "seed \(seed): \(command) \(output) \(input)")
    }
  }
}
