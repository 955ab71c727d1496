import RaftModel
import Testing

@testable import RaftTraceChecker

@Suite("One name, one sentence")
struct InvariantSentenceTests {
  @Test(
    "A property of facts and the invariant of its name say the same",
    arguments: PropertyKind.all.filter { !$0.isAboutClients })
  func sentences(_ kind: PropertyKind) throws {
    let fact = PropertyDescription(kind)
    let invariant = try #require(
      InvariantCatalogue.named(kind.name), "\(kind) has no invariant")
    #expect(invariant.sentence == fact.sentence)
    #expect(invariant.reference == fact.reference)
  }
}
