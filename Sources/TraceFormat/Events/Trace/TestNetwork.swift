/// The links that a test has cut at one moment.
package struct TestNetwork: Equatable, Sendable {
  package var cutLinks: Set<TestNotes.Link>

  package init(cutting links: Set<TestNotes.Link> = []) { cutLinks = links }

  package func blocks(_ source: ServerID, to destination: ServerID) -> Bool {
    cutLinks.contains(TestNotes.Link(from: source, to: destination))
  }

  /// Whether a link between two servers is cut in either direction.
  package func separates(_ a: ServerID, _ b: ServerID) -> Bool { blocks(a, to: b) || blocks(b, to: a) }

  /// Whether the links leave a server without a majority.
  ///
  /// This is the one definition of a partition. A voter that is down counts for its side, so that a crash cuts off nobody.
  /// It counts for no side if it has links to both, as when a tester splits only the running servers.
  package func cutsOff(
    _ server: ServerID, among voters: [ServerID], isDown: (ServerID) -> Bool = { _ in false }
  ) -> Bool {
    guard !cutLinks.isEmpty else { return false }
    let otherSide = voters.filter { $0 != server && blocks(server, to: $0) && !isDown($0) }
    let ownSideCount = voters.count { voter in
      guard voter != server else { return true }
      let isOnNoSide = isDown(voter) && otherSide.contains { !separates(voter, $0) }
      return !blocks(server, to: voter) && !isOnNoSide
    }
    return 2 * ownSideCount <= voters.count
  }
}
