import Testing

@testable import ServerLogs
@testable import TraceEvents
@testable import TraceFormat

@Suite struct LineSourcesTests {
  @Test("However many sources a log has, so many are held and no more")
  func bound() {
    var sources = LineSources()
    var owner = SourceOwner()
    for number in 0..<3 * LineSources.sourceMaximum {
      sources.enter(LineSource(name: Array("h\(number)".utf8), kind: .collector), begins: false, &owner)
    }
    #expect(sources.count <= LineSources.sourceMaximum + 2)
    #expect(owner.subject.isSeveral)
  }
}
