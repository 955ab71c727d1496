/// The links that a test has cut at one moment.
package struct TestNetwork: Equatable, Sendable {
  package var cutLinks: Set<TestNotes.Link>

  package init(cutting links: Set<TestNotes.Link> = []) { cutLinks = links }

  package func blocks(_ source: ServerID, to destination: ServerID) -> Bool {
    cutLinks.contains(TestNotes.Link(from: source, to: destination))
  }

  /// Whether a link between two servers is cut in either direction.
  package func separates(_ a: ServerID, _ b: ServerID) -> Bool { blocks(a, to: b) || blocks(b, to: a) }

  /// Whether the links leave a server without a majority, whichever servers run.
  ///
  /// This is the one definition of a partition.
  package func cutsOff(_ server: ServerID, among voters: [ServerID]) -> Bool {
    guard !cutLinks.isEmpty else { return false }
    let linked = voters.count { $0 == server || !blocks(server, to: $0) }
    return 2 * linked <= voters.count
  }
}
