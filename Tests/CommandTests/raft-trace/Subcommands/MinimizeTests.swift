import RaftTraceTestSupport
import Testing

@Suite("minimize", .long, .serialized)
struct MinimizeTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"
  private static let folder = "samples/etcd-two-leaders"
  private static let logs = "\(folder)/n1.log \(folder)/n2.log \(folder)/n3.log"

  @Test("The output violates the same property, and cannot be minimized further", arguments: [trace, logs])
  func written(_ files: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run("raft-trace minimize --only ElectionSafety \(files) -o small.ndjson")
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.output.contains("\nVIOLATES ElectionSafety"))
    #expect(outcome.output.contains("\nNext: raft-trace check small.ndjson\n"))
    #expect(try sandbox.run("raft-trace check --only ElectionSafety small.ndjson").status == 1)
    let again = try sandbox.run(
      "raft-trace minimize --only ElectionSafety small.ndjson -o smaller.ndjson")
    #expect(again.status == 0)
    #expect(try sandbox.text(of: "smaller.ndjson").count <= sandbox.text(of: "small.ndjson").count)
  }

  @Test(
    "A minimized run is unchanged when it is minimized again",
    arguments: ["commit-old-term", "quorum-half", "leader-drops-tail", "snapshot-without-membership"])
  func again(_ mutation: String) throws {
    let sandbox = try Sandbox()
    let run = try sandbox.run("raft-trace simulate --mutation \(mutation) --seed 3 -o run.ndjson")
    #expect(run.status == 1, "\(run.errors)")
    #expect(try sandbox.run("raft-trace minimize run.ndjson -o small.ndjson").status == 0)
    let outcome = try sandbox.run("raft-trace minimize small.ndjson -o smaller.ndjson")
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try sandbox.text(of: "smaller.ndjson") == sandbox.text(of: "small.ndjson"))
  }

  @Test("The first violation that check reports is kept: the first wrong line, with its damage")
  func first() throws {
    let sandbox = try Sandbox()
    let found = try sandbox.run("raft-trace check \(Self.trace)")
    #expect(found.output.contains("\n> trace.ndjson:11 "))
    #expect(
      try sandbox.run("raft-trace check --details \(Self.trace)").output.contains("VIOLATES VoteDurable"))
    let outcome = try sandbox.run("raft-trace minimize \(Self.trace) -o small.ndjson")
    #expect(outcome.output.contains("\n> trace.ndjson:11 "))
    #expect(outcome.output.contains("\nDamage: A term has two leaders."))
  }

  @Test("Every violated property can be kept", arguments: ["OneVotePerTerm", "VoteDurable", "Conformance"])
  func property(_ name: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run("raft-trace minimize --only \(name) \(Self.trace) -o small.ndjson")
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try sandbox.run("raft-trace check --only \(name) small.ndjson").status == 1)
  }

  @Test("The report goes where the trace does not")
  func streams() throws {
    let sandbox = try Sandbox()
    let piped = try sandbox.run("raft-trace minimize \(Self.trace)")
    #expect(piped.output.hasPrefix(#"{"format":"raft-trace""#))
    #expect(piped.errors.contains("VIOLATES ElectionSafety – n3 forgot its vote"))
    let written = try sandbox.run("raft-trace minimize \(Self.trace) -o small.ndjson")
    #expect(written.output.contains("VIOLATES ElectionSafety – n3 forgot its vote"))
    #expect(!written.errors.contains("VIOLATES"))
  }

  @Test("The same trace gives the same bytes, and JSON that follows its schema")
  func json() throws {
    let sandbox = try Sandbox()
    let command = "raft-trace minimize --json \(Self.logs) -o"
    let first = try sandbox.run("\(command) small.ndjson && mv small.ndjson first.ndjson")
    let second = try sandbox.run("\(command) small.ndjson")
    #expect(first == second)
    #expect(try sandbox.bytes(of: "first.ndjson") == sandbox.bytes(of: "small.ndjson"))
    let document = try JSONValue(first.output)
    #expect(try JSONSchema(PackageFile.text("Documentation/minimization.schema.json")).accepts(document))
    let report = try #require(document["report"])
    #expect(try JSONSchema(PackageFile.text("Documentation/report.schema.json")).accepts(report))
  }

  @Test("Without a budget the trace is as it was, and nothing is claimed")
  func budget() throws {
    for limit in ["--max-seconds 0", "--max-candidates 0"] {
      let outcome = try Sandbox().run("raft-trace minimize \(limit) \(Self.trace) -o small.ndjson")
      #expect(outcome.status == 0)
      #expect(outcome.output.contains("1-minimal: not proven"))
    }
  }

  @Test(
    "Excerpts hold lines of the files as they are, with their numbers",
    arguments: ["--output-format logs", "--output-format logs"])
  func excerpts(_ option: String) throws {
    let sandbox = try Sandbox()
    #expect(try sandbox.run("raft-trace minimize \(option) \(Self.logs) -o excerpts/").status == 0)
    let text = try sandbox.text(of: "excerpts/n1.log")
    let original = try PackageFile.text("\(Self.folder)/n1.log").split(separator: "\n")
    var next = 1
    var kept = 0
    for line in text.split(separator: "\n") {
      let words = line.drop { $0 == " " }.split(separator: " ", maxSplits: 1)
      if words[0] == "…" {
        next += try #require(Int(words[1].split(separator: " ")[0]))
      } else {
        #expect(Int(words[0]) == next)
        #expect(words[1].dropFirst() == original[next - 1])
        next = next + 1
        kept = kept + 1
      }
    }
    #expect(next == original.count + 1)
    #expect(kept > 0)
  }

  @Test(
    "The report does not take the file of excerpts for a trace",
    arguments: ["--output-format logs", "--output-format logs"])
  func excerptsAreNoTrace(_ option: String) throws {
    let outcome = try Sandbox().run(
      "raft-trace minimize \(option) --json \(Self.logs) -o excerpts.txt")
    #expect(outcome.status == 0)
    #expect(outcome.output.contains(#""file": "trace""#))
    #expect(!outcome.output.contains("excerpts.txt"))
  }

  @Test("Excerpts come from standard input and compressed files too, in one stream with headings")
  func excerptSources() throws {
    let sandbox = try Sandbox()
    let plain = try sandbox.run("raft-trace minimize --output-format logs \(Self.logs)")
    #expect(plain.output.contains("==> \(Self.folder)/n1.log <==\n"))
    let piped = try sandbox.run(
      "gzip -c \(Self.folder)/n1.log | raft-trace minimize --output-format logs - \(Self.folder)/n2.log \(Self.folder)/n3.log"
    )
    let renamed = plain.output.replacing("\(Self.folder)/n1.log <==", with: "standard input <==")
    let checksum = /checksum [0-9a-f]{8}/
    #expect(piped.output.replacing(checksum, with: "") == renamed.replacing(checksum, with: ""))
  }

  @Test("Lines of files that were not read have no excerpt")
  func strangers() throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      "raft-trace convert \(Self.logs) -o all.ndjson; raft-trace minimize --output-format logs all.ndjson")
    #expect(outcome.status == 66)
    #expect(outcome.errors.contains("pass the original logs"))
  }

  @Test("It is written in the formats of convert, and read again", arguments: ["itf", "tlc-json", "shiviz"])
  func formats(_ format: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      "raft-trace minimize --only ElectionSafety --output-format \(format) \(Self.trace) -o small.out")
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try sandbox.run("raft-trace check small.out").status == 1)
  }

  /// Runs `minimize` in short slices and sends SIGINT as soon as the process handles that signal.
  ///
  /// `minimize` installs its handler when the search begins. SIGINT is the second bit of the mask `SigCgt`. Until the
  /// child has executed `raft-trace`, that mask is the shell's.
  private static let interruptedSearch = """
    raft-trace minimize --json wrong.ndjson -o small.ndjson & pid=$!
    until grep -q '^Name:.*raft-trace' /proc/$pid/status; do sleep 0.001; done
    while kill -STOP $pid && ! grep -q '^SigCgt:.*[2367abef]$' /proc/$pid/status; do
      kill -CONT $pid; sleep 0.005
    done
    kill -INT $pid; kill -CONT $pid; wait $pid
    """

  @Test("Ctrl-C ends the search, the best result so far is written, and it is not called 1-minimal")
  func interruption() throws {
    let sandbox = try Sandbox()
    let made = try sandbox.run(
      "raft-trace simulate --mutation commit-old-term --max-steps 900 --seed 1 --keep-going -o wrong.ndjson")
    #expect(made.status == 1)
    try sandbox.write(Self.interruptedSearch, to: "interrupt.sh")
    let outcome = try sandbox.run("sh interrupt.sh")
    #expect(outcome.status == 0, "\(outcome.errors)")
    let report = try JSONValue(outcome.output)
    #expect(report["ended"] == .string("interrupted"))
    #expect(report["oneMinimal"] == .boolean(false))
    #expect(try sandbox.run("raft-trace check small.ndjson").status == 1)
  }
}
