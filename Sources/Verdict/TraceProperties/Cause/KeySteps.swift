package import TraceCore

/// The key steps that a check has kept.
package struct KeySteps: Sendable {
  /// In the order of reading once a group has been chosen.
  package var all: [KeyStep] = []
  /// Whether no election, vote or restart was dropped to save memory, or may hide in a line that could not be read.
  var isWhole = true
  var configurations: [ConfigurationID: Configuration] = [:]

  package func of(_ group: GroupID) -> KeySteps {
    var own = self
    own.all = all.filter { $0.group == group }.sorted { $0.ordinal < $1.ordinal }
    return own
  }

  /// In the order of their terms.
  package var leaderships: [KeyStep] { all.filter(\.beginsLeadership).sorted { $0.term < $1.term } }

  package func leadership(of server: ServerID, in term: Term) -> KeyStep? {
    all.first { $0.server == server && $0.term == term && $0.beginsLeadership }
  }

  /// The lines at which leaders made an entry with this index, in the order of their terms.
  package func creations(at index: LogIndex) -> [KeyStep] {
    all.filter { $0.createdIndices?.contains(index) == true }.sorted { $0.term < $1.term }
  }

  /// The first commit that covers an index, in the lowest term that has one.
  package func commit(of index: LogIndex, since term: Term = .zero) -> KeyStep? {
    all.filter { $0.commitIndex ?? .zero >= index && $0.term >= term }.min { $0.term < $1.term }
  }

  /// One server's key steps between two of its own.
  func between(_ first: KeyStep, _ last: KeyStep) -> [KeyStep] {
    all.filter { first.precedes($0) && $0.precedes(last) }
  }
}
