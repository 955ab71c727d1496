import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

@Suite struct MappingDocumentationTests {
  /// The blocks between fences but for commands, in order, and all of the text.
  private static func document() throws -> (blocks: [String], text: String) {
    let text = try PackageFile.text("Documentation/Mappings.md")
    let pieces = text.split(separator: "```", omittingEmptySubsequences: false)
    let fenced = pieces.enumerated().filter { $0.offset % 2 == 1 && !$0.element.hasPrefix("console") }
    let blocks = fenced.map { block in
      block.element.split(separator: "\n").dropFirst(block.element.first == "\n" ? 0 : 1).joined(
        separator: "\n")
    }
    return (blocks, text)
  }

  @Test("The example of the documentation gives what the documentation shows")
  func example() throws {
    let blocks = try Self.document().blocks
    try #require(blocks.count >= 3)
    let mapping = try LogMapping(yaml: Array(blocks[1].utf8), file: "kvd.yaml")
    let lines = try TextLogFixtures.lines(blocks[0], mapping)
    #expect(lines.joined(separator: "\n") == blocks[2])
  }

  @Test("The documentation names each field and each type")
  func reference() throws {
    let text = try Self.document().text
    let names =
      MappingField.EventField.allCases.map(\.rawValue) + MappingField.MessageField.allCases.map(\.rawValue)
      + MappingField.StateField.allCases.map(\.rawValue) + PlaceholderType.named.map(\.name)
    for name in names { #expect(text.contains("`\(name)`"), "\(name)") }
  }
}
