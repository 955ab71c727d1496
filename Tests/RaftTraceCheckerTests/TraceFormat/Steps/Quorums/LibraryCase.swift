import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

/// A short recording from Fixtures/Verdict/LibraryRuns/Cases, which a test may edit.
struct LibraryCase {
  var lines: [String]

  init(_ name: String) throws {
    lines = try PackageFile.text("Tests/Fixtures/Verdict/LibraryRuns/Cases/\(name).ndjson").split(
      separator: "\n"
    ).map(
      String.init)
  }

  /// n1 leads n2 and n3 in term 1, and has committed entry 1.
  static func leading() throws -> LibraryCase {
    var run = try LibraryCase("overlapping-voter-changes-unseen")
    run.lines = Array(run.lines.prefix(28))
    return run
  }

  /// Adds an event, whose keys are written with single quotes.
  mutating func add(_ event: String, at server: String = "n1", _ keys: String) {
    lines.append("{'event':'\(event)','server':'\(server)',\(keys)}".replacing("'", with: "\""))
  }

  /// Adds the state of n1 as leader of term 1.
  mutating func lead(last: Int, commit: Int) {
    add(
      "observed",
      "'after':{'currentTerm':1,'role':'leader','lastLogIndex':\(last),'lastLogTerm':1,'commitIndex':\(commit)}"
    )
  }

  mutating func acknowledge(_ index: Int, by follower: String) {
    add(
      "messageReceived",
      "'message':{'type':'AppendEntriesResponse','from':'\(follower)','to':'n1','term':1,'success':true,'matchIndex':\(index)}"
    )
  }

  mutating func change(to lists: String, index: Int) {
    add("configurationProposed", "'index':\(index),'configuration':{\(lists)}")
    add("configurationInUse", "'configuration':{\(lists)}")
  }

  mutating func replace(_ text: String, with other: String) {
    lines = lines.map { $0.replacing(text, with: other) }
  }

  func check(allowing names: Set<String> = []) throws -> CheckReport {
    var options = CheckOptions()
    options.allowed = names
    options.statistics = nil
    let bytes = Array((lines.joined(separator: "\n") + "\n").utf8)
    let result = try TraceChecker.check(
      sources: [ByteSource(bytes: bytes, name: "run.ndjson")], options: options)
    if let error = result.readErrors.first { throw error }
    return result.report
  }

  /// The rule or property with which the report leads, or else the verdict.
  func outcome(allowing names: Set<String> = []) throws -> String {
    let report = try check(allowing: names)
    return report.leadingRefutation?.name ?? report.violations.first?.name
      ?? report.verdict.rawValue
  }
}
