import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The viewer's page")
struct ViewerPageTests {
  @Test("Every file of the page is compiled into the program, as it is")
  func embeddedFiles() throws {
    let folder = "Sources/Support/ViewerAssets/Page"
    let names = Platform.names(in: "\(PackageFile.root)/\(folder)").filter { !$0.hasPrefix(".") }
    #expect(ViewerFiles.embedded.keys.sorted() == names.sorted())
    for name in names {
      let isEqual = try ViewerFiles.file(named: name) == Array(PackageFile.text("\(folder)/\(name)").utf8)
      #expect(isEqual, "\(name)")
    }
    #expect(ViewerFiles.file(named: "../ViewerAssets.c") == nil)
  }

  @Test("The viewer and the whiteboard have the colours of the static diagrams")
  func palette() throws {
    let palette = ViewerFiles.text("palette.css")
    let tones: [(String, Lane.Tone)] = [
      ("leader", .leader), ("candidate", .campaigning), ("healthy", .healthy), ("fault", .degraded),
      ("impaired", .impaired), ("pale-fault", .out), ("outage", .outage),
    ]
    for (name, tone) in tones { #expect(palette.contains("--\(name): \(tone.fill);")) }

    let whiteboard = "Sources/Support/WhiteboardAssets/Page"
    #expect(try PackageFile.text("\(whiteboard)/index.html").contains("/palette.css"))
    var styles = try PackageFile.text("\(whiteboard)/whiteboard.css")
    for name in ["components.css", "page.css", "report.css", "cluster.css"] {
      styles += ViewerFiles.text(name)
    }
    let lightRules = styles.split(separator: "}").filter { !$0.contains("prefers-color-scheme: dark") }
    for (name, _) in Palette.variables {
      let isOverridden = lightRules.contains { $0.contains("--\(name):") }
      #expect(!isOverridden, "Only the dark theme may override --\(name)")
    }
    #expect(ViewerFiles.text("log-table.js").contains("TERM_COLOURS = BigInt(\(Palette.termColours.count));"))
  }

  @Test("No term has the colour of a fault, or a hue near it")
  func termColours() {
    let faults = [
      Palette.fault, Palette.paleFault, Palette.lightFault, Palette.outage, Palette.wrong, Palette.paleWrong,
    ]
    // Red, amber and yellow have less blue than either red or green.
    func isWarm(_ colour: String) -> Bool {
      let value = Int(colour.dropFirst(), radix: 16) ?? 0
      return value & 255 < min(value >> 16, value >> 8 & 255)
    }
    #expect(faults.allSatisfy(isWarm))
    let terms = (0...12).map { Palette.colour(of: Term(UInt64($0))) }
    #expect(!terms.contains(where: isWarm))
    #expect(terms[1...5] == ["#BBE1F6", "#B4E2C1", "#D8CBF3", "#F0CDE6", "#BBE1F6"])
    #expect(ViewerFiles.text("palette.css").contains("--term-1: \(terms[1]);"))
  }

  @Test(
    "SHA-256 gives the known digests, also where the padding needs a block of its own",
    arguments: [
      (0, "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="),
      (55, "n0OQ+NMMLdkuyfCVtl4rmumwqSWlJY4kHJ8ekQ9zQxg="),
      (56, "s1Q5pKxvCUi21vnjxq8PX1kM4g8b3nCQ73lwaG7Gc4o="),
      (64, "/+BU/nrgy23GXDr5th1SCfQ5hR20PQulmXM33xVGaOs="),
      (1000, "Qe3s5C1j6Nm/UVqbppMuHCDLyfWl0TRkWttdsblzfqM="),
    ])
  func digest(length: Int, expected: String) {
    #expect(SHA256(Array(repeating: UInt8(ascii: "a"), count: length)).base64 == expected)
  }

  @Test("A module is bundled once, before the modules that import it")
  func bundle() {
    let sources = [
      "main.js": "import { b } from './b.js';\nimport { A, one } from './a.js';\nb(one);",
      "b.js": "import { A } from './a.js';\nexport function b(x) {}",
      "a.js": "export class A {}\nexport const one = 1;",
    ]
    #expect(
      ModuleBundle(entry: "main.js") { sources[$0] ?? "" }.text == """

        const modules = {};
        modules['a.js'] = (() => {
        class A {}
        const one = 1;
        return { A, one };
        })();
        modules['b.js'] = (() => {
        const { A } = modules['a.js'];
        function b(x) {}
        return { b };
        })();
        modules['main.js'] = (() => {
        const { b } = modules['b.js'];
        const { A, one } = modules['a.js'];
        b(one);
        return {  };
        })();

        """)
  }

  @Test("No text of a trace can end the data's element")
  func hostileText() throws {
    let name = "</script><!--@script@"
    let trace = try ViewedTrace([#"{"event":"start","server":"\#(name)"}"#])
    let page = ViewerPage(ViewerTrace(trace.recording(), title: name)).bytes
    let plain = ViewerPage(
      ViewerTrace(try ViewedTrace([#"{"event":"start","server":"n1"}"#]).recording(), title: "")
    ).bytes
    #expect(page.count { $0 == UInt8(ascii: "<") } == plain.count { $0 == UInt8(ascii: "<") })
  }
}
