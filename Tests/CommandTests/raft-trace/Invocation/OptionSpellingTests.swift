import RaftTraceTestSupport
import Testing

@Suite("Spellings of options", .long)
struct OptionSpellingTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"

  @Test("Every option of the earlier releases is still known")
  func releasedOptions() throws {
    let sandbox = try Sandbox()
    let lines = try PackageFile.text("Tests/Fixtures/Released/options.txt").split(separator: "\n")
    #expect(lines.count == 12)
    for words in lines.map({ $0.split(separator: " ") }) {
      let listed = try sandbox.run("raft-trace \(words[0]) --help").output.matches(
        of: /\n  (?:-o, )?(--[a-z-]+)/
      ).map(\.1)
      // An unknown option is reported only if the required arguments are there.
      let required = ["render": "-o x.svg"][words[0]] ?? ""
      for option in words.dropFirst() {
        let name = option.prefix { $0 != "=" }
        if listed.contains(name) { continue }
        let given = option.hasSuffix("=") ? "\(option)1" : "\(option)"
        let errors = try sandbox.run(": | raft-trace \(words[0]) \(required) \(given) --surplus").errors
        #expect(
          errors.hasPrefix("Error: ") && (!errors.contains("Unknown option") || errors.contains("--surplus")),
          "\(words[0]) \(name)")
      }
    }
  }

  @Test(
    "An earlier spelling does the same as the present one",
    arguments: [
      ("check --output json T", "check --json T"),
      ("check --output=junit T", "check --output-format junit T"),
      ("check -o json T", "check --output-format=json T"),
      ("check --format raft-trace T", "check --input-format raft-trace T"),
      ("stats --output markdown T", "stats --output-format markdown T"),
      ("stats --output json T", "stats --json T"),
      ("diff --output json --format-a raft-trace T T", "diff --json --input-format-a raft-trace T T"),
      ("diff --output json --output text T T", "diff T T"),
      ("diff --html out.html T T", "diff --output out.html T T"),
      ("convert --to itf T", "convert --output-format itf T"),
      ("convert --to itf -o itf T && cat itf", "convert --output-format itf -o x T && cat x"),
      ("convert --output plain T && cat plain", "convert --json -o x T && cat x"),
      ("minimize --output json --counterexample out.ndjson T", "minimize --json --output out.ndjson T"),
      ("minimize --format logs --output json T", "minimize --output-format logs --json T"),
      (
        "minimize --to itf --property VoteDurable --budget 50 --candidates 2 --output json T",
        "minimize --output-format itf --only VoteDurable --max-seconds 50 --max-candidates 2 --json T"
      ),
      ("render -o - --as mmd --max 3 --to 9 T", "render -o - --output-format mmd --max-events 3 --to 9 T"),
      (
        "render -o - --as dot --graph-states 3 --layout-seconds 5 T",
        "render -o - --output-format dot --max-nodes 3 --max-layout-seconds 5 T"
      ),
      ("view -o - --max 3 T", "view -o - --max-events 3 T"),
      ("simulate --steps 5", "simulate --max-steps 5 --json"),
      ("explore --depth 2 --states 9 --workers 1", "explore --max-steps 2 --max-states 9 --jobs 1"),
      (
        "hunt --mutation vote-twice --walks 9 --steps 70 --workers 1 --counterexample out.ndjson",
        "hunt --mutation vote-twice --max-walks 9 --max-steps 70 --jobs 1 --output out.ndjson"
      ),
    ])
  func sameMeaning(earlier: String, present: String) throws {
    func run(_ command: String) throws -> Sandbox.Outcome {
      try Sandbox().run("raft-trace " + command.replacing(" T", with: " " + Self.trace))
    }
    let old = try run(earlier)
    let new = try run(present)
    #expect(old.status <= 1 && !old.output.isEmpty, "\(old)")
    #expect(old.status == new.status && old.output == new.output)
  }

  @Test("An ambiguous value writes no file, and the spelling that is offered does")
  func ambiguousFile() throws {
    let sandbox = try Sandbox()
    #expect(try sandbox.run("raft-trace convert --output json \(Self.trace); test ! -e json").status == 0)
    #expect(try sandbox.run("raft-trace convert -o ./json \(Self.trace) && test -s json").status == 0)
    #expect(try sandbox.run("raft-trace render -o ./mmd \(Self.trace) && test -s mmd").status == 0)
  }

  @Test("A word after -- is a file, whatever it looks like")
  func terminator() throws {
    let outcome = try Sandbox().run(
      "cp \(Self.trace) ./--format; cp ./--format ./-h; raft-trace diff -- --format -h")
    #expect(outcome.status == 0 && outcome.output.hasPrefix("SAME"), "\(outcome)")
  }
}
