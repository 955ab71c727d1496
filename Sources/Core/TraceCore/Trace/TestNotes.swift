/// What a recorder has noted about the test that produced a trace.
package struct TestNotes: Sendable {
  /// The direction in which one server sends requests to another.
  package struct Link: Hashable, Sendable {
    package var source: ServerID
    package var destination: ServerID

    package init(from source: ServerID, to destination: ServerID) {
      (self.source, self.destination) = (source, destination)
    }
  }

  /// The links that the tester has cut and not restored.
  package var cutLinks: Set<Link> = []
  /// Whether the tester was dropping and delaying messages when the trace ends.
  package var isUnreliable = false
  /// The test's name and the tester's message, if it failed.
  package var failure: (name: String, reason: String?)?
  /// What the recorder could not read.
  package var unrecorded: [String] = []

  /// Whether a server and the voters that it can send requests to are a majority.
  package func reachesMajority(_ server: ServerID, of voters: [ServerID]) -> Bool {
    2 * voters.count { $0 == server || !cutLinks.contains(Link(from: server, to: $0)) } > voters.count
  }
}

extension TraceSymbols {
  package var testNotes: TestNotes {
    get { tables.testNotes }
    set { tables.testNotes = newValue }
  }
}
