package import TraceCore

/// The only server that can be elected, which never starts an election.
package struct IdleElectableServer: ServerFact {
  package var server: ServerID
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "Only \(words.name(server)) has a log that can win an election, and it never starts one."
  }
}
