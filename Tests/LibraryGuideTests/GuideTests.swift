import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceRendering

/// This target has no access to `package` declarations, so its examples compile only with public API.
@Suite("The DocC guide shows the code of Examples.swift, and what that code returns")
struct GuideTests {
  private static let catalog = "Sources/RaftTraceChecker/RaftTraceChecker.docc"

  /// The contents of a page's fenced blocks in one language.
  private func blocks(of page: String, in language: String) throws -> [String] {
    let pieces = try PackageFile.text("\(Self.catalog)/\(page)").split(separator: "```")
    let opening = "\(language)\n"
    return pieces.filter { $0.hasPrefix(opening) }.map { String($0.dropFirst(opening.count)) }
  }

  @Test(arguments: PackageFile.names(in: catalog) { $0.hasSuffix(".md") })
  func theCodeIsCompiled(page: String) throws {
    let source = "\n" + (try PackageFile.text("Tests/LibraryGuideTests/Examples.swift"))
    let code = try blocks(of: page, in: "swift")
    #expect(!code.isEmpty)
    for block in code { #expect(source.contains("\n" + block), "\(block)") }
  }

  @Test func filesAreChecked() throws {
    #expect(try isSafe(["\(PackageFile.root)/samples/partition-and-crash/trace.ndjson"]))
    #expect(try !isSafe(["\(PackageFile.root)/samples/vote-forgotten/trace.ndjson"]))
  }

  @Test func violationsAreListedWithTheirLines() throws {
    let folder = "\(PackageFile.root)/samples/etcd-two-leaders"
    let listed = try problems(in: (1...3).map { "\(folder)/n\($0).log" })
    #expect(listed.first == "ElectionSafety \(["\(folder)/n2.log:148", "\(folder)/n3.log:73"])")
  }

  @Test func theMutantIsCaught() {
    #expect(huntMutant() != nil)
  }

  @Test func theReportIsShown() throws {
    let report = ReportText(try check(faultyRun())).text
    #expect(try blocks(of: "CheckYourTest.md", in: "text") == [report], "\(report)")
  }

  @Test func theDiagramIsShown() throws {
    let diagram = try draw(faultyRun())
    #expect(try blocks(of: "DrawARun.md", in: "text") == [diagram], "\(diagram)")
  }

  @Test func theSmallerTraceHasTheSameViolations() throws {
    let original = try check(faultyRun())
    let small = try check(try #require(try minimize(faultyRun())))
    #expect(small.verdict == .violates && small.violations == original.violations)
    let page = try PackageFile.text("\(Self.catalog)/MinimizeARun.md")
    let sizes = "from \(original.report.events) events to \(small.report.events)."
    #expect(page.contains(sizes), "\(sizes)")
  }

  @Test func aCorrectRunIsNotMinimized() throws {
    var cluster = Cluster()
    cluster.elect(0, voter: 1)
    #expect(try minimize(cluster.recorder.takeBytes()) == nil)
  }
}
