import Foundation
import RaftTraceTestSupport
import Testing

@testable import TraceFormat

/// Logs with a line for each rule of a mapping, and what `formats --test` says of each; `RECORD=1` writes that anew.
@Suite struct MappingFixtureTests {
  private static let names = LogMappings.builtIn.map(\.name)

  @Test(
    "Each line of a mapping's log is read as written down beside it", .long,
    arguments: TestScale.sample(names))
  func lines(name: String) throws {
    let log = try PackageFile.text("Tests/Fixtures/Input/MappedLogs/\(name).log")
    let mapping = try #require(LogMappings.guess(Array(log.utf8)))
    #expect(mapping.name == name)
    let lines = try TextLogFixtures.lines(String(log.dropLast(log.hasSuffix("\n") ? 1 : 0)), mapping)
    if ScenarioFile.isRecording {
      try lines.map { $0 + "\n" }.joined().write(
        toFile: "\(PackageFile.root)/Tests/Fixtures/Input/MappedLogs/\(name).expected", atomically: true,
        encoding: .utf8)
    }
    let expected = try PackageFile.text("Tests/Fixtures/Input/MappedLogs/\(name).expected")
    for (line, expected) in zip(lines, expected.split(separator: "\n")) { #expect(line == expected) }
    #expect(lines.count == expected.split(separator: "\n").count)
  }

  @Test("No rule of such a mapping is without a line in its log", arguments: TestScale.sample(names))
  func rules(name: String) throws {
    let log = try PackageFile.text("Tests/Fixtures/Input/MappedLogs/\(name).log")
    let mapping = try #require(LogMappings.builtIn.first { $0.name == name })
    #expect(try TextLogFixtures.rulesWithoutLine(log, mapping) == [])
  }

  @Test("Only a mapping that was tested on live clusters draws conclusions from silence", arguments: names)
  func silence(name: String) throws {
    let text = try PackageFile.text("Sources/Support/BuiltInMappings/Mappings/\(name).yaml")
    let testing = try #require(LogMappings.mapping(named: name)?.testing)
    #expect(testing == .live || !text.contains("\nhabits:") && !text.contains(" alwaysLogs:"))
  }
}
