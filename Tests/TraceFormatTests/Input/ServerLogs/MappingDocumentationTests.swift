import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

@Suite struct MappingDocumentationTests {
  @Test("The documentation names each field and each type")
  func reference() throws {
    let text = try PackageFile.text("Documentation/Mappings.md")
    let names =
      MappingField.EventField.allCases.map(\.rawValue) + MappingField.MessageField.allCases.map(\.rawValue)
      + MappingField.StateField.allCases.map(\.rawValue) + PlaceholderType.named.map(\.name)
    for name in names { #expect(text.contains("`\(name)`"), "\(name)") }
  }
}
