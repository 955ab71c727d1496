package import TraceEvents

/// Selects what is compared.
package struct ComparisonOptions: Sendable {
  /// Whether an event of a kind that one side never shows at a server is a difference.
  package enum Kinds: Sendable {
    /// It is a difference, because both sides could show it, as in two runs of one program at the same log level.
    case all
    /// It is not, because one source may be unable to show it: a model shows messages, but a log may not.
    case shared
  }

  /// When the payloads of entries, and other values that each run generates, are compared.
  package enum Payloads: Sendable {
    /// Only if the two traces have enough payloads in common; see `PayloadSample`.
    case whereShared
    case always
    case never
  }

  package var kinds: Kinds = .all
  package var payloads: Payloads = .whereShared
  package var ignoredEvents: Set<EventName> = []
  package var ignoredFields: FieldSet = []
  /// Maps names of servers in A to names in B, by identity or display name.
  package var renames: [Rename] = []

  package struct Rename: Hashable, Sendable {
    package var a: String
    package var b: String

    package init(a: String, b: String) {
      self.a = a
      self.b = b
    }
  }

  package init() {}
}
