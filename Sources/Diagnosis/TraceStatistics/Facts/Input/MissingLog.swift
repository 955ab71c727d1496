package import TraceCore

/// A server that takes part and has no lines of its own.
package struct MissingLog: ServerFact {
  package var server: ServerID
  /// The servers that are named only by their files, and may be this one.
  package var candidates: [ServerID] = []
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    guard !candidates.isEmpty else { return "There is no log of \(words.name(server))." }
    let nameless = words.list(candidates.map { words.name($0) }, "or")
    return
      "There is no log of \(words.name(server)), unless it is \(nameless), whose log does not name its server."
  }
}
