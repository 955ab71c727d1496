import RaftTraceTestSupport
import Testing

@Suite("Every output has a stamp, and only unchanged outputs are replaced")
struct StampTests {
  /// A command, without the name of the file that it writes.
  struct Output: CustomTestStringConvertible {
    let arguments: String
    let file: String

    init(_ arguments: String, _ file: String) {
      self.arguments = arguments
      self.file = file
    }

    var testDescription: String { "\(arguments) \(file)" }
    var command: String { "raft-trace \(arguments) \(file.hasPrefix("excerpts/") ? "excerpts/" : file)" }
  }

  private static let trace = "samples/vote-forgotten/trace.ndjson"
  private static let released = "Tests/Fixtures/Released"
  private static let foreign = "Tests/Fixtures/Output/ForeignFiles"

  private static let outputs: [Output] = {
    let pictures = ["png", "pdf", "svg", "dot", "mmd", "md", "html"].map {
      Output("render \(trace) -o", "x.\($0)")
    }
    let graphs = ["png", "pdf", "svg"].map { Output("render \(trace) --view state -o", "x.\($0)") }
    let traces = ["native", "shiviz", "perfetto", "itf", "tlc-json"].flatMap { format in
      ["convert", "minimize --max-candidates 5"].map {
        Output("\($0) \(trace) --output-format \(format) -o", "x")
      }
    }
    let others = [
      Output("render \(trace) --view storyboard -o", "x.dot"),
      Output("view \(trace) --no-open -o", "x.html"),
      Output("diff \(trace) \(trace) -o", "x.html"),
      Output("stats \(trace) --timeline", "x.svg"),
      Output("minimize \(trace) --max-candidates 5 --output-format logs -o", "x"),
      Output("minimize \(trace) --max-candidates 5 --output-format logs -o", "excerpts/trace.ndjson"),
      Output("convert --redact \(trace) -o", "x"),
      Output("simulate --max-steps 20 -o", "x"),
      Output("hunt --mutation quorum-half -o", "x"),
      Output("explore --mutation quorum-half -o", "x"),
      Output("explore --max-steps 1 --graph", "x.dot"),
      Output("explore --max-steps 1 --graph", "x.svg"),
    ]
    return pictures + graphs + traces + others
  }()

  /// Files that a user might write, each with something that our files have too.
  private static let usersFiles = [
    "<!DOCTYPE html>\n<title>Notes – raft-trace</title>\n<p>written by raft-trace</p>\n",
    "<!DOCTYPE html><body><?xml version=\"1.0\"?><!-- written by raft-trace -->\n<svg/></body>\n",
    "<?xml version=\"1.0\"?>\n<!-- Title: raft_trace notes -->\n<svg/>\n",
    #"<?xml version="1.0"?>\#n<svg role="img" font-family="Helvetica, Arial, sans-serif" stroke-linejoin="round"></svg>"#,
    "digraph raft_trace {\n  graph [rankdir=LR];\n  a -> b // written by raft-trace\n}\n",
    "digraph state_space {\n  graph [fontname=\"Helvetica,Arial,sans-serif\"];\n}\n",
    "sequenceDiagram\n  participant a\n  Note over a: leader in term 1\n  a->>b: AppendEntries(term 1)\n",
    "sequenceDiagram\n  %% n1.log:12\n  a->>b: hello<br/>07:00:44.109\n",
    #"{"traceEvents":[{"ph":"M","name":"process_name","pid":1,"args":{"name":"raft-trace"}}]}"#,
    #"{"counterexample":{"action":[],"state":[[1,{"action_taken":"Init"}]]},"vars":["action_taken"]}"#,
    ##"{"#meta":{"format":"ITF","description":"like those written by raft-trace"},"vars":[],"states":[]}"##,
    #"{"format":"raft-trace","version":1}"#,
    #"{"format":"raft-trace","version":1,"producer":"raft-trace-recorder 2"}"#,
    #"{"format":"raft-trace","version":1}\#n{"event":"start","server":"a","at":"main.go:7"}"#,
    #"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)\#n\#na {"a":1}\#n{"format":"raft-trace"}"#,
    "1  buy milk\n2  try raft-trace\n",
    "Error: Deadlock reached.\nError: The behavior up to this point is:\nState 1: <Init>\n/\\ x = 1\n",
  ]

  /// Commands that make a user's document from one of our files.
  private static let documents = [
    "echo '<?xml version=\"1.0\"?>'; echo '<svg>'; raft-trace render \(trace) --output-format svg -o -; echo '</svg>'",
    "printf '```mermaid\\nsequenceDiagram\\n  a->>b: hi\\n```\\n'; raft-trace render \(trace) --output-format md -o -",
    "raft-trace render \(trace) --output-format md -o -; echo My notes",
    "echo My notes; raft-trace minimize \(trace) --max-candidates 5 --output-format logs",
    // An editor appends its annotations to a PDF file.
    "raft-trace render \(trace) --output-format pdf -o -; printf 'trailer\\n<<>>\\nstartxref\\n9\\n%%%%EOF\\n'",
  ]

  private static func requireRefusal(by output: Output, of file: String, in sandbox: Sandbox) throws {
    let outcome = try sandbox.run("mkdir -p excerpts; cat \(file) > \(output.file); \(output.command)")
    #expect(outcome.status == 64, "\(file)")
    #expect(outcome.errors.contains("\(output.file) ") && outcome.errors.contains("--force"), "\(file)")
    #expect(try sandbox.bytes(of: output.file) == sandbox.bytes(of: file), "\(file)")
  }

  /// Checks that the file has its stamp by replacing it with another kind of output.
  private static func requireReplacement(of file: String, in sandbox: Sandbox) throws {
    let outcome = try sandbox.run("raft-trace simulate --max-steps 1 --seed 99 -o \(file)")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(arguments: TestScale.sample(outputs))
  func `An output replaces no file of another program`(output: Output) throws {
    let sandbox = try Sandbox()
    let ending = output.file.drop { $0 != "." }
    let names = PackageFile.names(in: Self.foreign) { name in
      ["cairo.png", "graphviz.pdf"].contains(name) || name.drop { $0 != "." } == ending
    }
    for name in names { try Self.requireRefusal(by: output, of: "\(Self.foreign)/\(name)", in: sandbox) }
  }

  @Test(arguments: TestScale.sample(usersFiles, quick: 3))
  func `A user's file that resembles an output is not replaced`(text: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write(text, to: "mine")
    try Self.requireRefusal(by: Output("convert \(Self.trace) -o", "x"), of: "mine", in: sandbox)
  }

  @Test(arguments: TestScale.sample(outputs))
  func `An output names raft-trace, and replaces an empty file, itself and another output`(output: Output)
    throws
  {
    let sandbox = try Sandbox()
    let first = try sandbox.run("mkdir excerpts; touch \(output.file); \(output.command)")
    try #require([0, 1].contains(first.status), "\(first.errors)")
    let bytes = try sandbox.bytes(of: output.file)
    #expect(String(decoding: bytes, as: UTF8.self).contains("raft-trace"))
    let overOther = "raft-trace simulate --max-steps 1 -o \(output.file); \(output.command)"
    for command in [output.command, overOther] {
      let outcome = try sandbox.run(command)
      #expect(outcome.status == first.status, "\(command): \(outcome.errors)")
      #expect(try sandbox.bytes(of: output.file) == bytes, "\(command)")
    }
    try Self.requireReplacement(of: output.file, in: sandbox)
  }

  @Test(arguments: TestScale.sample(outputs))
  func `An output with one changed or added byte is replaced only with --force`(output: Output) throws {
    let sandbox = try Sandbox()
    let first = try sandbox.run("mkdir excerpts; \(output.command); cp \(output.file) fresh")
    try #require(first.status == 0, "\(first.errors)")
    let fresh = try sandbox.bytes(of: "fresh")
    let middle = fresh.count / 2
    let other = fresh[middle] == UInt8(ascii: "x") ? "y" : "x"
    let edits = [
      "head -c \(middle) fresh; printf \(other); tail -c +\(middle + 2) fresh",
      "cat fresh; echo",
    ]
    for edit in edits {
      _ = try sandbox.run("(\(edit)) > edited")
      try Self.requireRefusal(by: output, of: "edited", in: sandbox)
    }
    _ = try sandbox.run("\(output.command) --force")
    #expect(try sandbox.bytes(of: output.file) == fresh)
  }

  @Test(.long, arguments: ["native", "shiviz", "perfetto", "itf", "tlc-json"])
  func `The checksum of a trace that is written in parts covers its middle`(format: String) throws {
    let sandbox = try Sandbox()
    let creation = try sandbox.run(
      "raft-trace simulate --max-steps 6000 -o long && raft-trace convert long --output-format \(format) -o x"
    )
    try #require(creation.status == 0, "\(creation.errors)")
    let length = try sandbox.bytes(of: "x").count
    try #require(length > 1 << 20)
    _ = try sandbox.run("(head -c \(length / 2) x; printf '~'; tail -c +\(length / 2 + 2) x) > edited")
    try Self.requireRefusal(by: Output("simulate --max-steps 1 -o", "y"), of: "edited", in: sandbox)
    for file in ["long", "x"] { try Self.requireReplacement(of: file, in: sandbox) }
  }

  @Test(.long) func `An edited output in the input folder needs --force, and is no input`() throws {
    let sandbox = try Sandbox()
    let command = "raft-trace convert logs -o logs/all.ndjson"
    _ = try sandbox.run("mkdir logs; cp samples/etcd-two-leaders/*.log logs; \(command)")
    let fresh = try sandbox.text(of: "logs/all.ndjson")
    #expect(try sandbox.run("echo '# mine' >> logs/all.ndjson; \(command)").status == 64)
    #expect(try sandbox.text(of: "logs/all.ndjson") == fresh + "# mine\n")
    #expect(try sandbox.run("\(command) --force").status == 0)
    #expect(try sandbox.text(of: "logs/all.ndjson") == fresh)
  }

  @Test(arguments: TestScale.sample(documents))
  func `A document that contains an output is not replaced`(creation: String) throws {
    let sandbox = try Sandbox()
    try #require(try sandbox.run("set -e; (\(creation)) > mine").status == 0)
    try Self.requireRefusal(by: Self.outputs[0], of: "mine", in: sandbox)
  }

  private static let releasedOutputs =
    PackageFile.names(in: "\(released)/outputs").map { "outputs/\($0)" }
    + PackageFile.names(in: released) { name in
      [".ndjson", ".itf.json", ".mmd"].contains { name.hasSuffix($0) }
    }

  @Test(arguments: TestScale.sample(releasedOutputs, quick: 2))
  func `An output of a release without checksums is replaced only with --force`(name: String) throws {
    let sandbox = try Sandbox()
    try #require(try sandbox.run("gzip -dcf \(Self.released)/\(name) > old").status == 0)
    try Self.requireRefusal(by: Self.outputs[0], of: "old", in: sandbox)
    #expect(try sandbox.run("raft-trace simulate --max-steps 1 --force -o old").status == 0)
  }

  @Test(arguments: TestScale.sample(["svg", "dot", "md"]))
  func `A stamp survives other line endings`(format: String) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace render \(Self.trace) --output-format \(format) -o - | sed 's/$/\\r/' > x")
    #expect(try sandbox.bytes(of: "x").contains(UInt8(ascii: "\r")))
    try Self.requireReplacement(of: "x", in: sandbox)
  }

  @Test func `The stamp of a PNG file is a valid chunk after the header`() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace render \(Self.trace) -o x.png")
    let bytes = try sandbox.bytes(of: "x.png")
    #expect(bytes.dropFirst(12).starts(with: "IHDR".utf8))
    #expect(bytes.dropFirst(33).starts(with: [0, 0, 0, 38] + "tEXtSoftware\0raft-trace, checksum ".utf8))
    // gzip's trailer begins with the same CRC, with the least significant byte first.
    _ = try sandbox.run("tail -c +38 x.png | head -c 42 | gzip | tail -c 8 | head -c 4 > crc")
    #expect(try Array(bytes[79..<83]) == sandbox.bytes(of: "crc").reversed())
  }

  @Test func `The stamp of a PDF file leaves its table of objects in place`() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace render \(Self.trace) -o x.pdf")
    let bytes = try sandbox.bytes(of: "x.pdf")
    let ending = String(decoding: bytes.suffix(80), as: UTF8.self)
    let trailer = try #require(
      ending.firstMatch(of: /\n%written by raft-trace, checksum [0-9a-f]{8}\nstartxref\n(\d+)\n%%EOF\n$/))
    let offset = try #require(Int(trailer.1))
    // From version 1.18 on, cairo writes the table as an object.
    let table = String(decoding: bytes.dropFirst(offset).prefix(20), as: UTF8.self)
    #expect(table.prefixMatch(of: /xref\n|\d+ 0 obj/) != nil)
  }
}
