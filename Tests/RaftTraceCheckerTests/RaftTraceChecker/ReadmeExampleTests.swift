import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The library example of the manual")
struct ReadmeExampleTests {
  private var printed: [String] = []

  private mutating func print(_ items: Any...) {
    printed.append(items.map { "\($0)" }.joined(separator: " "))
  }

  private mutating func example(_ logs: [String]) throws {
    let result = try TraceChecker.check(paths: logs)
    for error in result.readErrors { print(error) }
    for violation in result.violations { print(violation.name, violation.locations) }
  }

  @Test("It is the code of this test, and it finds the violation of the sample")
  mutating func runs() throws {
    let guide = try PackageFile.text("Documentation/Guides/UseTheLibrary.md").split(separator: "\n")
    let block = guide.drop { $0 != "import RaftTraceChecker" }.dropFirst().prefix { $0 != "```" }
    let source = try PackageFile.text("Tests/RaftTraceCheckerTests/RaftTraceChecker/ReadmeExampleTests.swift")
    try #require(!block.isEmpty)
    #expect(source.contains(block.map { "    \($0)\n" }.joined()))

    let folder = "\(PackageFile.root)/samples/etcd-two-leaders"
    try example(["\(folder)/n1.log", "\(folder)/n2.log", "\(folder)/n3.log"])
    #expect(printed.first == "ElectionSafety \(["\(folder)/n2.log:148", "\(folder)/n3.log:73"])")
  }
}
