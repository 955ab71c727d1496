import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Reads every output as a user gets it, and compares it with the JSON report and with the trace.
@Suite("Every output tells one story", .long)
struct StoryAgreementTests {
  /// The last wrong step of a JSON report.
  private struct WrongStep {
    let location: String
    let line: Int
    /// Nil unless the input is a model's.
    let state: Int?
    let report: JSONValue

    init(_ files: String, _ sandbox: Sandbox) throws {
      report = try JSONValue(try sandbox.run("raft-trace check --json \(files)").output)
      let step = try #require(report["story"]?.list("steps").last { $0["role"]?.text == "wrongStep" })
      line = try #require(step["line"]?.number)
      location = Self.location(of: step)
      state = report["behavior"]?["wrongStep"]?["state"]?.number
    }

    static func location(of step: JSONValue) -> String {
      "\(step["file"]?.text?.split(separator: "/").last ?? ""):\(step["line"]?.number ?? 0)"
    }

    /// Several restarts can be one cause.
    var allLocations: [String] {
      (report["story"]?.list("steps") ?? []).filter { $0["role"]?.text == "wrongStep" }.map(Self.location)
    }
  }

  @Test("A sample has one wrong step", arguments: TestScale.sample(try Samples.violatingTraces()))
  func sample(files: String) throws { try expectOneStory(files, Sandbox()) }

  @Test("A mutant has one wrong step", arguments: MutationCatalogue.all.map { $0.name })
  func mutant(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let kept = CounterexampleFile(try PackageFile.text("Tests/Goldens/Counterexamples/\(name).txt"))
    var behavior = Behavior(initialState: mutation.model.initialState)
    for step in try Scenario(try #require(kept.counterexamples.first).lines, in: mutation.model).steps {
      behavior.append(step.action, step.after)
    }
    let trace = CounterexampleTrace(behavior, of: mutation.model)
    var writer = NativeTraceWriter(symbols: trace.symbols, dialect: trace.dialect)
    for event in trace.events { writer.write(event) }
    writer.finish()
    let sandbox = try Sandbox()
    let text = String(decoding: writer.takeBytes(), as: UTF8.self)
    try sandbox.write(text.replacing(/,"at":"[^"]*"/, with: ""), to: "run.ndjson")
    // The kill matrix says which mutants show only a harmless deviation, or nothing.
    guard trace.isRejected else { return try expectArrowsInTrace("run.ndjson", sandbox) }
    try expectOneStory("run.ndjson", sandbox)
  }

  private func expectOneStory(_ files: String, _ sandbox: Sandbox) throws {
    func render(_ options: String) throws -> String {
      try sandbox.run("raft-trace render -o - --output-format \(options) \(files)").output
    }
    func expect(_ text: some StringProtocol, has pattern: String) throws {
      #expect(String(text).contains(try Regex(pattern)), "\(pattern) in \(text)")
    }
    let wrong = try WrongStep(files, sandbox)
    let place = wrong.location + "(?!\\d)"
    let report = try sandbox.run("raft-trace check \(files)").output
    try expect(report, has: wrong.state.map { "\\n +> +\($0) " } ?? "\\n> .*\(place)")

    let mermaid = try render("mermaid")
    try expect(mermaid.matches(of: /(?s)rect rgba\(192.*?\n  end\n/).map(\.0).joined(), has: place)

    let redEdges = try render("gv").split(separator: "\n").filter { $0.contains(/-> .*penwidth/) }
    #expect(redEdges.count == 1)
    try expect(
      redEdges.joined(), has: wrong.state.map { "-> s\($0) " } ?? "\\(line \(wrong.line)\\)|\(place)")

    let storyboard = try render("svg")
    let board = Self.texts(in: storyboard)
    let number = try #require(Self.redNumbers(in: storyboard).first)
    if let state = wrong.state {
      #expect(number == state)
    } else {
      let lines = try #require(board.firstMatch(of: /The steps? (?:is|are) .*/)).0.matches(of: /:(\d+)/).map(
        \.1)
      #expect(
        lines.dropFirst(number - 1).prefix(wrong.allLocations.count).contains("\(wrong.line)"), "\(board)")
    }

    let sequence = try render("svg --view sequence")
    if let state = wrong.state {
      #expect(Self.redNumbers(in: sequence).first == state)
    } else {
      let captions = Self.texts(in: sequence).matches(of: /(?:[Ww]rong|[Cc]ause): .*?\.\w+:(\d+)/)
      #expect(captions.last?.1 == "\(wrong.line)", "\(captions.map(\.0))")
    }

    let page = try ViewerPageData(page: try render("html"))
    let mark = try #require(
      page.trace.list("findings").first?.list("marks").last { $0["part"]?.text == "cause" })
    try expect(page.describe(mark["step"]?.number ?? 0, of: page.trace.list("runs")[0]), has: place)

    try expectArrowsInTrace(files, sandbox)
    try expectKept(wrong, report: report, files, sandbox)
  }

  /// Expects a subset to keep the line of the wrong step.
  ///
  /// A new run has other lines and names, so it must have the same headline apart from its numbers.
  private func expectKept(_ wrong: WrongStep, report: String, _ files: String, _ sandbox: Sandbox) throws {
    let summary = try sandbox.run("raft-trace minimize -o less.ndjson \(files)").output
    let kept = try WrongStep("less.ndjson", sandbox)
    if summary.hasPrefix("MINIMIZED"), !summary.contains("Rerun with"), wrong.state == nil {
      return #expect(wrong.allLocations.contains(kept.location))
    }
    func headline(_ text: String) -> String {
      String(text.split(separator: "\n\n")[0].drop { $0 != "–" }.replacing(/\d+|\s+/, with: ""))
    }
    #expect(headline(try sandbox.run("raft-trace check less.ndjson").output) == headline(report))
  }

  /// Each arrow must be a message, a decision on a vote request, or an append marked as inferred, on one of the lines of its comment.
  private func expectArrowsInTrace(_ files: String, _ sandbox: Sandbox) throws {
    let mermaid = try sandbox.run("raft-trace render -o - --output-format mmd \(files)").output
    let events = try sandbox.run("raft-trace convert \(files)").output.split(separator: "\n").map {
      try JSONValue(String($0))
    }
    var names: [String: String] = [:]
    for event in events where event["event"]?.text == "serverNamed" {
      names[event["server"]?.text ?? ""] = event["name"]?.text
    }
    func lane(_ value: JSONValue?) -> String? {
      value?.text.map { (names[$0] ?? $0).replacing("#", with: "_") }
    }
    let arrows = mermaid.matches(of: /%% (.*)\n  (\w+)(--?)(?:>>|\)|x)(\w+): (.*)/)
    let drawn = mermaid.matches(of: #/\n  \w+--?(?:>>|\)|x)\w+: /#)
    #expect(arrows.count == drawn.count)
    #expect(arrows.count + mermaid.ranges(of: "Note over").count <= 25)
    for arrow in arrows {
      let lines = arrow.1.matches(of: /[\w.-]+:\d+/).map { String($0.0) }
      let term = arrow.5.firstMatch(of: /(?:\(|, )term (\d+)/).flatMap { Int($0.1) }
      let isShown = events.contains { event in
        let at = event["at"]?.text?.split(separator: "/").last?.prefix { $0 != "#" }
        guard let at, lines.contains(String(at)) else { return false }
        if arrow.5.hasPrefix("entr"), arrow.5.hasSuffix("(inferred)") {
          return event["event"]?.text == "entriesAppended" && lane(event["server"]) == String(arrow.4)
        }
        let message = event["message"] ?? event
        let ends = [lane(message["from"] ?? event["candidate"]), lane(message["to"] ?? event["server"])]
        let isReply = message["type"]?.text?.hasSuffix("Response") == true
        let hasTerm = term == nil || term == message["term"]?.number
        return ends == [String(arrow.2), String(arrow.4)] && isReply == (arrow.3 == "--") && hasTerm
      }
      #expect(isShown, "\(arrow.0)")
    }
  }

  private static func texts(in svg: String) -> String {
    svg.matches(of: />([^<]*)<\/text>/).map(\.1).joined(separator: " ")
  }

  private static func redNumbers(in svg: String) -> [Int] {
    svg.matches(of: /<circle[^>]*fill="#C0300B"[^>]*>\s*<text[^>]*>(\d+)</).compactMap { Int($0.1) }
  }
}
