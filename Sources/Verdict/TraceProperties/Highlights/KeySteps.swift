package import TraceCore

/// The key steps that a check has kept.
package struct KeySteps: Sendable {
  /// In the order of reading once a group has been chosen.
  package var all: [KeyStep] = []

  package func of(_ group: GroupID) -> KeySteps {
    var own = self
    own.all = all.filter { $0.group == group }.sorted { $0.ordinal < $1.ordinal }
    return own
  }

  /// In the order of their terms.
  package var leaderships: [KeyStep] { all.filter(\.beginsLeadership).sorted { $0.term < $1.term } }

  /// The lines at which leaders made an entry with this index, in the order of their terms.
  package func creations(at index: LogIndex) -> [KeyStep] {
    all.filter { $0.createdIndices?.contains(index) == true }.sorted { $0.term < $1.term }
  }

}
