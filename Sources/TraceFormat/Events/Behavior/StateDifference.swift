/// One leaf of a specification's state that a step changes; it needs no knowledge of Raft.
///
/// Applied in order to a state, the differences of a step give the next state. Those of a first state are its variables.
package struct StateDifference: Hashable, Sendable {
  package enum Kind: String, CaseIterable, Sendable {
    /// The value at `path` is replaced; `old` or `new` is nil if the key is added or removed.
    case value
    /// A set or a sequence loses `old` or gains `new`; `key` is the position in a sequence, counted from 1.
    case element
    /// The count of `key` in a bag changes from `old` to `new`.
    case copies
  }

  package var kind: Kind
  /// The variable, and then each selector as TLA+ writes it: `config`, `[s2]`, `.learners`.
  package var path: [String]
  package var key: String?
  package var old: String?
  package var new: String?
  /// The part of Raft's state that the leaf was read as, by its name in a mapping; nil if it was not understood.
  package var part: String?

  package init(_ kind: Kind, at path: [String], key: String? = nil, old: String? = nil, new: String? = nil) {
    self.kind = kind
    self.path = path
    self.key = key
    self.old = old
    self.new = new
  }

  package var variable: String { path.first ?? "" }

  /// The element that a collection gains.
  package var added: String? { kind == .copies ? (gain > 0 ? key : nil) : kind == .element ? new : nil }

  /// The element that a collection loses.
  package var removed: String? { kind == .copies ? (gain < 0 ? key : nil) : kind == .element ? old : nil }

  /// The number of copies that a bag gains.
  package var gain: Int {
    let before = Int32(old ?? "") ?? 0
    let after = Int32(new ?? "") ?? 0
    return Int(after) - Int(before)
  }

  /// The first index on the path, which usually names a server or a process.
  package var owner: String? {
    path.first { $0.hasPrefix("[") }.map { String($0.dropFirst().dropLast()) }
  }
}
