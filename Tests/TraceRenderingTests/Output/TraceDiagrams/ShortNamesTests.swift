import Testing

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering
@testable import TraceWording

@Suite("Long names in diagrams")
struct ShortNamesTests {
  @Test(
    "The common parts of names are removed until they fit",
    arguments: [
      ("etcd-ip-10-0-#-17.eu-west-1.compute.internal", "ip-10-0-#-17"),
      ("rabbit@rabbitmq-server-#.rabbitmq-nodes.default", "server-#"),
      ("192.168.100.10#:8300", "168.100.10#"), ("consul-#-production-europe", "#-production"),
      ("n#.example.com", "n#.example.com"),
    ])
  func shortening(_ name: String, _ short: String) {
    let names = ["1", "2", "3"].map { name.replacing("#", with: $0) }
    #expect(ShortNames.of(names)[names[1]] ?? names[1] == short.replacing("#", with: "2"))
  }

  @Test("A short form is never another server's name")
  func collisions() {
    #expect(ShortNames.of(["n1.cluster.example.com", "n2.cluster.example.com", "n1"]).isEmpty)
    #expect(ShortNames.of(["n1.cluster.example.com", "n2.cluster.example.com", "7f"]).count == 2)
  }
}
