/// The links that a test has cut at one moment.
package struct TestNetwork: Equatable, Sendable {
  package var cutLinks: Set<TestNotes.Link>

  package init(cutting links: Set<TestNotes.Link> = []) { cutLinks = links }

  package func blocks(_ source: ServerID, to destination: ServerID) -> Bool {
    cutLinks.contains(TestNotes.Link(from: source, to: destination))
  }

  /// Whether a link between two servers is cut in either direction.
  package func separates(_ a: ServerID, _ b: ServerID) -> Bool { blocks(a, to: b) || blocks(b, to: a) }

  /// Whether a cut keeps a server from a running voter, and those that it still reaches are no majority.
  ///
  /// This is the one definition of a partition.
  package func cutsOff(
    _ server: ServerID, among voters: [ServerID], isDown: (ServerID) -> Bool = { _ in false }
  ) -> Bool {
    guard !cutLinks.isEmpty else { return false }
    let running = voters.filter { $0 == server || !isDown($0) }
    let reached = running.count { $0 == server || !blocks(server, to: $0) }
    return reached < running.count && 2 * reached <= voters.count
  }
}
